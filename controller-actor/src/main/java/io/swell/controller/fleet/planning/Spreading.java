package io.swell.controller.fleet.planning;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * Spreads replicas over hosts that joined after they were placed, so that the loss of one host does not take all of a
 * deployment. It waits until no host has joined for a while, as in a rolling restart, and moves one replica of a
 * deployment at a time, and few in all. A move starts one more replica; then the least busy one is surplus and drains.
 */
public final class Spreading {

    private static final long CALM_MICROS = 60_000_000;

    /** One replica in this many may move at a time. */
    private static final int ONE_IN = 100;

    private final Queue<DeploymentId> waiting = new ArrayDeque<>();
    private final Set<DeploymentId> moving = new HashSet<>();
    private long dueMicros = Micros.NEVER;

    public void hostsChanged(long now) {
        dueMicros = Micros.after(now, CALM_MICROS);
    }

    /** When all deployments are checked. */
    public long dueMicros() {
        return dueMicros;
    }

    /** Sets the deployments that are checked, in order, once no host has joined for a while. */
    public void start(Collection<DeploymentId> all) {
        dueMicros = Micros.NEVER;
        waiting.clear();
        moving.clear();
        waiting.addAll(all);
    }

    /** Whether another replica may be moved now. */
    public boolean hasNext(int replicas) {
        return !waiting.isEmpty() && moving.size() <= replicas / ONE_IN;
    }

    public DeploymentId next() {
        return waiting.remove();
    }

    public boolean isUnderWay() {
        return !moving.isEmpty();
    }

    public boolean isMoving(DeploymentId deployment) {
        return moving.contains(deployment);
    }

    public void begun(DeploymentId deployment) {
        moving.add(deployment);
    }

    /** A move has ended. With {@code again}, another replica of the deployment is moved. */
    public void ended(DeploymentId deployment, boolean again) {
        if (moving.remove(deployment) && again) {
            waiting.add(deployment);
        }
    }
}

package io.swell.controller.fleet.deployments;

import io.swell.controller.fleet.hosts.Micros;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import java.util.List;

/**
 * Detects that all replicas of a deployment hang. More replicas would hang as well, so none are added before one has worked for a
 * stable time.
 */
public final class Hang {

    private static final int NONE = -1;

    private int most = NONE;
    private long overMicros = Micros.NEVER;

    /** @param serving replicas that run or start */
    public void observe(List<Replica> running, int serving, long stableMicros, long now) {
        long worksSince = running.stream()
                .filter(replica -> replica.flaw().isEmpty())
                .mapToLong(Hang::runsSince)
                .min()
                .orElse(Micros.NEVER);
        if (!isUnderWay() && worksSince == Micros.NEVER) {
            most = serving;
        }
        overMicros = isUnderWay() ? Micros.after(worksSince, stableMicros) : Micros.NEVER;
        if (overMicros <= now || running.isEmpty()) {
            end();
        }
    }

    private static long runsSince(Replica replica) {
        return replica.life() instanceof Running running ? running.sinceMicros() : Micros.NEVER;
    }

    void end() {
        most = NONE;
        overMicros = Micros.NEVER;
    }

    public boolean isUnderWay() {
        return most != NONE;
    }

    /** The target, limited while all replicas hang. */
    public int limit(int target) {
        return isUnderWay() ? Math.min(target, most) : target;
    }

    /** When it ends if nothing else happens. */
    public long overMicros() {
        return overMicros;
    }
}

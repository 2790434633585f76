package io.swell.controller.cycle;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.HeldActors;
import io.swell.controller.fleet.hosts.Micros;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Begins and ends each deployment's {@link BroadcastHold}.
 *
 * <ol>
 *   <li>A router reports that a broadcast waits. The target becomes the written {@code max-replicas}.
 *   <li>When no further actor starts, the target becomes the number that run, and the routes let the broadcast go.
 *   <li>Hosts report which actors have had a broadcast. The hold lasts while one of these is left.
 * </ol>
 *
 * <p>Nothing is saved for it: the next controller gets the same reports, and adopts the target.
 *
 * <p>Repeating broadcasts for new actors is no alternative. A late "empty the list" would erase results, and their log would have no bound.
 */
final class BroadcastHolds {

    /** From the first running actor on. All messages wait behind the broadcast, so a start that hangs is given up. */
    private static final long LONGEST_START_MICROS = 45_000_000;

    /** Routers repeat their report every second. After the last one, the actors need a moment to report the broadcast. */
    private static final long UNCONFIRMED_MICROS = 10_000_000;

    private static final long REVIEW_MICROS = 1_000_000;

    private static final class Hold {
        long neededUntilMicros;
        long startEndsMicros = Micros.NEVER;
    }

    private final DeployedSpecs specs;
    private final Autoscaler autoscaler;
    private final HeldActors actors;
    private final Map<DeploymentId, Hold> all = new LinkedHashMap<>();
    private final Set<DeploymentId> starting = new LinkedHashSet<>();
    private long reviewMicros = Long.MIN_VALUE;

    BroadcastHolds(DeployedSpecs specs, Autoscaler autoscaler, HeldActors actors) {
        this.specs = specs;
        this.autoscaler = autoscaler;
        this.actors = actors;
    }

    /** A router has a broadcast that waits. */
    void broadcastWaits(DeploymentId deployment, long now) {
        if (mayHold(deployment)) {
            all.computeIfAbsent(deployment, first -> new Hold()).neededUntilMicros = now + UNCONFIRMED_MICROS;
            if (actors.of(deployment) == BroadcastHold.NONE) {
                starting.add(deployment);
                set(deployment, BroadcastHold.STARTING, 0);
            }
        }
    }

    private boolean mayHold(DeploymentId deployment) {
        DeploymentConfig config = specs.config(deployment);
        return config != null && config.hosted() && !config.routing().statelessBroadcasts();
    }

    /**
     * To be called before the decisions.
     *
     * @param isFirst whether they are this controller's first. Its adopted targets then include actors that were lost with its predecessor
     */
    void review(boolean isFirst, long now) {
        for (DeploymentId deployment : actors.takeBroadcasts()) {
            if (mayHold(deployment) && actors.of(deployment) != BroadcastHold.HELD) {
                all.computeIfAbsent(deployment, first -> new Hold());
                hold(deployment, Math.max(actors.running(deployment), isFirst ? autoscaler.target(deployment) : 0));
            }
        }
        if (now >= reviewMicros) {
            reviewMicros = now + REVIEW_MICROS;
            all.entrySet().removeIf(each -> endIfNeedless(each.getKey(), each.getValue(), now));
        }
    }

    private boolean endIfNeedless(DeploymentId deployment, Hold hold, long now) {
        if (mayHold(deployment) && (now < hold.neededUntilMicros || actors.anyHasHadBroadcast(deployment))) {
            return false;
        }
        starting.remove(deployment);
        set(deployment, BroadcastHold.NONE, 0);
        return true;
    }

    /** To be called after the fleet's plan. Returns whether a hold has begun, which needs a decision and a plan before routes are sent. */
    boolean holdStarted(long now) {
        List<DeploymentId> started =
                starting.stream().filter(it -> hasStarted(it, now)).toList();
        started.forEach(deployment -> hold(deployment, actors.running(deployment)));
        return !started.isEmpty();
    }

    private boolean hasStarted(DeploymentId deployment, long now) {
        Hold hold = all.get(deployment);
        if (hold == null || actors.running(deployment) == 0) {
            return false;
        }
        hold.startEndsMicros = Math.min(hold.startEndsMicros, now + LONGEST_START_MICROS);
        return now >= hold.startEndsMicros || actors.haveAllStarted(deployment);
    }

    private void hold(DeploymentId deployment, int count) {
        starting.remove(deployment);
        set(deployment, BroadcastHold.HELD, count);
    }

    private void set(DeploymentId deployment, BroadcastHold hold, int count) {
        actors.set(deployment, hold);
        autoscaler.holdForBroadcasts(deployment, hold, count);
    }

    long dueMicros() {
        return all.isEmpty() ? Micros.NEVER : reviewMicros;
    }
}

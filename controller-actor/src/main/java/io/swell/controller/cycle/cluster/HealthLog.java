package io.swell.controller.cycle.cluster;

import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Warns once when a deployment has become degraded, and says when that is over. */
public final class HealthLog {

    private static final long INTERVAL_MICROS = 2_000_000;

    /** Of one check, so that thousands of deployments hold up no cycle. The next check continues with the others. */
    private static final int MOST_EXAMINED = 200;

    /** The same for warnings, since one lost node can degrade them all. */
    private static final int MOST_NAMED = 10;

    /** Shorter trouble is usual while nodes start. */
    private static final long LASTING_MICROS = 5_000_000;

    /** Trouble that returns within this time is the same. */
    private static final long CALM_MICROS = 30_000_000;

    private record Episode(long fromMicros, long seenMicros, boolean isLogged) {}

    private final Function<DeploymentId, Optional<String>> degradation;
    private final Logger log;
    private final Map<DeploymentId, Episode> episodes = new HashMap<>();
    private long dueMicros = Long.MIN_VALUE;
    private int next;

    public HealthLog(Function<DeploymentId, Optional<String>> degradation, Logger log) {
        this.degradation = degradation;
        this.log = log;
    }

    /** To be called after each cycle. */
    public void write(Supplier<List<DeploymentId>> deployments, long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + INTERVAL_MICROS;
        List<DeploymentId> all = deployments.get();
        if (next >= all.size()) {
            next = 0;
            episodes.keySet().retainAll(new HashSet<>(all));
        }
        int end = Math.min(all.size(), next + MOST_EXAMINED);
        for (int named = 0; next < end && named < MOST_NAMED; next++) {
            named += examine(all.get(next), nowMicros) ? 1 : 0;
        }
    }

    /** Returns whether it has warned. */
    private boolean examine(DeploymentId deployment, long nowMicros) {
        Optional<String> why = degradation.apply(deployment);
        Episode known = episodes.getOrDefault(deployment, new Episode(nowMicros, nowMicros, false));
        boolean warns = why.isPresent() && !known.isLogged() && nowMicros - known.fromMicros() >= LASTING_MICROS;
        if (warns) {
            log.warn(
                    "A deployment is degraded; swell status says what to do. deployment={} why={}",
                    deployment,
                    why.get());
        }
        if (why.isPresent()) {
            episodes.put(deployment, new Episode(known.fromMicros(), nowMicros, known.isLogged() || warns));
        } else if (!known.isLogged()) {
            episodes.remove(deployment);
        } else if (nowMicros - known.seenMicros() >= CALM_MICROS) {
            episodes.remove(deployment);
            log.info("A deployment is no longer degraded. deployment={}", deployment);
        }
        return warns;
    }
}

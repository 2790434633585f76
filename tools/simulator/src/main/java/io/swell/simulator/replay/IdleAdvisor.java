package io.swell.simulator.replay;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Trace;
import io.swell.simulator.replay.IdleAdvice.OfPool;
import io.swell.simulator.replay.IdleAdvice.Sleeper;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the deployments for which {@code min-replicas = 0} would free a node. One alone seldom does, so it looks at all of a pool
 * together. A minimum above one is left alone, since it is there for availability, and so is a fixed number of replicas.
 */
public final class IdleAdvisor {

    private static final SettingChanges TO_ZERO = new SettingChanges(Map.of("min-replicas", "0"));

    /** Less time without a replica is within the error of a replay. */
    private static final double LEAST_ASLEEP = 0.05;

    /** A deployment without a pause of this length is not played. */
    private static final double SHORTEST_PAUSE_SECONDS = 10;

    private record Found(Sleeper sleeper, FreedNodes nodes) {}

    private final Map<String, List<Found>> byPool = new TreeMap<>();

    /** Plays one deployment, if it has a pool and keeps one replica. */
    public void add(Replayer replayer) {
        Optional<DeploymentConfig> atZero = atZero(replayer.present());
        if (atZero.isEmpty() || replayer.nodes().isEmpty()) {
            return;
        }
        FreedNodes nodes = replayer.nodes().get();
        play(replayer, atZero.get(), nodes.idleShare())
                .filter(sleeper -> sleeper.asleep() >= LEAST_ASLEEP)
                .ifPresent(sleeper -> byPool.computeIfAbsent(nodes.pool().name(), first -> new ArrayList<>())
                        .add(new Found(sleeper, nodes)));
    }

    private static Optional<DeploymentConfig> atZero(DeploymentConfig present) {
        try {
            return Optional.of(present)
                    .filter(config -> config.autoscaling().minReplicas() == 1
                            && config.autoscaling().maxReplicas() > 1)
                    .map(TO_ZERO::applyTo);
        } catch (InvalidConfiguration _) {
            return Optional.empty(); // its other settings need the replica
        }
    }

    /** One draw is enough, since the pauses are the same in all. */
    private static Optional<Sleeper> play(Replayer replayer, DeploymentConfig atZero, double share) {
        PastLoad load = replayer.load();
        String name = atZero.id().name();
        Double coldStart = load.coldStart().map(time -> time.toMillis() / 1e3).orElse(null);
        if (load.requests() == 0) {
            return Optional.of(new Sleeper(name, 0, 1, share, 0, 0, coldStart, true));
        }
        if (!hasPause(load.draws().apply(0), load.end())) {
            return Optional.empty();
        }
        List<Estimate> played = replayer.play(List.of(replayer.present(), atZero), replayer.lateAfter(), 0, 1);
        Estimate present = played.getFirst();
        Estimate changed = played.get(1);
        double asleep = Math.min(1, (present.replicaSeconds() - changed.replicaSeconds()) / load.seconds());
        boolean keepsPromise = changed.late() <= atZero.autoscaling().slo().violations();
        return Optional.of(new Sleeper(
                name,
                load.requests(),
                asleep,
                asleep * share,
                present.late(),
                changed.late(),
                coldStart,
                keepsPromise));
    }

    private static boolean hasPause(Trace trace, double end) {
        double before = 0;
        for (int i = 0; i < trace.size() && trace.arrival(i) - before < SHORTEST_PAUSE_SECONDS; i++) {
            before = trace.arrival(i);
        }
        return end - before >= SHORTEST_PAUSE_SECONDS;
    }

    public IdleAdvice advice() {
        return new IdleAdvice(byPool.values().stream().map(IdleAdvisor::ofPool).toList());
    }

    private static OfPool ofPool(List<Found> found) {
        List<Sleeper> sleepers = found.stream()
                .map(Found::sleeper)
                .sorted(Comparator.comparingDouble(each -> -each.freedNodes()))
                .toList();
        FreedNodes nodes = found.getFirst().nodes();
        return new OfPool(
                nodes.pool().name(),
                nodes.freesANode(found.stream()
                        .mapToDouble(each -> each.nodes().idleShare())
                        .sum()),
                nodes.pool().startTime().toMillis() / 1e3,
                sleepers,
                sleepers.stream()
                        .map(each -> TO_ZERO.hocon(new DeploymentId(each.deployment())))
                        .collect(Collectors.joining()));
    }
}

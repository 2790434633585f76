package io.swell.simulator.replay;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.NodesStatus;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.simulator.trace.RealRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replays one deployment's past load with other configurations. What was not recorded is drawn at random several times, and every
 * configuration gets the same draws. Only one draw is in memory at a time.
 *
 * @param process settings of the controller and of load reports
 * @param isUnchanged whether the deployment is known to have had the present configuration all the time
 * @param bottleneck the deployment's present diagnosis; empty for none
 * @param nodes empty without a node pool for the deployment
 */
public record Replayer(
        PastLoad load,
        DeploymentConfig present,
        SwellSettings process,
        boolean isUnchanged,
        String bottleneck,
        Optional<FreedNodes> nodes) {

    /** A longer wait counts as late if {@code slo.wait} is not set; about what a person notices. */
    private static final Duration USUAL_WAIT = Duration.ofMillis(500);

    /** A further draw lies within the range of 15 in seven of eight cases. */
    private static final int MOST_DRAWS = 15;

    /** In a small load a few requests decide, and draws are cheap. A further draw lies within the range of 63 in 97 % of the cases. */
    private static final int DRAWS_OF_SMALL_LOAD = 63;

    private static final long SMALL_LOAD = 20_000;

    private static final int FEWEST_DRAWS = 3;

    /** Requests of all draws together; limits the time that large loads take, whose draws differ less. */
    private static final long REQUEST_BUDGET = 2_000_000;

    /** Multiples of the golden ratio spread the phase of load reports evenly over any number of draws. */
    private static final double PHASE_STEP = 0.618;

    /** The same for a deployment with this diagnosis. */
    public Replayer withBottleneck(String diagnosis) {
        return new Replayer(load, present, process, isUnchanged, diagnosis, nodes);
    }

    /** The same beside the other deployments of a running cluster, in which this one has so many replicas. */
    public Replayer withNodes(NodesStatus status, int replicas) {
        return new Replayer(
                load, present, process, isUnchanged, bottleneck, nodes.map(pool -> pool.now(status, replicas)));
    }

    /** For a deployment without a bottleneck. */
    public Replayer(PastLoad load, DeploymentConfig present, SwellSettings process, boolean isUnchanged) {
        this(load, present, process, isUnchanged, "", FreedNodes.of(present, process));
    }

    /**
     * Plays the present configuration and another.
     *
     * @param configuration the change as HOCON, for the answer
     * @throws io.swell.shared.input.BadInput if no request came, or too many
     */
    public Comparison compare(DeploymentConfig proposed, String configuration) {
        Duration lateAfter = present.autoscaling()
                .sloWait()
                .or(proposed.autoscaling()::sloWait)
                .orElse(USUAL_WAIT);
        List<Estimate> played = play(
                List.of(present, proposed),
                lateAfter,
                0,
                load.requests() <= SMALL_LOAD ? DRAWS_OF_SMALL_LOAD : draws());
        return comparison(played.getFirst(), played.get(1), lateAfter, configuration);
    }

    Comparison comparison(Estimate configured, Estimate changed, Duration lateAfter, String configuration) {
        @Nullable Double ranCost = load.ran().map(ran -> ran.cost(coldStart())).orElse(null);
        @Nullable
        Double ranLate = present.autoscaling()
                .sloWait()
                .flatMap(promise -> load.ran())
                .map(RealRun::late)
                .orElse(null);
        long startSecond = load.draws().apply(0).startMillis() / 1_000;
        return new Comparison(
                load.seconds(),
                lateAfter.toNanos() / 1e9,
                ranCost,
                ranLate,
                configured,
                changed,
                load.periods().stream()
                        .map(period -> startSecond + (long) period.from())
                        .toList(),
                configuration,
                bottleneck.isEmpty()
                        ? Trust.of(load, configured, ranCost, ranLate, isUnchanged)
                                .given(present)
                        : Trust.atBottleneck(bottleneck),
                freed(configured, changed));
    }

    String freed(Estimate configured, Estimate changed) {
        return nodes.map(pool -> pool.sentence(configured, changed, load.periods()))
                .orElse("");
    }

    Duration lateAfter() {
        return present.autoscaling().sloWait().orElse(USUAL_WAIT);
    }

    /** Odd, so that there is a middle. */
    int draws() {
        return Math.clamp(REQUEST_BUDGET / Math.max(1, load.requests()), FEWEST_DRAWS, MOST_DRAWS) | 1;
    }

    /** An estimate for each configuration, from a number of draws with successive seeds. */
    List<Estimate> play(List<DeploymentConfig> configs, Duration lateAfter, int firstSeed, int draws) {
        List<List<Estimate.Draw>> results = new ArrayList<>();
        configs.forEach(config -> results.add(new ArrayList<>()));
        for (int seed = firstSeed; seed < firstSeed + draws; seed++) {
            Trace trace = load.draws().apply(seed).lasting(load.end());
            for (int i = 0; i < configs.size(); i++) {
                results.get(i).add(playOnce(configs.get(i), trace, lateAfter, seed * PHASE_STEP % 1));
            }
        }
        return results.stream()
                .map(each -> Estimate.of(each, load.periods().size()))
                .toList();
    }

    private Estimate.Draw playOnce(DeploymentConfig config, Trace trace, Duration lateAfter, double phase) {
        AutoscalingConfig autoscaling = config.autoscaling();
        Conditions configured = Conditions.of(config, process, trace, coldStart(), lateAfter);
        int warm = load.ran().map(RealRun::warmReplicas).orElse(configured.warmReplicas());
        Conditions conditions =
                configured.withWarmReplicas(warm).withStarts(load.starts()).withHandles(load.handles());
        // This policy's result depends on where its sync periods begin. Idle time in front moves them, and removes no
        // replica at the minimum.
        boolean isPeriodic = autoscaling.policy().equals("target-tracking") && warm <= autoscaling.minReplicas();
        double lead =
                isPeriodic ? phase * (autoscaling.targetTracking().syncPeriod().toMillis() / 1e3) : 0;
        ReplicaMeans replicas = new ReplicaMeans(load.periods(), lead);
        SwellPolicy policy =
                new SwellPolicy(autoscaling.policy(), config, process.controller(), process.metricsPusher(), phase);
        return new Estimate.Draw(policy.play(lead > 0 ? trace.after(lead) : trace, conditions, replicas), replicas);
    }

    private Duration coldStart() {
        return load.coldStart().orElse(Duration.ZERO);
    }
}

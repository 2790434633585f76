package io.swell.controller.cycle.cluster;

import akka.actor.typed.ActorRefResolver;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.routes.RoutingBook;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.NodeScaler;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.protocol.Term;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Everything that a controller keeps in memory; empty when it takes over.
 *
 * @param specs configurations of all deployments
 * @param autoscaler load and targets
 * @param fleet replicas, observed and wanted
 * @param nodes which nodes the pools add and remove
 * @param cycle runs these three
 * @param pools settings of the pools
 * @param routing which process knows which routes
 * @param hosts refs of the replica hosts
 * @param status answers for operators
 * @param pace how often processes may report
 */
public record ControllerState(
        Term term,
        DeployedSpecs specs,
        Autoscaler autoscaler,
        ReplicaFleet fleet,
        NodeScaler nodes,
        ControlCycle cycle,
        AppliedPools pools,
        RoutingBook routing,
        HostBook hosts,
        StatusBoard status,
        ReportPace pace) {

    /**
     * The state with which a term begins.
     *
     * @param nanoTime monotonic clock that times custom policies
     * @param wallOffsetMicros microseconds since 1970 less those of monotonic time
     * @param random for the jitter of retries
     */
    public static ControllerState of(
            Term term,
            DeployedSpecs specs,
            SwellSettings settings,
            ActorRefResolver resolver,
            LongSupplier nanoTime,
            long nowMicros,
            long wallOffsetMicros,
            RandomGenerator random) {
        Autoscaler autoscaler = new Autoscaler(settings.controller(), nanoTime);
        ReplicaFleet fleet = new ReplicaFleet(
                settings.controller(),
                settings.controller().reportExpiry(),
                new ReplicaSuffixes(term),
                random,
                nowMicros);
        ControlCycle cycle = new ControlCycle(settings, specs, autoscaler, fleet, nowMicros);
        NodeScaler nodes = cycle.nodes();
        AppliedPools pools = new AppliedPools(settings.nodePools());
        return new ControllerState(
                term,
                specs,
                autoscaler,
                fleet,
                nodes,
                cycle,
                pools,
                new RoutingBook(term, settings.metricsPusher().interval().toNanos() / 1_000),
                new HostBook(resolver),
                new StatusBoard(
                        term,
                        autoscaler,
                        fleet,
                        nodes,
                        cycle.diagnoses(),
                        cycle.verdicts(),
                        pools,
                        specs,
                        wallOffsetMicros),
                new ReportPace(settings.metricsPusher().interval(), nowMicros));
    }

    /** Makes suffixes of replica ids that no other controller makes: term, holder, and a counter. */
    private static final class ReplicaSuffixes implements Supplier<String> {

        private final String prefix;
        private long last;

        ReplicaSuffixes(Term term) {
            this.prefix = term.number() + "-" + Long.toHexString(term.holder() & 0xffff) + "-";
        }

        @Override
        public String get() {
            last++;
            return prefix + last;
        }
    }
}

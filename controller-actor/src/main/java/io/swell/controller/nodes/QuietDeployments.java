package io.swell.controller.nodes;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Reservation;
import io.swell.controller.nodes.machines.Times;
import io.swell.controller.slots.CallUse;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets mostly idle deployments share CPUs. Tells the fleet which share of its declared processors each deployment's only replica
 * reserves: twice what it has used in about the last minute. Its use is the share of its slots that are busy, or of its processors as
 * its host measures them, whichever is more.
 *
 * <p>The unused halves add up to one reserve for all quiet deployments on a host. For 16 independent requests at a time that is four
 * standard deviations, and it needs no rule of its own in placement, since shares add up like any other resource.
 */
final class QuietDeployments {

    private static final double RESERVED_PER_USED = 2;

    /** Of an idle replica. It bounds how many can wake up on one processor. */
    private static final double LEAST_SHARE = 1.0 / 256;

    /** Shares are powers of this, so that they change seldom and the planner sees few sizes of replicas. */
    private static final double STEP = Math.sqrt(2);

    private static final double MEMORY_SECONDS = 60;

    /** A new controller takes the plain mean of what it has seen, but over at least this time: one request makes nothing busy. */
    private static final double SHORTEST_MEAN_SECONDS = 20;

    private static final long INTERVAL_MICROS = 5 * Times.SECOND;

    private static final class Use {
        long integralMicros;
        double mean;
        double share = LEAST_SHARE;

        Use(long integralMicros) {
            this.integralMicros = integralMicros;
        }

        void observe(double used, double weight) {
            mean += (Math.min(1, used) - mean) * weight;
            double wanted = Math.min(1, RESERVED_PER_USED * mean);
            if (wanted == 1 || wanted > share * STEP || (wanted < share / STEP && share > LEAST_SHARE)) {
                double steps = Math.rint(Math.log(Math.max(LEAST_SHARE, wanted)) / Math.log(STEP));
                share = Math.pow(2, steps / 2);
            }
        }
    }

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final long beganMicros;
    private final Map<DeploymentId, Use> uses = new HashMap<>();
    private long observedMicros;
    private long revision = -1;

    QuietDeployments(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs, long nowMicros) {
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
        this.beganMicros = nowMicros;
        this.observedMicros = nowMicros;
    }

    /** To be called before replicas are placed. It works every few seconds, and after a configuration or an override has changed. */
    void update(long nowMicros) {
        long passedMicros = nowMicros - observedMicros;
        if (passedMicros < INTERVAL_MICROS && revision == autoscaler.revision()) {
            return;
        }
        observedMicros = nowMicros;
        revision = autoscaler.revision();
        double watched = Math.max(SHORTEST_MEAN_SECONDS, (double) (nowMicros - beganMicros) / Times.SECOND);
        double weight = -Math.expm1(-(double) passedMicros / Times.SECOND / Math.min(MEMORY_SECONDS, watched));
        Map<DeploymentId, CallUse> measured = CallUse.of(fleet.uses().values());
        uses.keySet().retainAll(specs.ids());
        for (DeploymentConfig config : specs.all()) {
            DeploymentId id = config.id();
            long integral = autoscaler.load().load(id).integralMicros(nowMicros);
            Use use = uses.computeIfAbsent(id, first -> new Use(integral));
            double ongoing = (double) Math.max(0, integral - use.integralMicros) / Math.max(1, passedMicros);
            use.integralMicros = integral;
            use.observe(
                    used(
                            config,
                            ongoing,
                            measured.getOrDefault(id, CallUse.NONE).cpu()),
                    weight);
            fleet.reserve(id, mayShare(config, nowMicros) ? new Reservation(true, use.share) : Reservation.FULL);
        }
    }

    /** In replicas. Requests that wait for the first replica use nothing. */
    private double used(DeploymentConfig config, double ongoing, double cpu) {
        double bySlots = ongoing == 0 || fleet.running(config.id()) == 0
                ? 0
                : ongoing / autoscaler.of(config.id()).slots().reach();
        return Math.max(bySlots, cpu / config.resources().amounts().getOrDefault("cpu", Double.POSITIVE_INFINITY));
    }

    /** An operator who scales a deployment expects load that it does not have yet. */
    private boolean mayShare(DeploymentConfig config, long nowMicros) {
        DeploymentScaler scaler = autoscaler.of(config.id());
        return config.autoscaling().overlays().shareWhenQuiet()
                && config.autoscaling().minReplicas() <= 1
                && !scaler.isScaledByHand(nowMicros);
    }
}

package io.swell.simulator.swell;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.slots.SlotConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.LoadMeter;
import io.swell.simulator.Agenda;
import io.swell.simulator.Conditions;
import io.swell.simulator.Routing;
import io.swell.simulator.Scaler;
import io.swell.simulator.SteeredPool;

/** One deployment of a {@link ClusterSimulation}: its requests, and the meter that counts them as a handle would. */
final class PlayedDeployment implements Scaler {

    final DeploymentConfig config;
    final Conditions conditions;
    final SteeredPool requests;
    final boolean hasCpu;

    private final LoadMeter meter;
    private final SimulatedPusher pusher;
    private final double sloWait;

    PlayedDeployment(ClusterSimulation.Load load, LoadMeter meter, SimulatedPusher pusher, Agenda agenda) {
        this.config = load.deployment();
        this.conditions = load.conditions();
        this.hasCpu = load.trace().hasCpu();
        this.meter = meter;
        this.pusher = pusher;
        this.sloWait =
                config.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY);
        this.requests = new SteeredPool(load.trace(), conditions, Routing.TWO_CHOICES, agenda, this);
    }

    /** Without CPU times there is nothing to measure, so {@code auto} keeps its first slots. */
    static void deploy(Autoscaler autoscaler, DeploymentConfig config, boolean hasCpu) {
        if (hasCpu) {
            autoscaler.deploy(config, 0);
        } else {
            autoscaler.deploy(
                    config.id(), config.autoscaling(), SlotConfig.of(config).first(), 0);
        }
    }

    @Override
    public double dueAt() {
        return Double.POSITIVE_INFINITY;
    }

    @Override
    public int decide(double now) {
        throw new IllegalStateException("the controller decides for all deployments together");
    }

    @Override
    public void arrived(double now) {
        meter.queued(nanos(now));
    }

    @Override
    public void mustWait(double now) {
        pusher.mustWait(config.id(), now, requests.running());
    }

    @Override
    public void started(double now, double waited) {
        meter.assigned(nanos(now), waited > sloWait);
    }

    @Override
    public void waitedForCpu(double now, double forSlot, double forCpu) {
        if (forSlot <= sloWait && forSlot + forCpu > sloWait) {
            meter.late(nanos(now));
        }
    }

    @Override
    public void ended(double now) {
        meter.completed(nanos(now));
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}

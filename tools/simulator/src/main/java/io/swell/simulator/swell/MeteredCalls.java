package io.swell.simulator.swell;

import static io.swell.simulator.swell.SimulatedPusher.nanos;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.LoadMeter;
import io.swell.simulator.Scaler;
import io.swell.simulator.SimulatedActor;
import io.swell.simulator.Trace;

/** Counts the simulated calls of a deployment as a handle would. Those of a server are left to its {@linkplain PlayedServer nodes}. */
abstract class MeteredCalls implements Scaler {

    final DeploymentConfig config;
    final SimulatedPusher pusher;
    final SimulatedActor actor;

    private final LoadMeter meter;
    private final double sloWait;

    MeteredCalls(DeploymentConfig config, Trace trace, SimulatedPusher pusher) {
        this.actor = new SimulatedActor(config, trace);
        this.config = config;
        this.pusher = pusher;
        this.meter = config.isServer() ? new LoadMeter(0) : pusher.meter(config.id());
        this.sloWait = sloWait(config);
    }

    /** In seconds. */
    static double sloWait(DeploymentConfig config) {
        return config.autoscaling().sloWait().map(wait -> wait.toNanos() / 1e9).orElse(Double.POSITIVE_INFINITY);
    }

    abstract int runningReplicas();

    @Override
    public void arrived(double now) {
        meter.queued(nanos(now));
    }

    @Override
    public void mustWait(double now) {
        pusher.mustWait(config.id(), now, runningReplicas());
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
    public void served(int replica, double seconds) {
        actor.served(seconds);
    }

    @Override
    public void timedOut(double now) {
        meter.failedInQueue(nanos(now));
    }

    @Override
    public void ended(double now) {
        meter.completed(nanos(now));
    }
}

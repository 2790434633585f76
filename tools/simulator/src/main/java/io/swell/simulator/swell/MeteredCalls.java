package io.swell.simulator.swell;

import static io.swell.simulator.swell.SimulatedPusher.nanos;

import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.report.QueueAlarm;
import io.swell.simulator.Scaler;
import io.swell.simulator.SimulatedActor;
import io.swell.simulator.Trace;
import java.util.ArrayDeque;

/** Counts the simulated calls of a deployment as a handle would. Those of a server are left to its {@linkplain PlayedServer nodes}. */
abstract class MeteredCalls implements Scaler {

    final DeploymentConfig config;
    final SimulatedPusher pusher;
    final SimulatedActor actor;

    private final LoadMeter meter;
    private final double sloWait;

    private final QueueAlarm alarm = new QueueAlarm();

    /** When the waiting messages have arrived; empty unless they wait for a router's actors with a goal. */
    private final ArrayDeque<Double> waiting = new ArrayDeque<>();

    private double alarmAt = Double.POSITIVE_INFINITY;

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
        if (actor.hasWindow() && Double.isFinite(sloWait)) {
            waiting.add(now);
        }
    }

    @Override
    public void mustWait(double now) {
        pusher.mustWait(config.id(), now, runningReplicas());
        checkAlarm(now);
    }

    /** As the handle of routers does. */
    void checkAlarm(double now) {
        int actors = runningReplicas();
        if (waiting.isEmpty() || actors == 0) {
            return;
        }
        QueueAlarm.Queue queue =
                new QueueAlarm.Queue(actors, meter.ongoing(), nanos(actor.use().seconds()), nanos(waiting.getFirst()));
        if (alarm.rings(queue, nanos(sloWait), nanos(now))) {
            pusher.waitsForActors(config.id(), now);
        }
        alarmAt = Math.max(Math.nextUp(now), alarm.dueNanos() / 1e9);
    }

    /** When {@link #checkAlarm} is due. */
    double alarmAt() {
        return waiting.isEmpty() || runningReplicas() == 0 ? Double.POSITIVE_INFINITY : alarmAt;
    }

    private void leavesQueue() {
        if (waiting.poll() != null && waiting.isEmpty()) {
            alarm.reset();
            alarmAt = Double.POSITIVE_INFINITY;
        }
    }

    @Override
    public void started(double now, double waited) {
        meter.assigned(nanos(now), waited > sloWait);
        leavesQueue();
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
        leavesQueue();
    }

    @Override
    public void ended(double now) {
        meter.completed(nanos(now));
    }
}

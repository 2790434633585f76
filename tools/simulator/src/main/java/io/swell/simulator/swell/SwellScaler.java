package io.swell.simulator.swell;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.Decision;
import io.swell.controller.load.pace.TickSchedule;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.status.DecisionText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.simulator.Cadence;
import io.swell.simulator.Conditions;
import io.swell.simulator.Heap;
import io.swell.simulator.SimulatedPool;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import java.time.Duration;
import java.util.Map;

/**
 * Runs the controller's real autoscaler in a simulation. It decides when a report arrives, when the number of running replicas
 * changes, and when a decision is due, at the same times as the control loop.
 */
final class SwellScaler extends MeteredCalls {

    private static final double NO_NEWS = Double.POSITIVE_INFINITY;

    private final DeploymentId id;
    private final SimulatedPool pool;
    private final Heap heap;
    private final Witness witness;
    private final ServerReports servers;
    private final Cadence sampling = new Cadence(ServerReports.SAMPLING);
    private final boolean isServer;
    private final Autoscaler autoscaler;
    private final TickSchedule ticks;
    private final SmoothedUse use = new SmoothedUse();
    private double measureAt;
    private long nextTickMicros;
    private double newsAt = NO_NEWS;
    private boolean hasBottleneck;

    SwellScaler(SwellPolicy policy, Trace trace, Conditions conditions, SimulatedPool pool, Witness witness) {
        super(
                policy.deployment(),
                trace,
                new SimulatedPusher(
                        policy.deployment().id(),
                        new LoadMeter(0),
                        conditions.handles(),
                        policy.pusher(),
                        policy.phase()));
        this.id = policy.deployment().id();
        this.pool = pool;
        this.heap = conditions.heap();
        this.witness = witness;
        this.isServer = conditions.isServer();
        this.servers = new ServerReports(config, pool, pusher);
        this.ticks = new TickSchedule(policy.controller().controlLoopInterval(), 0);
        this.nextTickMicros = ticks.set(0);
        this.autoscaler = new Autoscaler(policy.controller(), () -> 0);
        autoscaler.load().admit(SimulatedPusher.PROCESS, true, true);
        PlayedDeployment.deploy(autoscaler, policy.deployment(), pool.hasCpu());
        this.measureAt = pool.hasCpu() && !isServer ? 1 : NO_NEWS;
        autoscaler.wallTime(trace.startMillis(), 0);
        autoscaler.adopt(id, pool.target());
        observeReplicas();
    }

    @Override
    public double dueAt() {
        return Math.min(
                Math.min(newsAt, isServer ? sampling.dueAt() : measureAt),
                Math.min(Math.min(pusher.dueAt(), alarmAt()), nextTickMicros / 1e6));
    }

    @Override
    public int decide(double now) {
        long nowMicros = Math.round(now * 1e6);
        if (isServer && sampling.strikes(now)) {
            servers.sample(now, node -> true, autoscaler);
        }
        checkAlarm(now);
        if (pusher.dueAt() <= now) {
            pusher.push(now, autoscaler.load());
        }
        if (measureAt <= now) {
            measureAt++;
            HostUse.Share share = use.add(pool.takeUse(), id, pool.running(), pool.processors());
            double callsEach = share.calls() / Math.max(1, pool.running());
            autoscaler.observeUse(Map.of(
                    id,
                    new CallUse(share.cpu(), share.calls(), share.waitingForCpu(), 0, 0)
                            .withHeapOfReplica(heap.fill(callsEach), callsEach)
                            .withActor(actor.use())));
        }
        if (newsAt <= now) {
            observeReplicas();
            newsAt = NO_NEWS;
        }
        if (nextTickMicros <= nowMicros) {
            ticks.ticked(nowMicros);
        }
        for (Autoscaler.Change change : autoscaler.decide(nowMicros)) {
            Decision decision = change.decision();
            witness.decided(now, decision.before(), decision.target(), () -> DecisionText.of(decision));
        }
        if (!autoscaler.takeResized().isEmpty()) {
            pool.setSlots(actor.atATime(autoscaler.of(id).slots().present()));
            witness.resized(now, pool.slots());
        }
        if (hasBottleneck != autoscaler.of(id).bottleneck().finding().isPresent()) {
            hasBottleneck = !hasBottleneck;
            witness.diagnosed(now, hasBottleneck);
        }
        if (ticks.mustBeSet(autoscaler.dueMicros())) {
            nextTickMicros = ticks.set(autoscaler.dueMicros());
        }
        return autoscaler.target(id);
    }

    private void observeReplicas() {
        autoscaler.observeRunning(id, pool.running());
        autoscaler.observeActors(
                id,
                new ActorStates(
                        actor.hasWindow(),
                        0,
                        0,
                        actor.hasWindow(),
                        actor.hasWindow()
                                ? new ActorCounts(pool.running(), 0, 1, 0, LocalPoolHold.NONE)
                                : ActorCounts.NONE));
    }

    /** What {@code explain} says about a missed goal. */
    String breach() {
        return autoscaler.of(id).outlook().breach();
    }

    @Override
    int runningReplicas() {
        return pool.running();
    }

    @Override
    public void replicaStarted(double seconds) {
        autoscaler.observeStart(id, Duration.ofNanos(SimulatedPusher.nanos(seconds)));
    }

    @Override
    public void runningChanged(double now) {
        newsAt = now;
    }
}

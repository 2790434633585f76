package io.swell.simulator.cost;

import io.swell.shared.config.NodePoolConfig;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Cores;
import io.swell.simulator.Scaler;
import io.swell.simulator.SimulatedPool;
import io.swell.simulator.SteeredPool;
import io.swell.simulator.Trace;
import java.util.HashMap;
import java.util.Map;

/**
 * Requests with CPU times, in pods of 200 threads. A pod has no CPU limit, and only pods of the same deployment compete for the cores of
 * a machine; both favour the pods. It also serves requests without CPU times if each pod must warm up, with the slots of a replica.
 */
final class LoadOnCores implements ServedLoad, Scaler {

    private final SteeredPool requests;
    private final double sloSeconds;
    private final double cores;
    private final Conditions conditions;
    private final int capacity;
    private final Map<Object, Cores> machines = new HashMap<>();
    private long startedLate;

    LoadOnCores(Trace trace, Conditions conditions, NodePoolConfig pool) {
        this.sloSeconds = conditions.sloSeconds();
        this.cores = Cores.of(pool);
        this.conditions = conditions;
        this.capacity = !trace.hasCpu()
                ? conditions.slots()
                : Conditions.filling(trace, conditions.cpu(), Conditions.POD_THREADS);
        this.requests = new SteeredPool(
                trace,
                trace.hasCpu()
                        ? conditions.withSlots(Conditions.POD_THREADS).withBackend(inPods(conditions.backend()))
                        : conditions,
                this);
    }

    /** Each pod is a JVM, with a connection pool of its own. */
    private static Backend inPods(Backend backend) {
        return backend.scope() == Backend.Scope.NODE
                ? new Backend(backend.capacity(), backend.untilSeconds(), Backend.Scope.REPLICA)
                : backend;
    }

    @Override
    public int add(Object machine, double now) {
        playUntil(now);
        return requests.add(machines.computeIfAbsent(machine, first -> new Cores(cores, now)), conditions.warmAt(now));
    }

    @Override
    public void remove(int pod, double now) {
        playUntil(now);
        requests.drain(pod);
    }

    @Override
    public void playUntil(double seconds) {
        requests.playUntil(seconds);
    }

    @Override
    public double usedSeconds() {
        SimulatedPool pods = requests.state();
        return pods.hasCpu() ? capacity * pods.cpuSeconds() : pods.busySeconds();
    }

    @Override
    public double ongoingSeconds() {
        return requests.state().ongoingSeconds();
    }

    @Override
    public int capacity() {
        return capacity;
    }

    @Override
    public boolean hasStartedLate(double allowed) {
        return startedLate > allowed;
    }

    @Override
    public long finish(double seconds) {
        if (requests.running() == 0) {
            add(this, seconds);
        }
        playUntil(Double.MAX_VALUE);
        return requests.state().waitedLongerThan(sloSeconds);
    }

    @Override
    public void started(double now, double waited) {
        startedLate += waited > sloSeconds ? 1 : 0;
    }

    @Override
    public double dueAt() {
        return Double.POSITIVE_INFINITY;
    }

    @Override
    public int decide(double now) {
        throw new IllegalStateException("pods are added and removed one by one");
    }
}

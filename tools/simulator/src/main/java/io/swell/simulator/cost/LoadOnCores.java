package io.swell.simulator.cost;

import io.swell.simulator.Agenda;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Cores;
import io.swell.simulator.FixedSize;
import io.swell.simulator.Routing;
import io.swell.simulator.SimulatedPool;
import io.swell.simulator.SteeredPool;
import io.swell.simulator.Trace;

/**
 * Requests with CPU times, in pods of 200 threads. A pod has no CPU limit, and competes for the cores of its machine with all pods there.
 * It also serves requests without CPU times if each pod must warm up, with the slots of a replica and one queue.
 * The pods of a server have the threads, the limit and the load balancer that Swell's nodes have.
 */
final class LoadOnCores implements ServedLoad {

    private final Agenda agenda;
    private final SteeredPool requests;
    private final Conditions conditions;
    private final double capacity;

    /** @param requested the share of a replica's declared CPU that a pod requests */
    LoadOnCores(Trace trace, Conditions conditions, double requested, Routing routing, Agenda agenda) {
        this.agenda = agenda;
        this.conditions = conditions;
        boolean hasThreads = trace.hasCpu() && !conditions.isServer();
        int filling = hasThreads
                ? Conditions.filling(trace, conditions.cpu(), Conditions.POD_THREADS)
                : conditions.capacity(trace);
        this.capacity = requested * filling;
        this.requests = hasThreads
                ? new SteeredPool(
                        trace,
                        conditions
                                .withSlots(Conditions.POD_THREADS)
                                .withBackend(inPods(conditions.backend()))
                                .withCpu(requested * conditions.cpu()),
                        routing,
                        agenda,
                        new FixedSize())
                : new SteeredPool(trace, conditions, Routing.LEAST_BUSY, agenda, new FixedSize());
    }

    /** Each pod is a JVM, with a connection pool of its own. */
    private static Backend inPods(Backend backend) {
        return backend.scope() == Backend.Scope.NODE
                ? new Backend(backend.capacity(), backend.untilSeconds(), Backend.Scope.REPLICA)
                : backend;
    }

    @Override
    public int add(Cores machine, double now) {
        playUntil(now);
        return requests.add(machine.newTenant(), conditions.warmAt(now));
    }

    @Override
    public void remove(int pod, double now) {
        playUntil(now);
        requests.drain(pod);
    }

    @Override
    public void playUntil(double seconds) {
        agenda.playUntil(seconds);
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
    public double capacity() {
        return capacity;
    }

    @Override
    public int lateSoFar() {
        return requests.state().late();
    }

    @Override
    public long finish(double seconds) {
        playUntil(Double.MAX_VALUE);
        SimulatedPool pods = requests.state();
        return (long) pods.late() + pods.unstarted();
    }
}

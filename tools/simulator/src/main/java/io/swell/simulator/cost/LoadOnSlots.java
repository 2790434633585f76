package io.swell.simulator.cost;

import io.swell.simulator.Conditions;
import io.swell.simulator.Cores;
import io.swell.simulator.Trace;

/** Requests without CPU times: busy slots stand for CPU use, and all pods share one queue. */
final class LoadOnSlots implements ServedLoad {

    private final Trace trace;
    private final int slots;
    private final double capacity;
    private final SlotQueue queue;
    private int pods;

    /** @param requested the share of a replica's declared CPU that a pod requests */
    LoadOnSlots(Trace trace, Conditions conditions, double requested) {
        this.capacity = requested * conditions.slots();
        this.trace = trace;
        this.slots = conditions.slots();
        this.queue = new SlotQueue(
                trace, conditions.sloSeconds(), conditions.callers().timeoutSeconds());
    }

    @Override
    public int add(Cores machine, double now) {
        resize(pods + 1, now);
        return pods;
    }

    @Override
    public void remove(int pod, double now) {
        resize(pods - 1, now);
    }

    /** Slots beyond one for each request would only take memory. */
    void resize(int ready, double now) {
        pods = ready;
        queue.resize((int) Math.min(trace.size(), (long) pods * slots), now);
    }

    @Override
    public void playUntil(double seconds) {
        queue.playUntil(seconds);
    }

    @Override
    public double usedSeconds() {
        return queue.busySeconds();
    }

    @Override
    public double ongoingSeconds() {
        return queue.busySeconds() + queue.waitingSeconds();
    }

    @Override
    public double capacity() {
        return capacity;
    }

    @Override
    public int lateSoFar() {
        return queue.startedLate();
    }

    @Override
    public long finish(double seconds) {
        queue.playUntil(seconds);
        return queue.late();
    }
}

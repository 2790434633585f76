package io.swell.controller.load.slots;

import io.swell.shared.load.Part;

/** The capacity of replicas whose {@code max-ongoing-requests} is a number. */
record FixedSlots(SlotConfig config, MeasuredCalls calls) implements Capacity {

    @Override
    public int present() {
        return config.most();
    }

    @Override
    public Fullness fullness(double running, int replicas) {
        return calls.fullness(running, replicas, present(), config.cpu());
    }

    @Override
    public Slowdown slowdown(int replicas) {
        return calls.slowdown(replicas, config.cpu());
    }

    @Override
    public Part causeOfWaits() {
        return awaited() == Part.UNKNOWN && calls.isLimitedByActor(present())
                ? Part.ACTOR
                : Capacity.super.causeOfWaits();
    }

    @Override
    public Part awaited() {
        return calls.awaited();
    }

    @Override
    public double usualSeconds() {
        return calls.usual().expectedSeconds();
    }

    @Override
    public CallUse use() {
        return calls.use();
    }
}

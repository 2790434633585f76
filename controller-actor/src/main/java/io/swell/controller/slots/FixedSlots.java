package io.swell.controller.slots;

/** The capacity of replicas whose {@code max-ongoing-requests} is a number. */
record FixedSlots(SlotConfig config, MeasuredCalls calls) implements Capacity {

    @Override
    public int present() {
        return config.most();
    }

    @Override
    public Fullness fullness(double running, int replicas) {
        return calls.fullness(running, present(), config.cpu());
    }

    @Override
    public CallUse use() {
        return calls.use();
    }
}

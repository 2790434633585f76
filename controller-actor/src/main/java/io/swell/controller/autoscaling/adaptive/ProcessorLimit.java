package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.slots.CallUse;

/** Stops the growth of actors that compute once they fill the processors of their nodes. */
final class ProcessorLimit {

    /** Until a host has measured. So many computing threads for each processor do not yet delay heartbeats; see {@code ProcessorGuard}. */
    private static final int UNMEASURED_PER_PROCESSOR = 4;

    /** Of a processor that a busy actor uses; negative until that is measured. */
    private double share = -1;

    private double cpu;

    void observe(CallUse use) {
        cpu = use.cpu();
        if (use.calls() >= CallUse.FEWEST_CALLS) {
            share = use.cpuOfCall();
        }
    }

    boolean isMeasured() {
        return share >= 0;
    }

    /** A small share limits only while much CPU is in use, since the start of many actors looks the same. */
    int actors(double processors) {
        if (!isMeasured()) {
            return (int) (UNMEASURED_PER_PROCESSOR * Math.ceil(processors));
        }
        return share >= CallUse.COMPUTING || cpu >= processors / 2
                ? (int) Math.max(1, Math.rint(Math.ceil(processors) / share))
                : Integer.MAX_VALUE;
    }
}

package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.slots.CallUse;

/** Stops the growth of actors that compute once they fill the processors of their nodes. */
final class ProcessorLimit {

    /** Until a host has measured. So many computing threads for each processor do not yet delay heartbeats; see {@code ProcessorGuard}. */
    private static final int UNMEASURED_PER_PROCESSOR = 4;

    /** Of a processor that a busy actor uses; negative until that is measured. */
    private double share = -1;

    private double cpu;
    private int longJobs;

    void observe(CallUse use) {
        cpu = use.cpu();
        longJobs = use.longJobs();
        if (use.calls() >= CallUse.FEWEST_CALLS) {
            share = use.cpuOfCall();
        }
    }

    boolean isMeasured() {
        return share >= 0;
    }

    /**
     * A small share limits only while much CPU is in use, since the start of many actors looks the same. Each long job leaves room for
     * another actor, up to the unmeasured number. Its host decides whether that one gets only quick messages, or shares the core.
     */
    int actors(double processors) {
        double unmeasured = UNMEASURED_PER_PROCESSOR * Math.ceil(processors);
        if (!isMeasured()) {
            return (int) unmeasured;
        }
        if (share < CallUse.COMPUTING && cpu < processors / 2) {
            return Integer.MAX_VALUE;
        }
        double filling = Math.max(1, Math.rint(Math.ceil(processors) / share));
        return (int) Math.max(filling, Math.min(unmeasured, filling + longJobs));
    }
}

package io.swell.controller.load.slots;

import io.swell.controller.load.throughput.ThroughputWindow;

/** How a deployment's calls have spent their time in about the last 20 s of load: on a CPU, waiting for one, or waiting for anything else. */
public final class CallProfile {

    /** About so long a slot stays empty between an answer and the next request from another node. */
    private static final double HAND_OVER_SECONDS = 0.001;

    /** Calls that wait for less than a tenth of their time get no slot for that. */
    private static final double ROUNDED_DOWN = 0.2;

    private double cpu;
    private double calls;
    private double waitingForCpu;
    private double worked;
    private double ended;
    private double measuredSeconds;

    void add(ThroughputWindow window, CallUse use) {
        if (use.calls() == 0) {
            return;
        }
        measuredSeconds += window.seconds();
        double kept = Math.exp(-window.seconds() / UsualTime.RECENT_SECONDS);
        cpu = kept * cpu + use.cpu() * window.seconds();
        calls = kept * calls + use.calls() * window.seconds();
        waitingForCpu = kept * waitingForCpu + use.waitingForCpu() * window.seconds();
        worked = kept * worked + window.workedSeconds();
        ended = kept * ended + (double) window.answers(); // failures include calls that timed out in the queue
    }

    /** Whether a host has measured any call. */
    boolean isMeasured() {
        return calls > 0;
    }

    /** Whether it rests on more than the first calls, which load classes and start threads. */
    boolean isMature() {
        return measuredSeconds >= UsualTime.RECENT_SECONDS / 4;
    }

    /** Whether calls have also ended, so that the following times are known. */
    public boolean hasTimes() {
        return isMeasured() && ended >= 1;
    }

    public double cpuSeconds() {
        return perCall(cpu);
    }

    public double cpuWaitSeconds() {
        return perCall(waitingForCpu);
    }

    public double waitSeconds() {
        return perCall(blocked());
    }

    /** Hosts report later than handles, so only shares of the time are taken from them. */
    private double perCall(double seconds) {
        return hasTimes() ? seconds / Math.max(calls, cpu) * worked / ended : 0;
    }

    private double blocked() {
        return Math.max(0, calls - cpu - waitingForCpu);
    }

    /**
     * The slots for so many reserved processors, or for one without any. With r = (CPU time + wait) / CPU time, r calls fill one. The square leaves computing code at one
     * slot, so that its calls wait where that is measured, and lets waiting code ride out a slow dependency.
     */
    public int slotsFor(double reserved) {
        double processors = reserved > 0 ? reserved : 1;
        double ratio = 1 + (blocked() + HAND_OVER_SECONDS * ended) / Math.max(cpu, 1e-9);
        return (int) Math.max(1, Math.ceil(processors * (ratio * ratio - ROUNDED_DOWN)));
    }
}

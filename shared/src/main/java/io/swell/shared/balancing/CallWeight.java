package io.swell.shared.balancing;

/**
 * The CPUs that one open call of a deployment uses on a node: 1 if it only computes, and 0.2 if it waits for four fifths of its time. The
 * weights of all open calls add up to the node's load. Unlike measured CPU use, that sum does not lag, and can exceed the CPUs.
 * One thread only.
 */
public final class CallWeight {

    /** A weight that followed each reading would bring the lag back, and would make the calls of a stall look light. */
    private static final double READINGS = 60;

    private double cpu;
    private double calls;

    /** Takes in the means of one second: CPUs in use, open calls, and those of them that waited for a CPU. */
    public void observe(double usedCpu, double openCalls, double waitingForCpu) {
        if (openCalls > 0) {
            cpu += (usedCpu - cpu) / READINGS;
            calls += (Math.max(0, openCalls - waitingForCpu) - calls) / READINGS;
        }
    }

    /** At most 1, since more may be background work. It is 0 until a call was measured. */
    public double cpus() {
        return cpu > 0 ? cpu / Math.max(cpu, calls) : 0;
    }
}

package io.swell.controller.slots;

/**
 * The factor by which a deployment's CPU use counts more, because its calls are late for a CPU. Calls that share the cores of a node
 * delay each other long before the node is saturated, and how much depends on the calls, the callers and the neighbours. So the factor is
 * not calculated but steered: it rises while such calls spend more than half of {@code slo.violations}, and otherwise falls back to 1.
 */
public final class CpuHeadroom {
    /** Of the allowed late calls. The rest is for those that wait for a slot or a node. */
    private static final double AIM = 0.5;

    /** In this time, late calls at the allowed rate beyond the aim multiply the factor by e. */
    private static final double STEERING_SECONDS = 3_600;

    /** Times the allowed rate. More comes from a burst, which says little about the usual load. */
    private static final double MOST_COUNTED = 5;

    /** At a third of its CPU, a node hardly delays a call; other processes then cause the waits. */
    private static final double LARGEST = 3;

    private static final double MEMORY_SECONDS = 30;

    private double late;
    private double ended;
    private double factor = 1;

    /**
     * @param lateCalls that were late for a CPU in that time
     * @param allowedShare of the calls may be late
     */
    public void observe(double seconds, double endedCalls, double lateCalls, double allowedShare) {
        double kept = Math.exp(-seconds / MEMORY_SECONDS);
        late = kept * late + lateCalls;
        ended = kept * ended + endedCalls;
        double spent = Math.min(MOST_COUNTED, late / Math.max(1, ended) / allowedShare);
        factor = Math.max(1, Math.min(LARGEST, factor * Math.exp((spent - AIM) * seconds / STEERING_SECONDS)));
    }

    public double factor() {
        return factor;
    }
}

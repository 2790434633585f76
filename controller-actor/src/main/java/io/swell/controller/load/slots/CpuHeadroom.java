package io.swell.controller.load.slots;

/**
 * The factor by which a deployment's CPU use counts more, because its calls are late for a CPU. Calls that share the cores of a node
 * delay each other long before the node is saturated, and how much depends on the calls, the callers and the neighbours. So the factor is
 * not calculated but steered: it rises while such calls spend more of {@code slo.violations} than other late calls leave, and otherwise falls back to 1.
 */
public final class CpuHeadroom {
    /** Of the allowed late calls, for all causes together. The rest is for surprises. */
    private static final double AIM = 2 / 3.0;

    /** What is left for waits for a CPU even if bursts and queues spend the whole allowance. */
    private static final double LEAST_AIM = 0.1;

    /** For those other late calls. The goal is judged over a day. */
    private static final double LONG_MEMORY_SECONDS = 86_400;

    /** In this time, late calls at the allowed rate beyond the aim multiply the factor by e. */
    private static final double STEERING_SECONDS = 3_600;

    /** Times the allowed rate. More comes from a burst, which says little about the usual load. */
    private static final double MOST_COUNTED = 5;

    /** At a third of its CPU, a node hardly delays a call; other processes then cause the waits. */
    private static final double LARGEST = 3;

    private static final double MEMORY_SECONDS = 30;

    private double late;
    private double ended;
    private double otherLate;
    private double allEnded;
    private double factor = 1;

    /**
     * Takes in the calls that have ended in so many seconds.
     *
     * @param ofCpu the part of the late calls that was late for a CPU, from 0 to 1
     * @param allowedShare of the calls may be late
     */
    public void observe(double seconds, double endedCalls, double lateCalls, double ofCpu, double allowedShare) {
        double kept = Math.exp(-seconds / MEMORY_SECONDS);
        late = kept * late + ofCpu * lateCalls;
        ended = kept * ended + endedCalls;
        double spent = Math.min(MOST_COUNTED, late / Math.max(1, ended) / allowedShare);
        double keptLong = Math.exp(-seconds / LONG_MEMORY_SECONDS);
        otherLate = keptLong * otherLate + lateCalls - spent * allowedShare * endedCalls;
        allEnded = keptLong * allEnded + endedCalls;
        double aim = Math.max(LEAST_AIM, AIM - Math.max(0, otherLate) / Math.max(1, allEnded) / allowedShare);
        factor = Math.clamp(factor * Math.exp((spent - aim) * seconds / STEERING_SECONDS), 1, LARGEST);
    }

    /** Continues from the factor of an earlier controller. */
    public void restore(double saved) {
        factor = saved;
    }

    public double factor() {
        return factor;
    }
}

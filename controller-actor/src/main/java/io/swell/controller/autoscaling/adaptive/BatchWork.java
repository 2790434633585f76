package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.slots.CallUse;
import io.swell.shared.measure.ServerGauge;
import io.swell.shared.protocol.hosts.HostUse;

/** Measures what a request of one {@link Batch} costs, since it may be unlike the earlier ones. Times are in seconds. */
final class BatchWork {

    /** Processors are full if the threads that run or wait for one could use this share of them, and use the next. */
    private static final double SATURATED = 0.75;

    private static final double LEAST_USED = 0.5;

    /** The means cover about this time. */
    private static final double MEMORY_SECONDS = 30;

    /** So many requests may mostly have loaded classes. */
    private static final double FIRST_REQUESTS = 5;

    private CallUse use = CallUse.NONE;
    private double processors;
    private int running;
    private double age;

    /** Fading sums of CPU-seconds, of the seconds of units that were full, and of the requests that ended. */
    private double cpuSum;

    private double fullSum;
    private double endedSum;

    /** Hosts' mean of the CPU use when the sums began; negative before that. */
    private double cpuBefore = -1;

    /** The highest share of the processors that was in use. */
    private double mostUsed;

    /**
     * @param present processors that the requests can use
     * @param full units that their slots or their heap have filled
     */
    void observe(Interval interval, CallUse latest, int working, double present, double full) {
        running = working;
        use = latest;
        processors = present;
        double kept = Math.exp(-Math.min(interval.seconds() / MEMORY_SECONDS, interval.ended()));
        age += Math.min(1, interval.seconds());
        mostUsed = present > 0 ? Math.max(mostUsed, use.cpu() / present) : mostUsed;
        cpuBefore = cpuBefore < 0 ? use.cpu() : kept * cpuBefore + (1 - kept) * use.cpu();
        cpuSum = kept * cpuSum + use.cpu() * interval.seconds();
        fullSum = kept * fullSum + full * interval.seconds();
        endedSum = kept * endedSum + interval.ended();
    }

    /** Whether the requests fill the processors now. */
    boolean computes() {
        return fill(use, processors);
    }

    static boolean fill(CallUse use, double processors) {
        boolean mostlyWait = use.waitingForCpu() > use.calls() / 2; // as in a cold JVM, whose compiler takes much
        return processors > 0
                && use.cpu() > (mostlyWait ? LEAST_USED / 2 : LEAST_USED) * processors
                && use.cpu() + use.waitingForCpu() >= SATURATED * processors;
    }

    boolean hasComputed() {
        return mostUsed > LEAST_USED;
    }

    boolean hasFewRequests() {
        return endedSum < CallCost.FEW_CALLS;
    }

    /**
     * Of a request. The running ones are taken to be a third done, since a late node costs more than a needless one. Hosts' means lag by some seconds. That is made up for only
     * as requests end or time passes, since the first ones load classes.
     */
    double cpuSeconds() {
        double unreported = Math.max(0, use.cpu() - cpuBefore) / HostUse.READING_WEIGHT;
        double trust =
                Math.max(endedSum / (endedSum + FIRST_REQUESTS), Math.min(1, age / AdaptiveSizing.MOMENT_SECONDS));
        double seconds = (cpuSum + trust * unreported) / (Math.max(1, running) / 3.0 + endedSum);
        return Math.max(0, seconds - ActorSizing.OVERHEAD_SECONDS);
    }

    /** The same with the JVM's own work. Hosts' means tell that share after some seconds; in a small or cold JVM it is far larger than usual. */
    double processorSeconds() {
        boolean isMeasured = computes() && age >= AdaptiveSizing.MOMENT_SECONDS / 2;
        return cpuSeconds() / Math.min(ServerGauge.FULL, isMeasured ? Math.max(LEAST_USED, mostUsed) : 1);
    }

    /** The time of full units for each request that has ended; 0 before the first. */
    double fullSeconds() {
        return endedSum < 1 ? 0 : fullSum / endedSum;
    }
}

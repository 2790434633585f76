package io.swell.controller.load.account;

import io.swell.controller.load.throughput.Totals;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates how much of a deployment's load is due to replicas that warm up: the time that calls take beyond their usual one, up to
 * the part of those replicas. More replicas would come too late for that load, and be cold themselves. One thread only.
 */
public final class ColdCalls {

    /** Calls that stay slow for longer count in full. A bottleneck, for which node after node is added, would otherwise never be seen. */
    private static final long LONGEST_MICROS = 45_000_000;

    private int warming;

    /** Null while all replicas are warm. */
    private @Nullable Totals start;

    private long usualMicros;
    private long lastedMicros;
    private long workedMicros;
    private long excessMicros;
    private long totalMicros;
    private long warmUpMicros;

    /** Sets how many replicas warm up now. */
    public void setWarming(int replicas) {
        warming = replicas;
    }

    /** Notes the time of one replica. Those of a group overlap, and last longer together. */
    public void warmedUp(Duration took) {
        warmUpMicros = Math.min(took.toNanos() / 1_000, LONGEST_MICROS);
    }

    /**
     * Takes in the totals before a decision.
     *
     * @param usualCallMicros read when a warm-up begins; 0 if it is not known
     */
    public void watch(Totals now, LongSupplier usualCallMicros) {
        if (warming == 0) {
            start = null;
            return;
        }
        if (start == null) {
            start = now;
            usualMicros = usualCallMicros.getAsLong();
            workedMicros = 0;
            excessMicros = 0;
        }
        lastedMicros = now.atMicros() - start.atMicros();
        long worked = now.workedMicros() - start.workedMicros();
        long calls = begun(now) - begun(start);
        if (areUnderWay()) {
            long ofWarming = (worked - workedMicros) * warming / Math.max(warming, now.replicas());
            long more = Math.max(0, Math.min(ofWarming, worked - calls * usualMicros - excessMicros));
            excessMicros += more;
            totalMicros += more;
            workedMicros = worked;
        }
    }

    private static long begun(Totals totals) {
        return totals.answers() + totals.failures() + totals.working();
    }

    public boolean areUnderWay() {
        return start != null && usualMicros > 0 && lastedMicros <= LONGEST_MICROS;
    }

    /** What all warm-ups so far have added to the integral of the ongoing requests. */
    public long totalMicros() {
        return totalMicros;
    }

    /** What the present warm-up has added, as a share of the time of all calls. */
    public double share() {
        return areUnderWay() && workedMicros > 0 ? (double) excessMicros / (double) workedMicros : 0;
    }

    /** How long the latest warm-up took; 0 before the first. */
    public double warmUpSeconds() {
        return warmUpMicros / 1e6;
    }
}

package io.swell.controller.bottleneck;

import org.jspecify.annotations.Nullable;

/**
 * Finds out whether calls wait for each other, by giving the replicas more or fewer slots for some seconds. If the time of a call
 * follows the concurrency, the old slots are measured again: a dependency may have changed its speed just then.
 */
public final class SlotTrial {

    /** What a trial has shown. */
    public enum Verdict {
        RUNS,

        /** Calls took as long with more concurrency as with less. */
        INDEPENDENT,

        /** More concurrency went into time, and not into throughput. */
        CONTENDED,

        /** It went into both, or the load changed too much or too little to tell. */
        UNCLEAR
    }

    private static final int STEP_ANSWERS = 30;

    /** A step that has not had its answers after so long, or after ten calls' time, is given up. */
    private static final double LONGEST_STEP_SECONDS = 90;

    private final Window before;
    private final int from;
    private final int to;
    private final int replicas;
    private LimitStep step;
    private double stepSeconds;

    /** Null until the other slots have been measured. */
    private @Nullable Window changed;

    /** Begins with {@code to} slots for each replica, after a window with {@code from}. */
    public SlotTrial(Window before, int from, int to, int replicas) {
        this.before = before;
        this.from = from;
        this.to = to;
        this.replicas = replicas;
        this.step = new LimitStep((double) to * replicas);
    }

    /** Of each replica, now. */
    public int slots() {
        return changed == null ? to : from;
    }

    /** Whether it tries more slots. */
    public boolean isRaise() {
        return to > from;
    }

    public Verdict watch(Window window, int running) {
        stepSeconds += window.seconds();
        if (Math.abs(running - replicas) > replicas / 8
                || stepSeconds > Math.max(LONGEST_STEP_SECONDS, 10 * before.work())) {
            return Verdict.UNCLEAR;
        }
        step.add(window, false, before.work());
        Window measured = step.measured();
        if (!measured.hasTurnedOver(STEP_ANSWERS)) {
            return Verdict.RUNS;
        }
        if (changed != null) {
            boolean isAsBefore = Math.abs(Math.log(measured.work() / before.work())) < 0.3 + 2 * measured.noise(before);
            return isAsBefore && compare(measured, changed).isLikely() ? Verdict.CONTENDED : Verdict.UNCLEAR;
        }
        Finding finding = compare(before, measured);
        if (!finding.isLikely()) {
            return finding.isRefuted() ? Verdict.INDEPENDENT : Verdict.UNCLEAR;
        }
        changed = measured;
        step = new LimitStep((double) from * replicas);
        stepSeconds = 0;
        return Verdict.RUNS;
    }

    private Finding compare(Window withOldSlots, Window withNewSlots) {
        return isRaise() ? new Finding(withOldSlots, withNewSlots) : new Finding(withNewSlots, withOldSlots);
    }

    /** What the latest step has measured. */
    public Window latest() {
        return step.measured();
    }

    /**
     * The slots that give the higher of the measured throughputs; 0 if the trial was given up early.
     *
     * @param usualSeconds of a call that waits for no other
     * @param margin factor for an estimate that no step has confirmed
     */
    public double enough(double usualSeconds, double margin) {
        if (!latest().hasTurnedOver(STEP_ANSWERS)) {
            return 0;
        }
        Finding finding = changed == null ? compare(before, latest()) : compare(before.plus(latest()), changed);
        boolean hasGained = finding.gain() > 1.1 + finding.fewer().noise(finding.more());
        double rate = Math.max(finding.fewer().rate(), finding.more().rate()) / replicas;
        return Math.min(margin * rate * usualSeconds, Math.min(from, to) * (hasGained ? margin * finding.gain() : 1));
    }
}

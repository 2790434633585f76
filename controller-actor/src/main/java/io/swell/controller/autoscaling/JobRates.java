package io.swell.controller.autoscaling;

import java.util.ArrayDeque;
import java.util.Comparator;

/** Measures how long the jobs of a deployment take, how many arrive and how many run. Times are in seconds. */
final class JobRates {

    /** Parts of the look-back period. Their median ignores a batch of jobs, even one that arrives across two parts. */
    private static final int PARTS = 5;

    /** Older jobs count half once so many have ended, in a minute or more, and in ten service times or more. */
    private static final int ENOUGH_ENDS = 100;

    private static final double ENOUGH_SECONDS = 60;
    private static final int ENOUGH_SERVICE_TIMES = 10;

    /** Arrivals are derived from the ends, which are reported twice on that way. */
    private static final long ARRIVALS_LAG_MICROS = 4_000_000;

    private record Part(double arrivalRate, double busySlots) {}

    private final ArrayDeque<Part> parts = new ArrayDeque<>();
    private long partBegunMicros;
    private long arrivalsBeforePart;
    private double slotSecondsInPart;

    private long lastMicros;
    private long lastEnds;
    private long lastAnswers;
    private long failingUntilMicros = Long.MIN_VALUE;
    private double busySlots;

    private double ends;
    private double slotSeconds;
    /** Time in which any job ran. */
    private double workingSeconds;

    private boolean hasEnoughEnds;
    private boolean wereWaiting;
    private double enoughSeconds = ENOUGH_SECONDS;

    JobRates(AutoscalingContext first) {
        this.lastMicros = first.nowMicros();
        this.partBegunMicros = first.nowMicros();
        this.lastEnds = first.counts().ends();
        this.lastAnswers = first.counts().answers();
        this.arrivalsBeforePart = first.counts().arrivals();
    }

    /** Lets the service time follow a change sooner than usual. */
    void rememberAtMost(double seconds) {
        enoughSeconds = Math.min(ENOUGH_SECONDS, seconds);
    }

    /** @param slots of all running replicas */
    void watch(AutoscalingContext context, double slots) {
        double seconds = (context.nowMicros() - lastMicros) / 1e6;
        long ended = context.counts().ends() - lastEnds;
        lastMicros = context.nowMicros();
        lastEnds += ended;
        long answered = context.counts().answers() - lastAnswers;
        lastAnswers += answered;
        if (ended - answered > 2 * Math.max(1, busySlots) + answered && (answered == 0 || !wereWaiting)) {
            failingUntilMicros = lastMicros + ARRIVALS_LAG_MICROS;
        } else if (answered > 0 || wereWaiting || !areFailing()) {
            measureService(seconds, ended);
        }
        wereWaiting = context.liveQueued() > 1;
        slotSecondsInPart += busySlots * seconds;
        closeParts(context);

        // While plenty of jobs wait, a free slot is one that polls or that the queue cannot fill: it is no spare
        // capacity.
        double running = context.liveOngoing() - context.liveQueued();
        boolean isSaturated = context.liveQueued() > slots && (running > 0 || ended > 0);
        busySlots = isSaturated ? Math.max(running, slots) : running;
    }

    private void measureService(double seconds, long ended) {
        ends += ended;
        slotSeconds += busySlots * seconds;
        workingSeconds += busySlots > 0 || ended > 0 ? seconds : 0;
        if (ends >= ENOUGH_ENDS
                && workingSeconds >= Math.max(enoughSeconds, ENOUGH_SERVICE_TIMES * slotSeconds / ends)) {
            hasEnoughEnds = true;
            ends /= 2;
            slotSeconds /= 2;
            workingSeconds /= 2;
        }
    }

    /** After a long time without news, several parts end at once. */
    private void closeParts(AutoscalingContext context) {
        double seconds = (lastMicros - partBegunMicros) / 1e6;
        double length = Math.max(1, (double) context.config().lookBackPeriod().toSeconds() / PARTS);
        if (seconds < length) {
            return;
        }
        double busy = slotSecondsInPart / seconds;
        for (int quiet = 1; quiet < Math.min(PARTS, Math.floor(seconds / length)); quiet++) {
            parts.add(new Part(0, busy));
        }
        parts.add(new Part((context.counts().arrivals() - arrivalsBeforePart) / seconds, busy));
        while (parts.size() > PARTS) {
            parts.remove();
        }
        partBegunMicros = lastMicros;
        arrivalsBeforePart = context.counts().arrivals();
        slotSecondsInPart = 0;
    }

    /**
     * Whether jobs have just failed in quick succession: in an outage, or because one message returns to an idle consumer again and
     * again. Such attempts say nothing about the time of a job, and their returns are no new work.
     */
    boolean areFailing() {
        return lastMicros < failingUntilMicros;
    }

    boolean hasMeasured() {
        return ends > 0 && slotSeconds > 0;
    }

    /**
     * Slot time per job that ended. While few have ended, the running ones would make that far too long: they count as half
     * done, and the result is at most the time for which jobs have run at all.
     */
    double serviceTime(double assumed) {
        double done = hasEnoughEnds ? ends : ends + busySlots / 2;
        return hasMeasured()
                ? Math.min(slotSeconds / done, workingSeconds)
                : Math.max(assumed, ends > 0 ? 0 : workingSeconds);
    }

    /** Jobs per second that keep arriving. */
    double arrivalRate() {
        return parts.stream()
                .map(Part::arrivalRate)
                .sorted(Comparator.reverseOrder())
                .skip(PARTS / 2)
                .findFirst()
                .orElse(0.0);
    }

    /** Mean over the look-back period. */
    double busySlots() {
        return parts.stream().mapToDouble(Part::busySlots).average().orElse(busySlots);
    }
}

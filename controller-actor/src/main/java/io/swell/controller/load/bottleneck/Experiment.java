package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.Window;
import org.jspecify.annotations.Nullable;

/**
 * Finds by trial the fewest replicas that still give the full throughput, and keeps a deployment there.
 *
 * <pre>
 * FEWER  take a third of the replicas away; if the answers stay, bisect
 * HOLD   keep that number and a margin
 * MORE   add replicas; back to HOLD if the answers stay, over if they rise twice
 * </pre>
 *
 * A fall ends a step as soon as it is beyond chance, so that a false suspicion costs seconds.
 */
final class Experiment {

    /** Least time and answers for a comparison, which then has a standard error of 7 %. */
    static final double STEP_SECONDS = 10;

    static final int STEP_ANSWERS = 400;

    private static final double HOLD_SECONDS = 45;

    /** Tries last 10, 20, 40, 80 and then 160 s, so that replicas that are slow at first get their chance. After a shift they last 160 s. */
    private static final int TRY_LENGTHS = 5;

    private final int slots;
    private final int least;

    private Limit.Phase phase = Limit.Phase.FEWER;
    private int limit;
    private boolean isOver;

    /** The time with which answers are compared. */
    private Window reference;

    /** The fewest replicas known to give the reference's answers. */
    private int enough;

    /** The most replicas known not to. */
    private int tooFew;

    private @Nullable Finding proof;

    private LimitStep step;

    /** The part of the step since the last comparison. */
    private Window recent = Window.EMPTY;

    /** The latest time without a queue. */
    private Window calm = Window.EMPTY;

    /** The latest time in which a try waited for its replicas. */
    private Window awaiting = Window.EMPTY;

    private int tries;
    private boolean triedWithSuccess;

    /** Whether the bottleneck seems to have changed since the last search. */
    private boolean hasShifted;

    /**
     * Begins with a step to fewer replicas.
     *
     * @param knee requests at once that probably suffice
     * @param least replicas that the deployment must keep
     */
    Experiment(Window present, double knee, int slots, int least) {
        this.slots = slots;
        this.least = Math.max(1, least);
        this.reference = present;
        this.enough = (int) Math.ceil(present.atOnce() / slots);
        this.limit = Math.max(this.least, Math.min(firstCut(present, slots), (int) Math.ceil(knee / slots)));
        this.step = new LimitStep((double) limit * slots);
    }

    /** The replicas that leave two thirds of the busy slots: a smaller step would drown in noise. */
    static int firstCut(Window present, int slots) {
        return (int) (0.67 * present.atOnce() / slots);
    }

    Limit limit() {
        return new Limit(limit, phase);
    }

    boolean isOver() {
        return isOver;
    }

    boolean hasShifted() {
        return hasShifted;
    }

    Window reference() {
        return reference;
    }

    /** Null until answers have stayed with fewer replicas. */
    @Nullable
    Finding proof() {
        return proof;
    }

    /**
     * Takes in a window.
     *
     * @param replicas that run now
     * @param pauseSeconds least time between two changes of their number
     */
    void watch(Window window, int replicas, double pauseSeconds) {
        calm = window.hasQueue() ? Window.EMPTY : calm.plus(window);
        if (calm.seconds() >= UsualTime.RECENT_SECONDS) { // without a queue, the limit holds nothing back
            isOver = !isLike(calm, reference); // the load has fallen, or the bottleneck is gone
            calm = Window.EMPTY;
        }
        if (phase == Limit.Phase.MORE && replicas <= enough) {
            // No node is ordered for a try, unless the answers show that the bottleneck has changed.
            awaiting = awaiting.plus(window);
            if (awaiting.has(STEP_SECONDS, STEP_ANSWERS)) {
                hasShifted |= !isLike(awaiting, reference);
                awaiting = Window.EMPTY;
            }
        }
        boolean awaitsReplicas = phase == Limit.Phase.MORE ? replicas <= enough : replicas < limit;
        if (isOver || !step.add(window, awaitsReplicas, reference.work())) {
            return;
        }
        recent = recent.plus(window);

        switch (phase) {
            case FEWER -> judgeFewer(pauseSeconds);
            case HOLD -> judgeHold(pauseSeconds);
            case MORE -> judgeMore(pauseSeconds);
        }
    }

    private void judgeFewer(double pauseSeconds) {
        boolean isComplete = step.measured().has(Math.max(STEP_SECONDS, pauseSeconds), STEP_ANSWERS);
        if (!step.measured().hasQueue()) {
            isOver = isComplete; // nothing was taken from the requests, so nothing is learned
        } else if (step.measured().fellBelow(0.9, reference)
                || (isComplete && step.measured().rate() < tolerated() * reference.rate())) {
            answersFell();
        } else if (isComplete) {
            answersStayed();
        }
    }

    private double tolerated() {
        return 1 - Math.max(0.04, 2 * step.measured().noise(reference));
    }

    private void answersFell() {
        tooFew = limit;
        if (proof != null) {
            search();
        } else if (limit < firstCut(reference, slots)) {
            begin(Limit.Phase.FEWER, firstCut(reference, slots));
        } else {
            isOver = true;
        }
    }

    private void answersStayed() {
        if (proof == null || step.measured().atOnce() < proof.fewer().atOnce()) {
            proof = new Finding(step.measured(), proof == null ? reference : proof.more());
        }
        if (reference.fellBelow(0.9, step.measured())) {
            reference = step.measured(); // the overload had cost answers
        }
        enough = limit;
        search();
    }

    private void search() {
        int next = Math.max(least, (enough + tooFew) / 2);
        if (next <= tooFew || enough - next < Math.max(1, enough / 8)) {
            hasShifted = false;
            begin(Limit.Phase.HOLD, enough + Math.max(1, enough / 8));
        } else {
            begin(Limit.Phase.FEWER, next);
        }
    }

    private void judgeHold(double pauseSeconds) {
        if (recent.has(STEP_SECONDS, STEP_ANSWERS)) {
            boolean hasChanged = !isLike(recent, reference);
            if (recent.hasQueue()
                    && (hasChanged || step.measured().seconds() >= Math.max(HOLD_SECONDS, pauseSeconds))) {
                hasShifted |= hasChanged;
                boolean hasRisen = hasChanged && recent.rate() > reference.rate();
                reference = hasChanged ? recent : step.measured();
                triedWithSuccess = false;
                tryMore(hasRisen ? limit : Math.max(1, limit / 3));
            }
            recent = Window.EMPTY;
        }
    }

    private static boolean isLike(Window one, Window other) {
        return !one.fellBelow(0.8, other) && (one.answers() == 0 || !other.fellBelow(0.8, one));
    }

    private void tryMore(int more) {
        enough = limit;
        begin(Limit.Phase.MORE, limit + more);
    }

    private void judgeMore(double pauseSeconds) {
        if (!recent.has(Math.max(STEP_SECONDS, pauseSeconds), STEP_ANSWERS)) {
            return;
        }
        if (recent.gainedOver(reference)) {
            answersRose();
        } else if (step.measured().seconds()
                >= STEP_SECONDS * (1 << (hasShifted ? TRY_LENGTHS - 1 : tries % TRY_LENGTHS))) {
            tryFailed();
        }
        recent = Window.EMPTY;
    }

    private void answersRose() {
        isOver = triedWithSuccess || !recent.hasQueue();
        triedWithSuccess = true;
        hasShifted = true;
        reference = recent;
        tryMore(limit);
    }

    private void tryFailed() {
        tries++;
        if (hasShifted) {
            tooFew = 0;
            search();
        } else {
            begin(Limit.Phase.HOLD, enough);
        }
    }

    private void begin(Limit.Phase next, int replicas) {
        phase = next;
        limit = replicas;
        step = new LimitStep((double) limit * slots);
        recent = Window.EMPTY;
    }
}

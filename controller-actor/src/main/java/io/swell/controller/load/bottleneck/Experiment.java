package io.swell.controller.load.bottleneck;

import io.swell.controller.load.bottleneck.BottleneckWatch.Terms;
import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Trial;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Trial} of {@code stop-at-bottleneck}. It takes a third of the replicas away, and if the answers stay, bisects for the fewest that
 * give all of them. It holds that number and a margin, and tries a third more after each pause. It is over as soon as the answers change:
 * the policy's number then applies at once, and a bottleneck that remains is found again.
 */
final class Experiment {

    /** Least time and answers for a comparison, which then has a standard error of 7 %. */
    static final double STEP_SECONDS = 10;

    static final int STEP_ANSWERS = 400;

    final Trial trial = new Trial(45, 300);
    private final int slots;
    private final Terms terms;

    /** The time with which answers are compared, and the time since the last comparison. */
    private ThroughputWindow reference;

    private ThroughputWindow recent = ThroughputWindow.EMPTY;

    /** The most replicas that are known to give fewer answers. */
    private int tooFew;

    private @Nullable Finding proof;

    /** @param knee requests at once that probably suffice */
    Experiment(ThroughputWindow present, double knee, int slots, Terms terms) {
        this.slots = slots;
        this.terms = terms;
        this.reference = present;
        tryFewer(Math.min(firstCut(present, slots), (int) Math.ceil(knee / slots)));
    }

    /** The replicas that leave two thirds of the busy slots: a smaller step would drown in noise. */
    static int firstCut(ThroughputWindow present, int slots) {
        return (int) (0.67 * present.atOnce() / slots);
    }

    ThroughputWindow reference() {
        return reference;
    }

    /** Null until answers have stayed with fewer replicas. */
    @Nullable
    Finding proof() {
        return proof;
    }

    /** Takes in a window, at whose end so many replicas run. */
    void watch(ThroughputWindow window, int replicas) {
        boolean isChanging = window.hasQueue()
                && (replicas < Math.min(trial.limit(), trial.held()) || window.atOnce() > 1.1 * trial.limit() * slots);
        if (isChanging) {
            trial.measureAfter(settlingSeconds());
            return;
        }
        boolean hasQueueEnded = recent.hasQueue() && !window.hasQueue();
        recent = trial.isSettled() && !hasQueueEnded ? recent.plus(window) : ThroughputWindow.EMPTY;
        trial.add(window, trial.phase() != Trial.Phase.MORE || replicas > trial.held());
        if (trial.phase() == Trial.Phase.FEWER && recent.hasQueue()) {
            judgeFewer(trial.measured());
        } else if (isComplete(recent) || (!recent.hasQueue() && recent.seconds() >= UsualTime.RECENT_SECONDS)) {
            judgeRecent();
            recent = ThroughputWindow.EMPTY;
        }
    }

    private boolean isComplete(ThroughputWindow step) {
        return step.has(Math.max(STEP_SECONDS, terms.pauseMicros() / 1e6), STEP_ANSWERS);
    }

    /** A fall ends the step as soon as it is beyond chance, so that a false suspicion costs seconds. */
    private void judgeFewer(ThroughputWindow fewer) {
        double tolerated = 1 - Math.max(0.04, 2 * fewer.noise(reference));
        if (fewer.fellBelow(0.9, reference) || (isComplete(fewer) && fewer.rate() < tolerated * reference.rate())) {
            tooFew = trial.limit();
            search();
        } else if (isComplete(fewer)) {
            proof = new Finding(fewer, proof == null ? reference : proof.more());
            reference = reference.fellBelow(0.9, fewer) ? fewer : reference; // the overload had cost answers
            trial.move(trial.limit());
            search();
        }
    }

    private void search() {
        int enough = trial.held();
        int margin = Math.max(1, enough / 8);
        int next = proof == null ? firstCut(reference, slots) : Math.max(terms.leastReplicas(), (enough + tooFew) / 2);
        if (next > tooFew && enough - next >= margin) {
            tryFewer(next);
        } else if (proof == null) {
            trial.lift();
        } else {
            trial.hold(enough + margin);
            trial.measureAfter(settlingSeconds());
        }
    }

    private void tryFewer(int replicas) {
        trial.tryFewer(Math.max(terms.leastReplicas(), replicas), reference, settlingSeconds());
    }

    private double settlingSeconds() {
        return Math.max(1, reference.work());
    }

    /** Tries grow with the pauses, so that replicas that are slow at first get their chance. */
    private void judgeRecent() {

        boolean isMore = trial.phase() == Trial.Phase.MORE;
        // A cut that made nothing wait has shown nothing.
        if (recent.differsFrom(reference)
                || trial.phase() == Trial.Phase.FEWER
                || (isMore && recent.gainedOver(reference))) {
            trial.lift();
        } else if (isMore && trial.measured().seconds() >= trial.pause() / 2) {
            trial.hold(trial.held());
        } else if (!isMore && recent.hasQueue() && trial.isDue()) {
            reference = trial.measured();
            trial.tryMore(trial.held() + Math.max(1, trial.held() / 3), reference, settlingSeconds());
        }
    }
}

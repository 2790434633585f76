package io.swell.controller.status.history;

import io.swell.controller.load.slots.CallUse;
import io.swell.controller.status.history.DeploymentSample.Levels;
import io.swell.controller.status.history.DeploymentSample.Requests;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last hour of one deployment: the levels of its latest sample, and earlier ones in steps of two lengths. Steps are
 * written when levels change, so a deployment that never changed needs no memory for them.
 */
final class DeploymentTrack {

    static final int FINE_MILLIS = 2_000;
    static final int FINE_STEPS = 150;
    static final int COARSE_MILLIS = 20_000;
    static final int COARSE_STEPS = 180;

    private final DeploymentId deployment;
    private final HistoryRing fine = new HistoryRing(FINE_MILLIS, FINE_STEPS);
    private final HistoryRing coarse = new HistoryRing(COARSE_MILLIS, COARSE_STEPS);
    private final StartSample starts = new StartSample();

    /** Null before the first request. */
    private @Nullable ReplayTrack replay;

    /** Null before the controller of this process has sent a sample. */
    private @Nullable Levels levels;

    /** Since when the levels hold and are not written to steps yet. */
    private long heldMillis;
    /** When the present controller started: older steps are coarse. */
    private long watchedMillis;

    DeploymentTrack(DeploymentId deployment, long nowMillis) {
        this.deployment = deployment;
        this.heldMillis = nowMillis;
        this.watchedMillis = nowMillis;
    }

    /** No controller was running between the two instants; the next sample brings new levels. */
    void skip(long fromMillis, long toMillis) {
        writeUntil(fromMillis);
        levels = null;
        heldMillis = toMillis;
        watchedMillis = toMillis;
    }

    /** Adds a sample. */
    void add(DeploymentSample sample, long fromMillis, long toMillis) {
        CallUse use = sample.now().use();
        if (use.actor().isKnown() || (hasReplay() && use.calls() > 0)) {
            replay().measured(use.actor());
            replay().worked(toMillis, sample.work());
        }
        if (levels == null) {
            levels = sample.now();
            heldMillis = fromMillis;
            if (sample.requests().equals(Requests.NONE)
                    && sample.ongoing() == sample.now().ongoing()) {
                return; // the levels held all the time, so there is nothing to write down yet
            }
        }
        writeUntil(fromMillis);
        Levels before = levels;
        for (HistoryRing ring : List.of(fine, coarse)) {
            ring.hold(fromMillis, toMillis, sample.ongoing(), before, sample.now());
            ring.spread(Measure.ARRIVALS, fromMillis, toMillis, (double)
                    sample.requests().arrivals());
            ring.spread(Measure.FAILURES, fromMillis, toMillis, (double)
                    sample.requests().failures());
            ring.spread(Measure.REJECTIONS, fromMillis, toMillis, (double)
                    sample.requests().rejections());
            ring.spread(Measure.LATE, fromMillis, toMillis, (double)
                    sample.requests().late());
        }
        levels = sample.now();
        heldMillis = toMillis;
    }

    /** Adds steps from another process, up to an instant. */
    void take(DeploymentHistory copy, long untilMillis) {
        coarse.take(copy);
        watchedMillis = Math.max(watchedMillis, untilMillis);
    }

    /** Whether it only has steps from another process, all of them before an instant. */
    boolean endedBefore(long millis) {
        return levels == null && coarse.endMillis() <= millis;
    }

    /** The values for a replay, which take their memory from now on. */
    ReplayTrack replay() {
        if (replay == null) {
            replay = new ReplayTrack(starts);
        }
        return replay;
    }

    boolean hasReplay() {
        return replay != null;
    }

    void started(long atMillis, List<Duration> coldStarts) {
        coldStarts.forEach(time -> starts.add(atMillis / 1_000, time.toMillis()));
    }

    boolean hasChanged() {
        return !coarse.isEmpty();
    }

    /** Start of the fine steps, which is also the start of a coarse one. */
    long fineFromMillis(long nowMillis) {
        long oldest = nowMillis - fine.spanMillis();
        return watchedMillis > oldest
                ? watchedMillis / COARSE_MILLIS * COARSE_MILLIS
                : (oldest + COARSE_MILLIS - 1) / COARSE_MILLIS * COARSE_MILLIS;
    }

    /**
     * The history in a number of steps from an instant on, each of two seconds or longer.
     *
     * @param nowMillis until when the levels hold
     */
    DeploymentHistory steps(int stepMillis, long startMillis, int steps, long nowMillis) {
        StepSums sums = new StepSums(deployment, stepMillis, startMillis, steps);
        long endMillis = startMillis + (long) stepMillis * steps;
        long fineFrom = fineFromMillis(nowMillis);
        coarse.addTo(sums, startMillis, Math.min(fineFrom, endMillis));
        fine.addTo(sums, Math.max(fineFrom, startMillis), endMillis);
        if (levels != null) {
            sums.hold(Math.max(heldMillis, startMillis), Math.min(nowMillis, endMillis), levels);
        }
        return sums.history();
    }

    private void writeUntil(long untilMillis) {
        if (levels != null && untilMillis > heldMillis) {
            fine.hold(Math.max(heldMillis, untilMillis - fine.spanMillis()), untilMillis, levels);
            coarse.hold(Math.max(heldMillis, untilMillis - coarse.spanMillis()), untilMillis, levels);
            heldMillis = untilMillis;
        }
    }
}

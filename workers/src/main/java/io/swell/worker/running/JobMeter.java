package io.swell.worker.running;

import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.WaitingJobs.Begun;
import io.swell.shared.pauses.PauseWatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Counts the jobs of one deployment in this process. Its replicas and the backlog's reader take turns as the meter's one writer. */
public final class JobMeter {

    /** A larger backlog counts as this many jobs: the meter's integral holds 100 days of them. */
    private static final int MOST_WAITING = 1_000_000;

    private final LoadMeter meter;
    private final Runnable reportSoon;
    private final LongConsumer served;
    private final PausedJobs paused = new PausedJobs(PauseWatch::pauses);
    private Begun seenToBegin = Begun.NONE;

    /** @param served receives the nanoseconds that each job took, for replays */
    public JobMeter(LoadMeter meter, Runnable reportSoon, LongConsumer served) {
        this.served = served;
        this.meter = meter;
        this.reportSoon = reportSoon;
    }

    synchronized void begun() {
        long nowNanos = System.nanoTime();
        meter.pulled(nowNanos);
        paused.begun(nowNanos);
    }

    synchronized void ended(long begunNanos, boolean succeeded) {
        long nowNanos = System.nanoTime();
        served.accept(nowNanos - begunNanos);
        if (succeeded) {
            meter.completed(nowNanos);
        } else {
            meter.failed(nowNanos);
        }
    }

    /** The goal while this process reads the backlog; otherwise 0. */
    public synchronized void lateAfter(long millis) {
        paused.lateAfter(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    public synchronized void backlog(long waiting, long arrived, Begun shown) {
        Begun begun = new Begun(shown.jobs(), paused.lateAtReading(shown.late()));
        seenToBegin = seenToBegin.plus(begun);
        meter.backlog(System.nanoTime(), (int) Math.min(waiting, MOST_WAITING), arrived, begun.late());
        if (waiting > 0) {
            reportSoon.run();
        }
    }

    /** The jobs of all replicas that began while this process read the backlog. */
    public synchronized Begun seenToBegin() {
        return seenToBegin;
    }
}

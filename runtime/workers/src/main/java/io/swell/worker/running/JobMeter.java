package io.swell.worker.running;

import io.swell.shared.load.LoadMeter;
import io.swell.shared.measure.WaitingJobs.Begun;
import io.swell.shared.pauses.PauseWatch;
import io.swell.shared.protocol.JobTally;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Counts the jobs of one deployment in this process. Its replicas and the backlog's reader take turns as the meter's one writer. */
public final class JobMeter {

    /** A larger backlog counts as this many jobs: the meter's integral holds 100 days of them. */
    private static final int MOST_WAITING = 1_000_000;

    private final LoadMeter meter;
    private final Runnable reportSoon;
    private final LongConsumer served;
    private final PausedJobs paused = new PausedJobs(PauseWatch::pauses);
    private final TimedJobs timed = new TimedJobs();
    private volatile long goalMillis;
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

    /** Judges a job that begins now. Code that fails to tell its time must not cost the job. */
    <J> void time(J job, Function<J, Optional<Instant>> dueSince) {
        long goal = goalMillis;
        if (goal == 0) {
            return;
        }
        OptionalLong waited;
        try {
            Optional<Instant> due = dueSince.apply(job);
            waited = due.isPresent()
                    ? OptionalLong.of(System.currentTimeMillis() - due.get().toEpochMilli())
                    : OptionalLong.empty();
        } catch (Throwable _) {
            waited = OptionalLong.empty();
        }
        synchronized (this) {
            timed.begun(waited, goal, System.nanoTime() / 1_000_000);
        }
    }

    /** What the timestamps of this process's jobs show. */
    public synchronized JobTally tally() {
        return timed.tally(System.nanoTime() / 1_000_000);
    }

    /** Sets the goal; 0 for none. */
    public synchronized void lateAfter(long millis, boolean readsBacklog) {
        goalMillis = millis;
        paused.lateAfter(readsBacklog ? TimeUnit.MILLISECONDS.toNanos(millis) : 0);
    }

    /** The late jobs that a reading's counts show, with those that a pause of this JVM has hidden from it. */
    public synchronized long withPaused(long late) {
        return paused.lateAtReading(late);
    }

    public synchronized void backlog(long waiting, long arrived, Begun begun) {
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

package io.swell.shared.load;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.FAILURES_IN_QUEUE;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.QUEUED;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static io.swell.shared.load.LoadCounters.RUNNING;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Counts one handle's requests, and integrates them over time. One writer (the handle) and one reader (the pusher of
 * its process) use it without waiting for each other.
 *
 * <p>The mean load between two reads is {@code (I2 - I1) / (t2 - t1)}: exact for any number of changes in between. Time is
 * rounded down to whole microseconds before it is multiplied, so that rounding errors do not accumulate.
 *
 * <p>A sequence lock makes reads consistent: {@code version} is odd while the writer writes, and the reader repeats a
 * read if the version was odd or changed. Callers pass the time, {@link System#nanoTime()}, once per message.
 */
public final class LoadMeter {

    private static final VarHandle VERSION;

    static {
        try {
            VERSION = MethodHandles.lookup().findVarHandle(LoadMeter.class, "version", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    @SuppressWarnings("unused") // through VERSION
    private int version;

    private long updatedMicros;
    private final long[] values = new long[LoadCounters.ALL];

    private long readQueuedMicros;
    private long readRunningMicros;
    private volatile int edge = Integer.MAX_VALUE;

    public LoadMeter(long nowNanos) {
        this.updatedMicros = micros(nowNanos);
    }

    /** A request arrived and was refused. */
    public void rejected(long nowNanos) {
        int next = begin(nowNanos);
        values[ARRIVALS]++;
        values[REJECTIONS]++;
        end(next);
    }

    /** A request arrived and waits. */
    public void queued(long nowNanos) {
        queued(nowNanos, 1);
    }

    public void queued(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[ARRIVALS] += requests;
        values[QUEUED] += requests;
        end(next);
    }

    /**
     * A waiting request was assigned to a replica.
     *
     * @param late whether it had waited longer than the deployment promises
     */
    public void assigned(long nowNanos, boolean late) {
        assigned(nowNanos, late, 1);
    }

    public void assigned(long nowNanos, boolean late, int requests) {
        int next = begin(nowNanos);
        values[QUEUED] -= requests;
        values[RUNNING] += requests;
        if (late) {
            values[LATE_WAITS] += requests;
        }
        end(next);
    }

    /** A running request has turned out to be late, since it also waited at its replica. */
    public void late(long nowNanos) {
        late(nowNanos, 1);
    }

    public void late(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[LATE_WAITS] += requests;
        end(next);
    }

    /** An assigned request was refused by its replica and waits again. */
    public void returned(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[RUNNING] -= requests;
        values[QUEUED] += requests;
        end(next);
    }

    /** A further attempt of a request waits. It is load, but no arrival. */
    public void repeated(long nowNanos) {
        repeated(nowNanos, 1);
    }

    public void repeated(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[QUEUED] += requests;
        end(next);
    }

    /** An attempt has ended, and another one decides the outcome of its request. */
    public void superseded(long nowNanos, boolean wasRunning) {
        superseded(nowNanos, wasRunning, 1);
    }

    public void superseded(long nowNanos, boolean wasRunning, int requests) {
        int next = begin(nowNanos);
        if (wasRunning) {
            values[RUNNING] -= requests;
        } else {
            values[QUEUED] -= requests;
        }
        end(next);
    }

    /** A waiting request was refused to make room for a more important one. */
    public void displaced(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[QUEUED] -= requests;
        values[REJECTIONS] += requests;
        end(next);
    }

    /** User code answered a running request. */
    public void completed(long nowNanos) {
        completed(nowNanos, 1);
    }

    public void completed(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[RUNNING] -= requests;
        values[COMPLETIONS] += requests;
        end(next);
    }

    /** A worker took a job from its queue. {@link #backlog} counts its arrival. */
    public void pulled(long nowNanos) {
        int next = begin(nowNanos);
        values[RUNNING]++;
        end(next);
    }

    /** Sets the number of jobs that wait in a queue, and adds those that arrived and those that began late since the last call. */
    public void backlog(long nowNanos, int waiting, long arrived, long late) {
        int next = begin(nowNanos);
        values[LATE_WAITS] += late;
        values[QUEUED] = waiting;
        values[ARRIVALS] += arrived;
        end(next);
    }

    /** For a server, whose requests begin and end their waits unseen: sets the present numbers, and adds arrivals. */
    public void holds(long nowNanos, int waiting, int running, long arrived) {
        int next = begin(nowNanos);
        values[QUEUED] = waiting;
        values[RUNNING] = running;
        values[ARRIVALS] += arrived;
        end(next);
    }

    /** A server's request has ended. {@link #holds} sets the present numbers. */
    public void served(long nowNanos, boolean failed, boolean late) {
        int next = begin(nowNanos);
        values[failed ? FAILURES : COMPLETIONS]++;
        if (late) {
            values[LATE_WAITS]++;
        }
        end(next);
    }

    /** A running request ended without an answer of user code. */
    public void failed(long nowNanos) {
        failed(nowNanos, 1);
    }

    public void failed(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[RUNNING] -= requests;
        values[FAILURES] += requests;
        end(next);
    }

    /** A waiting request ended before a replica had it. */
    public void failedInQueue(long nowNanos) {
        failedInQueue(nowNanos, 1);
    }

    public void failedInQueue(long nowNanos, int requests) {
        int next = begin(nowNanos);
        values[QUEUED] -= requests;
        values[FAILURES] += requests;
        values[FAILURES_IN_QUEUE] += requests;
        end(next);
    }

    /**
     * All counts so far, with the integrals up to {@code nowNanos}.
     *
     * <p>Writer and reader read the clock separately, so one may be some microseconds ahead. An integral still never
     * falls from one read to the next: it stays until the writer has caught up.
     */
    public LoadSnapshot read(long nowNanos) {
        LoadSum sum = new LoadSum();
        addTo(sum, nowNanos);
        return sum.snapshot();
    }

    /** Adds the result of {@link #read} to a sum, without creating objects. */
    public void addTo(LoadSum sum, long nowNanos) {
        long now = micros(nowNanos);
        while (!tryAddTo(sum, now)) {
            Thread.onSpinWait();
        }
    }

    /** Changes with each write. If it is read before the counts, a later write is never missed. For the reader. */
    public int version() {
        return (int) VERSION.getAcquire(this);
    }

    /** Requests waiting or running, for the reader. */
    public int ongoing() {
        while (true) {
            int before = (int) VERSION.getAcquire(this);
            int seen = (int) (values[QUEUED] + values[RUNNING]);
            VarHandle.loadLoadFence();
            if ((before & 1) == 0 && (int) VERSION.getOpaque(this) == before) {
                return seen;
            }
            Thread.onSpinWait();
        }
    }

    /** False if the writer wrote meanwhile: then nothing was added. */
    private boolean tryAddTo(LoadSum sum, long now) {
        int before = (int) VERSION.getAcquire(this);
        long[] seen = sum.reading;
        for (int counter = 0; counter < LoadCounters.ALL; counter++) {
            seen[counter] = values[counter];
        }
        long ahead = Math.max(0, now - updatedMicros);
        VarHandle.loadLoadFence();
        if ((before & 1) != 0 || (int) VERSION.getOpaque(this) != before) {
            return false;
        }
        readQueuedMicros = Math.max(readQueuedMicros, seen[QUEUED_MICROS] + seen[QUEUED] * ahead);
        readRunningMicros = Math.max(readRunningMicros, seen[RUNNING_MICROS] + seen[RUNNING] * ahead);
        seen[QUEUED_MICROS] = readQueuedMicros;
        seen[RUNNING_MICROS] = readRunningMicros;
        sum.addReading();
        return true;
    }

    /** Sets the number of ongoing requests above which a report is urgent. For the reader. */
    public void setEdge(int ongoing) {
        edge = ongoing;
    }

    /** Whether the number of ongoing requests makes a report urgent. For the writer. */
    public boolean isPastEdge() {
        return values[QUEUED] + values[RUNNING] > edge;
    }

    private int begin(long nowNanos) {
        int next = (int) VERSION.getOpaque(this) + 1;
        VERSION.setOpaque(this, next);
        VarHandle.storeStoreFence();
        long now = micros(nowNanos);
        long elapsed = now - updatedMicros;
        if (elapsed > 0) {
            values[QUEUED_MICROS] += values[QUEUED] * elapsed;
            values[RUNNING_MICROS] += values[RUNNING] * elapsed;
            updatedMicros = now;
        }
        return next + 1;
    }

    private void end(int next) {
        VERSION.setRelease(this, next);
    }

    private static long micros(long nanos) {
        return Math.floorDiv(nanos, 1_000L);
    }
}

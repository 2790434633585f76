package io.swell.worker.running;

import static io.swell.worker.running.UserCalls.LOG;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.swell.replica.serving.Work;
import io.swell.shared.input.TraceLimit;
import io.swell.shared.text.Failures;
import io.swell.shared.text.LogText;
import io.swell.shared.text.LoggedFailure;
import io.swell.shared.threads.DefaultThreads;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Tracing;
import io.swell.worker.QueueWorker;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The running jobs of one replica: counts them, traces them, and abandons each at its timeout. Thread-safe. */
final class JobSlots<J> {

    /** For a job without a timeout. This is the longest time that Swell's timers accept. */
    private static final Duration UNLIMITED = Duration.ofDays(100);

    private final Function<J, Optional<Duration>> timeouts;
    private final Function<J, String> names;
    private final Consumer<J> timesWait;
    private final Tracing tracing;
    private final Work.Site site;
    private final JobMeter meter;
    /** Oldest first. */
    private final Set<RunningJob<J>> running = new LinkedHashSet<>();

    private final TraceLimit failuresLogged = new TraceLimit();
    private final TraceLimit lossesLogged = new TraceLimit();
    private volatile boolean isOpen = true;

    /** One timer serves all jobs, since a timer for each would cost more than a short job. */
    private @Nullable Runnable cancelTimer;

    private long timerNanos;

    JobSlots(QueueWorker<J> worker, Work.Site site, JobMeter meter) {
        this(
                worker::timeout,
                worker::nameOf,
                job -> meter.time(job, worker::dueSince),
                Tracing.ofProcess(),
                site,
                meter);
    }

    /** For jobs on a library's threads. They get no span, which would cut the trace that the library continues from the message. */
    static JobSlots<Thread> ofLibrary(Work.Site site, JobMeter meter) {
        return new JobSlots<>(thread -> Optional.empty(), Thread::getName, thread -> {}, Tracing.none(), site, meter);
    }

    private JobSlots(
            Function<J, Optional<Duration>> timeouts,
            Function<J, String> names,
            Consumer<J> timesWait,
            Tracing tracing,
            Work.Site site,
            JobMeter meter) {
        this.timeouts = timeouts;
        this.names = names;
        this.timesWait = timesWait;
        this.tracing = tracing;
        this.site = site;
        this.meter = meter;
    }

    synchronized int free() {
        return slots() - running.size();
    }

    /** Fewer while the host protects its processors, but never none: the replica may own partitions. */
    private int slots() {
        return Math.min(site.slots(), Math.max(1, site.gauge().allowed()));
    }

    synchronized boolean isEmpty() {
        return running.isEmpty();
    }

    /** Whether a job may pass its slot on to another. */
    boolean isOpen() {
        return isOpen && site.gauge().ongoing() <= slots();
    }

    void close() {
        isOpen = false;
    }

    synchronized RunningJob<J> begin(J job) {
        Optional<Duration> timeout = timeoutOf(job);
        Tracing.Step step = tracing.job(site.replica(), CallContext.random(), () -> nameOf(job));
        RunningJob<J> begun = new RunningJob<>(job, site.replica(), step, timeout.orElse(UNLIMITED), site.gauge());
        running.add(begun);
        meter.begun();
        timesWait.accept(job);
        measure();
        if (timeout.isPresent()) {
            checkBy(begun.deadlineNanos());
        }
        return begun;
    }

    /** Ends a job and begins the next in its slot, which no poll counts as free meanwhile. Null if the job was released. */
    synchronized @Nullable RunningJob<J> passOn(RunningJob<J> done, J next) {
        return end(done, null) ? begin(next) : null;
    }

    /** Returns whether the job still had its slot. */
    synchronized boolean end(RunningJob<J> job, @Nullable Throwable failure) {
        if (!running.remove(job)) {
            return false;
        }
        job.answered();
        job.step().endsWith(completedFuture(failure), JobSlots::problem);
        meter.ended(job.begunNanos(), failure == null);
        site.gauge().ended(job.begunNanos());
        site.abandoned().ended(job);
        measure();
        if (failure != null && !job.isLost()) {
            failuresLogged
                    .next(System.nanoTime())
                    .ifPresent(leftOut -> LOG.warn(
                            "Job failed. replica={} job={} requestId={} failuresNotLogged={}",
                            site.replica(),
                            nameOf(job.job()),
                            job.requestId(),
                            leftOut,
                            LoggedFailure.of(Failures.unwrap(failure))));
        }
        return true;
    }

    private static @Nullable String problem(@Nullable Throwable failure) {
        return failure == null ? null : Failures.rootCause(failure);
    }

    /** Abandons all jobs, and returns those that must go back to the queue. */
    List<J> releaseAll() {
        List<RunningJob<J>> jobs;
        synchronized (this) {
            jobs = List.copyOf(running);
            running.clear();
            measure();
            if (cancelTimer != null) {
                cancelTimer.run();
            }
        }
        for (RunningJob<J> job : jobs) {
            job.release();
            job.step().endsWith(completedFuture("its replica ended"), why -> why);
            meter.ended(job.begunNanos(), false);
        }
        return jobs.stream().filter(job -> !job.isLost()).map(RunningJob::job).toList();
    }

    void leaseLost(J job) {
        snapshot().stream().filter(each -> each.job().equals(job)).forEach(this::lose);
    }

    void lose(RunningJob<?> job) {
        if (job.isAnswered() || job.isLost()) {
            return;
        }
        job.lose();
        synchronized (this) {
            running.stream().filter(job::equals).findFirst().ifPresent(lost -> {
                site.abandoned().begun(lost);
                lossesLogged
                        .next(System.nanoTime())
                        .ifPresent(leftOut -> LOG.warn(
                                "A job has lost its lease and is interrupted. If this recurs, look for long pauses of this node, or lengthen the lease. replica={} job={} lossesNotLogged={}",
                                site.replica(),
                                nameOf(lost.job()),
                                leftOut));
            });
        }
    }

    private synchronized List<RunningJob<J>> snapshot() {
        return List.copyOf(running);
    }

    private void checkBy(long atNanos) {
        if (cancelTimer != null && timerNanos - atNanos <= 0) {
            return;
        }
        if (cancelTimer != null) {
            cancelTimer.run();
        }
        timerNanos = atNanos;
        // Never zero: a scheduler may run such a task inside this call.
        Duration delay = Duration.ofNanos(Math.max(1, atNanos - System.nanoTime()));
        cancelTimer =
                site.system().scheduler().scheduleOnce(delay, this::onTimer, DefaultThreads.context(site.system()))
                        ::cancel;
    }

    private synchronized void onTimer() {
        cancelTimer = null;
        for (RunningJob<J> job : running) {
            if (job.isAnswered()) {
                continue;
            }
            if (job.isAbandoned()) {
                site.abandoned().begun(job);
                site.executor().execute(job::abandon); // runs callbacks of user code
            } else {
                checkBy(job.deadlineNanos());
            }
        }
    }

    private void measure() {
        site.gauge()
                .has(
                        running.size(),
                        running.isEmpty() ? 0 : running.iterator().next().begunNanos());
    }

    /** A worker's method that throws must not cost a job that has been taken. */
    private Optional<Duration> timeoutOf(J job) {
        try {
            return timeouts.apply(job).map(limit -> limit.compareTo(UNLIMITED) > 0 ? UNLIMITED : limit);
        } catch (Throwable e) {
            failuresLogged
                    .next(System.nanoTime())
                    .ifPresent(leftOut -> LOG.warn(
                            "Worker's timeout failed. replica={} cause={}", site.replica(), Failures.rootCause(e)));
            return Optional.empty();
        }
    }

    private String nameOf(J job) {
        try {
            return LogText.oneLine(names.apply(job));
        } catch (Throwable e) {
            return "(" + Failures.rootCause(e) + ")";
        }
    }
}

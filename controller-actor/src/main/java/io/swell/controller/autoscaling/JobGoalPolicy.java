package io.swell.controller.autoscaling;

import static io.swell.controller.autoscaling.BacklogPolicy.seconds;
import static io.swell.controller.autoscaling.BacklogPolicy.time;

import io.swell.controller.autoscaling.adaptive.Facts;
import io.swell.controller.autoscaling.adaptive.Hold;
import io.swell.controller.load.ComingSlots;
import io.swell.controller.load.JobDeadlines;
import io.swell.controller.load.WholeReplicas;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BacklogConfig;
import io.swell.shared.measure.WaitingJobs;
import io.swell.shared.protocol.JobAges;
import java.time.Duration;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Asks for the fewest replicas that let a worker's jobs begin within {@code slo.wait}. It takes the larger of two numbers of slots:
 *
 * <pre>
 * average    the work that arrived within the horizon, spread over the horizon
 * deadlines  the most that any waiting job needs; see {@link JobDeadlines}
 * </pre>
 *
 * The deadlines alone would let a steady load wait until the last moment. The average alone would never make up for lost time.
 *
 * <p>Jobs that cannot wait for a new replica need a reserve, as requests do. {@link AdaptivePolicy} decides for those. While a queue
 * may be dropping jobs, its arrivals are not known, and {@link LevelQueue} decides.
 *
 * <p>Jobs that are late already get no more replicas than new jobs would.
 */
final class JobGoalPolicy implements WatchingPolicy, PolicyOutlook {

    /** A second each to read the backlog, to report it, and for a new replica to poll. */
    private static final double REACTION_SECONDS = 3;

    /** Until a running replica has partitions: the others must notice it, finish their polls and join again. */
    private static final double REBALANCE_SECONDS = 10;

    /** New replicas connect, and a rebalance pauses the old ones too. */
    private static final long SETTLING_MICROS = 15_000_000;

    private static final double HOLD_SECONDS = 60;
    private static final double SHORTEST_JOB_SECONDS = 1e-6;
    private static final long INTERVAL_MICROS = 1_000_000;

    private final AdaptivePolicy reserve;
    private final JobRates rates;
    private final RecentArrivals recent = new RecentArrivals();
    private final RecentArrivals lately = new RecentArrivals();
    private final RecentArrivals latest = new RecentArrivals();
    private final LevelQueue level = new LevelQueue();
    private final ComingSlots coming = new ComingSlots();
    private final Hold hold = new Hold(HOLD_SECONDS);

    private QueueFacts queue = QueueFacts.OF_CALLS;
    private JobDeadlines deadlines;

    /** Null until the backlog has been read. */
    private @Nullable WaitingJobs line;

    private long seenArrivals;
    private int seenRunning;
    private long settledMicros;

    private double goal;
    private double waiting;
    private double oldest;
    private double neededSlots;
    private int needed;
    private String obstacle = "";
    private long dueMicros = Long.MAX_VALUE;

    JobGoalPolicy(AutoscalingPolicy configured, AutoscalingContext first) {
        this.reserve = configured instanceof AdaptivePolicy adaptive ? adaptive : new AdaptivePolicy();
        this.rates = new JobRates(first);
        this.deadlines = deadlines(first);
        hold.add(first.target(), first.nowMicros() / 1e6); // a new controller has timed no job yet
    }

    /** Whether it decides in place of the configured policy. A configuration does not say whether its deployment is a worker. */
    static boolean replaces(AutoscalingPolicy configured, AutoscalingConfig config, QueueFacts queue) {
        return configured instanceof BacklogPolicy
                ? config.sloWait().isPresent()
                        && config.backlog().drainWithin().isEmpty()
                        && queue.kind() != QueueFacts.Kind.SCALE_TARGET
                : configured instanceof AdaptivePolicy && queue.kind() == QueueFacts.Kind.WORKER;
    }

    void setQueue(QueueFacts facts) {
        queue = facts;
    }

    @Override
    public void watch(AutoscalingContext context) {
        reserve.watch(context);
        rates.rememberAtMost(deadlines.horizon() / 4);
        rates.watch(context, settledSlots(context));
        deadlines = deadlines(context);
        if (!queue.isRead()) {
            dueMicros = context.nowMicros() + INTERVAL_MICROS;
            return;
        }
        double now = context.nowMicros() / 1e6;
        neededSlots = neededSlots(context, now);
        needed = WholeReplicas.up(neededSlots / context.slots());
        watchLevel(context, now);
        hold.add(level.replicas().isPresent() ? 1 : Math.max(needed, level.enough()), now);
        obstacle = obstacle(context);
        boolean isIdle = context.liveOngoing() == 0
                && context.ongoing() == 0
                && hold.highest() == 0
                && level.doubt().isEmpty();
        dueMicros = isIdle ? Long.MAX_VALUE : context.nowMicros() + INTERVAL_MICROS;
    }

    /** A reserve lets no queue stand, so it needs no trial. */
    private void watchLevel(AutoscalingContext context, double now) {
        double ready =
                queue.ages().filter(JobAges::mayDrop).isPresent() && !rates.areFailing() ? waiting - queue.held() : 0;
        level.watch(
                new LevelQueue.Sample(
                        now, ready, waiting, context.counts().ends(), context.running(), deadlines.serviceTime()),
                Math.max(needed, context.target()),
                deadlines.allowStart() ? context.config().maxReplicas() : 0);
    }

    /** The slots whose pauses count as time of their jobs. None just after a change, whose pause would ask for the next change, or while none can get a job. */
    private double settledSlots(AutoscalingContext context) {
        if (context.running() != seenRunning) {
            seenRunning = context.running();
            settledMicros = context.nowMicros() + SETTLING_MICROS;
        }
        return context.nowMicros() < settledMicros || queue.held() >= context.liveQueued()
                ? 0
                : Math.min((double) seenRunning * context.slots(), queue.parallelism());
    }

    /** If there is time for a second start, the first replica measures a job before others are added for a guess. */
    private JobDeadlines deadlines(AutoscalingContext context) {
        Facts facts = context.facts();
        goal = seconds(context.config().sloWait().orElseThrow());
        double start = REACTION_SECONDS
                + facts.replicaStartSeconds()
                + facts.nodeStartSeconds()
                + (queue.partitions() > 0 ? REBALANCE_SECONDS : 0);
        Duration written = context.config().backlog().serviceTime();
        double assumed =
                written.equals(BacklogConfig.DEFAULT.serviceTime()) && goal >= 4 * start ? 0 : seconds(written);
        double kept = Math.min(goal, Math.max(2 * start, level.longestWait()));
        return new JobDeadlines(kept, start, Math.max(SHORTEST_JOB_SECONDS, rates.serviceTime(assumed)));
    }

    private double neededSlots(AutoscalingContext context, double now) {
        double targetSlots = (double) context.target() * context.slots();
        double allRunning = context.liveOngoing() - context.liveQueued();
        // Jobs of draining replicas need no slot. A partition's lag includes its running job.
        double running = Math.min(allRunning, targetSlots);
        waiting = Math.max(0, context.liveQueued() - (queue.partitions() > 0 ? allRunning : 0));
        long arrived = line == null ? 0 : context.counts().arrivals() - seenArrivals;
        seenArrivals = context.counts().arrivals();
        WaitingJobs jobs = follow(arrived, now);
        oldest = queue.ages()
                .map(ages -> Math.max((double) ages.oldestSeconds(), ages.mayBeOlder() ? jobs.oldestAge() : 0))
                .orElse(jobs.oldestAge());

        double service = deadlines.serviceTime();
        long fresh = rates.areFailing() ? 0 : arrived;
        double average = service * recent.add(fresh, now, deadlines.horizon() + service);
        JobDeadlines.Slots present =
                coming.of(context.running(), context.target(), context.slots(), deadlines.start(), now);
        double slots = Math.max(
                queue.slotsForEvenLoad(average), queue.slotsForBacklog(forDeadlines(jobs, running, present, now)));
        slots = Math.max(slots, forOvertaken(fresh, now));
        if (waiting == 0) {
            slots = Math.max(slots, Math.min(running, rates.busySlots()));
        } else if (oldest >= deadlines.horizon()) {
            slots = Math.max(slots, Math.min(targetSlots, neededSlots)); // or the last jobs would get ever fewer
        }
        return Math.min(Math.max(1, slots), waiting + running);
    }

    /** A job that others overtake may begin only when the queue is empty. One burst is in only one of two periods, and so is no rate. */
    private double forOvertaken(long arrived, double now) {
        double period = deadlines.horizon() / 6;
        double second = latest.add(arrived, now, period);
        double first = 2 * lately.add(arrived, now, 2 * period) - second;
        long age = queue.ages().map(JobAges::overtakenSeconds).orElse(0L);
        return age == 0 ? 0 : deadlines.slotsToEmpty(waiting, Math.min(first, second), (double) age);
    }

    private WaitingJobs follow(long arrived, double now) {
        if (line == null) {
            OptionalDouble age =
                    queue.ages().stream().mapToDouble(JobAges::oldestSeconds).findAny();
            line = new WaitingJobs(now, (long) waiting, age);
        } else if (dueMicros == Long.MAX_VALUE) { // the last reading may be hours old, but these jobs are new
            line = new WaitingJobs(now, (long) waiting, OptionalDouble.empty());
        } else {
            line.read(now, (long) waiting, arrived, deadlines.goal());
        }
        return line;
    }

    /** Counts mislead where jobs overtake each other, so their ages are scaled to that of the oldest job. */
    private double forDeadlines(WaitingJobs jobs, double running, JobDeadlines.Slots present, double now) {
        double scale = (oldest + 1) / (jobs.oldestAge() + 1);
        double ahead = running;
        double most = 0;
        for (WaitingJobs.Cohort cohort : jobs.cohorts()) {
            ahead += cohort.jobs();
            most = Math.max(most, deadlines.slotsFor(ahead, scale * (now - cohort.to()), present));
        }
        return most;
    }

    /** Why jobs are late, or will be with the most replicas; empty if neither is so, or if more replicas will cure it. */
    private String obstacle(AutoscalingContext context) {
        boolean isLate = oldest > goal;
        int most = context.config().maxReplicas();
        double mostSlots = Math.min((double) most * context.slots(), queue.parallelism());
        boolean isTooMuch = rates.hasMeasured() && (waiting - mostSlots) * deadlines.serviceTime() / mostSlots > goal;
        if (!isLate && !isTooMuch) {
            return "";
        } else if (queue.held() > waiting / 2) {
            return "consumers have prefetched " + queue.held() + " jobs, which new replicas cannot get";
        } else if (context.facts().account().bottleneck().isTested()) {
            return "more replicas have not raised the throughput";
        } else if (!isTooMuch && deadlines.allowStart() && context.running() < context.target()) {
            return "only " + context.running() + " of " + context.target() + " replicas run";
        } else if (neededSlots >= queue.parallelism() && queue.parallelism() == mostSlots) {
            return "a partition runs one job at a time, and the longest has " + Math.round(waiting / mostSlots);
        } else if (needed > most) {
            return "the waiting jobs need " + needed + " replicas, and max-replicas is " + most;
        }
        return deadlines.allowStart()
                ? ""
                : "a new replica takes " + time(deadlines.start()) + " to begin a job; raise min-replicas";
    }

    /** Without jobs the last replica is removed after the delay for the step to zero. */
    @Override
    public double desiredReplicas(AutoscalingContext context) {
        if (!deadlines.allowStart()) {
            return reserve.desiredReplicas(context);
        }
        if (level.replicas().isPresent()) {
            return level.replicas().getAsInt();
        }
        boolean toZero = hold.highest() <= 1 && context.liveOngoing() == 0 && context.ongoing() == 0;
        return toZero ? 0 : Math.max(1, hold.highest() + context.assumedChange() / context.slots());
    }

    @Override
    public boolean sizesColdStart() {
        return true;
    }

    @Override
    public long dueMicros() {
        return deadlines.allowStart() ? dueMicros : Math.min(dueMicros, reserve.dueMicros());
    }

    @Override
    public int lastingReplicas() {
        return deadlines.allowStart() ? Integer.MAX_VALUE : reserve.lastingReplicas();
    }

    @Override
    public boolean hasBatch() {
        return !deadlines.allowStart() && reserve.hasBatch();
    }

    @Override
    public int beyondMaximum() {
        return deadlines.allowStart() ? 0 : reserve.beyondMaximum();
    }

    @Override
    public double burstRate() {
        return deadlines.allowStart() ? 0 : reserve.burstRate();
    }

    @Override
    public String breach() {
        if (!obstacle.isEmpty()) {
            return "slo.wait cannot be met: " + obstacle;
        }
        return deadlines.allowStart() ? "" : reserve.breach();
    }

    /** Jobs that are known to be late say more than a doubt. */
    @Override
    public String unmeasured() {
        return oldest > goal ? "" : level.doubt();
    }

    @Override
    public String followed() {
        String sum = deadlines.allowStart() ? sum() : reserve.sum();
        boolean countsLate = queue.unmeasured().isEmpty() && unmeasured().isEmpty();
        return sum + "; a new replica begins a job after " + time(deadlines.start()) + "; "
                + (countsLate ? reserve.lateShare() : "waits are not measured");
    }

    private String sum() {
        if (level.replicas().isPresent()) {
            return level.doubt();
        }
        long slots = (long) Math.ceil(neededSlots);
        return Math.round(waiting) + " waiting"
                + (waiting > 0 && oldest >= 1 ? " for up to " + time(oldest) : "")
                + (rates.hasMeasured() ? ", " + time(deadlines.serviceTime()) + " each" : ", no job timed yet")
                + ", so slo.wait needs " + slots + (slots == 1 ? " slot" : " slots")
                + (hold.highest() > needed ? ", but needed more in the last minute" : "");
    }
}

package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observations;
import io.swell.controller.autoscaling.load.RequestCounts;
import io.swell.controller.status.DecisionText;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentText;
import io.swell.shared.protocol.JobAges;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Simulates a worker with {@code slo.wait} and replicas of four slots. Each job's own clock judges. */
class JobGoalTest {

    private static final int SLOTS = 4;
    private static final long SEED = 1;

    private static final class Worker implements RequestCounts {
        final AutoscalingConfig config;
        final int goal;
        final int start;
        final Random random = new Random(SEED);
        final ArrayDeque<Double> waiting = new ArrayDeque<>();
        final PriorityQueue<Double> endTimes = new PriorityQueue<>();
        final ArrayDeque<Integer> readyTimes = new ArrayDeque<>();
        DeploymentScaler scaler;
        double service;
        int partitions;
        double parallelism;
        int mostRunning = Integer.MAX_VALUE;
        boolean measuresAges = true;
        boolean mayDrop;
        int maxLength = Integer.MAX_VALUE;
        double timeToLive = Double.POSITIVE_INFINITY;
        int database = Integer.MAX_VALUE;
        boolean newestFirst;
        int emptyAt;
        long dropped;
        long failures;
        WorkerTraits.Kind kind = WorkerTraits.Kind.WORKER;
        int now;
        int peak;
        long replicaSeconds;
        long arrivals;
        long ends;
        long late;
        long integralMicros;

        Worker(int goal, double service, int start) {
            this(goal, service, start, "\"max-replicas\": 1000");
        }

        Worker(int goal, double service, int start, String more) {
            this.config =
                    DeploymentText.read(Timeline.ID, """
                            {"autoscaling": {"min-replicas": 0, "slo": {"wait": "%ss"}, %s}}""".formatted(goal, more)).autoscaling();
            this.goal = goal;
            this.service = service;
            this.start = start;
            this.scaler = newController();
            run(1, 0);
        }

        DeploymentScaler newController() {
            DeploymentScaler next =
                    Timeline.scaler(config, SLOTS, AutoscalingPolicy.named(config.policy()), 1_000_000, 10);
            next.observeStart(Duration.ofSeconds(start));
            next.adopt(readyTimes.size());
            return next;
        }

        Worker burst(int jobs) {
            for (int job = 0; job < jobs; job++) {
                arrive(now);
            }
            return this;
        }

        private void arrive(double time) {
            waiting.add(time);
            arrivals++;
        }

        Worker run(int seconds, double rate) {
            for (int end = now + seconds; now < end; ) {
                for (double at = random.nextExponential() / rate; at < 1; at += random.nextExponential() / rate) {
                    arrive(now + at);
                }
                int running = (int) readyTimes.stream().filter(at -> at <= now).count();
                for (int step = 1; step <= 50; step++) {
                    work(now + step / 50.0, Math.min(mostRunning, SLOTS * running));
                }
                now++;
                decide(running);
            }
            return this;
        }

        private void work(double time, double slots) {
            long arrived = mayDrop ? waiting.stream().filter(at -> at <= time).count() : 0;
            for (; arrived > maxLength || (arrived > 0 && time - waiting.element() > timeToLive); arrived--) {
                waiting.remove();
                dropped++;
                arrivals--; // no count shows it
            }
            for (; !endTimes.isEmpty() && endTimes.element() <= time; ends++) {
                endTimes.remove();
            }
            while (!waiting.isEmpty() && waiting.element() <= time && endTimes.size() < slots) {
                late += time - (newestFirst ? waiting.removeLast() : waiting.remove()) > goal ? 1 : 0;
                endTimes.add(time + service * (0.5 + random.nextDouble()) * Math.max(1, slots / database));
            }
        }

        private void decide(int running) {
            int queued = waiting.size() + (partitions > 0 ? endTimes.size() : 0);
            int ongoing = queued + endTimes.size();
            integralMicros += ongoing * 1_000_000L;
            emptyAt = waiting.isEmpty() ? now : emptyAt;
            JobAges ages = new JobAges(
                    waiting.isEmpty() ? 0 : (long) (now - waiting.element()),
                    false,
                    parallelism,
                    0,
                    newestFirst ? now - emptyAt : 0,
                    mayDrop,
                    Optional.empty());
            scaler.limit(new QueueLimits(
                    "",
                    Integer.MAX_VALUE,
                    partitions > 0 ? 90_000_000 : 0,
                    List.of(),
                    "",
                    OptionalLong.of(0),
                    measuresAges ? Optional.of(ages) : Optional.empty(),
                    new WorkerTraits(kind, "", false, partitions)));
            scaler.decide(Observations.counted(
                    now * 1_000_000L, queued, ongoing, integralMicros, running, Coverage.complete(1), this));
            while (readyTimes.size() < scaler.target()) {
                readyTimes.add(now + start);
            }
            while (readyTimes.size() > scaler.target()) {
                readyTimes.removeLast();
            }
            peak = Math.max(peak, scaler.target());
            replicaSeconds += scaler.target();
        }

        void meetsItsGoal() {
            run(goal, 0);
            assertThat(late + waiting.size()).as("late jobs with seed " + SEED).isLessThanOrEqualTo(arrivals / 100);
        }

        String reason() {
            return DecisionText.of(scaler.explain());
        }

        @Override
        public long arrivals() {
            return arrivals;
        }

        @Override
        public long ends() {
            return ends + failures;
        }

        @Override
        public long answers() {
            return ends;
        }

        @Override
        public long lateWaits() {
            return late;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "30, 1, 1, 1000",
        "600, 1, 1, 20000",
        "600, 0.1, 60, 100000",
        "600, 10, 60, 3000",
        "600, 300, 60, 200",
        "600, 3600, 60, 100",
        "3600, 30, 120, 5000"
    })
    void beginsABurstInTimeWithUnderTwiceTheCapacityOfHindsight(int goal, double service, int start, int jobs) {
        Worker worker = new Worker(goal, service, start).burst(jobs);
        double least = jobs / (1 + Math.floor((goal - start) / service)) / SLOTS;

        worker.meetsItsGoal();
        assertThat((double) worker.peak).isLessThan(2 * least);
        assertThat(worker.run(800 + 2 * (int) service, 0).scaler.target()).isZero();
        assertThat(worker.scaler.dueMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"20, 1, 1", "180, 1, 60", "600, 2, 60", "600, 120, 60"})
    void keepsItsSlotsBusyUnderALoadThatSteps(int goal, double service, int start) {
        Worker worker = new Worker(goal, service, start);

        worker.run(2_000, 20 / service)
                .run(2_000, 80 / service)
                .run(2_000, 20 / service)
                .meetsItsGoal();
        assertThat(worker.arrivals * service / SLOTS / worker.replicaSeconds).isGreaterThan(0.75);
    }

    @Test
    void keepsAReserveIfJobsCannotWaitForAReplica() {
        Worker worker = new Worker(2, 1, 60).run(600, 30);
        worker.late = 0;

        assertThat(worker.run(1_000, 30).reason()).contains("reserve");
        worker.meetsItsGoal();
    }

    @Test
    void aWrittenServiceTimeSavesTheWaitForTheFirstLongJob() {
        Worker guessing = new Worker(600, 300, 60).burst(200).run(600, 0);
        Worker told = new Worker(600, 300, 60, "\"backlog\": {\"service-time\": \"5m\"}").burst(200);

        told.meetsItsGoal();
        assertThat(told.peak).isLessThan(guessing.peak);
    }

    @Test
    void makesUpForJobsThatBecomeSlower() {
        Worker worker = new Worker(600, 1, 30).burst(10_000).run(200, 0);
        worker.service = 3;

        worker.meetsItsGoal();
    }

    @Test
    void aNewControllerKeepsTheDeadlines() {
        Worker worker = new Worker(600, 2, 60).burst(10_000).run(250, 0);
        int before = worker.peak;
        worker.scaler = worker.newController();

        worker.run(1, 0);
        assertThat(worker.scaler.target()).isGreaterThanOrEqualTo(before - 1);
        worker.meetsItsGoal();
        assertThat(worker.peak).isLessThanOrEqualTo(before + 1);
    }

    @Test
    void namesTheMaximumBeforeAnyJobIsLate() {
        Worker worker =
                new Worker(600, 1, 1, "\"max-replicas\": 2").burst(10_000).run(60, 0);

        assertThat(worker.late).isZero();
        assertThat(worker.scaler.outlook().breach())
                .isEqualTo("slo.wait cannot be met: the waiting jobs need 6 replicas, and max-replicas is 2");
        assertThat(worker.run(1_500, 0).scaler.outlook().breach()).isEmpty();
    }

    @Test
    void jobsThatAreLateAlreadyGetNoMoreThanNewOnes() {
        Worker fresh = new Worker(600, 1, 60).burst(20_000).run(700, 0);
        Worker overdue = new Worker(600, 1, 60).burst(20_000);
        overdue.now += 3_600;

        assertThat(overdue.run(10, 0).scaler.outlook().breach()).endsWith("only 0 of 1 replicas run");
        assertThat(overdue.run(700, 0).waiting).isEmpty();
        assertThat(overdue.peak).isLessThanOrEqualTo(fresh.peak);
    }

    @Test
    void namesAHotPartitionAndAddsNoSlotsBeyondThePartitions() {
        Worker worker = new Worker(60, 1, 1);
        worker.partitions = 8;
        worker.parallelism = 1;
        worker.mostRunning = 1;

        assertThat(worker.burst(5_000).run(120, 0).scaler.outlook().breach())
                .contains("a partition runs one job at a time");
        assertThat(worker.peak).isLessThanOrEqualTo(2);
    }

    @Test
    void aFewJobsInOnePartitionAreNoReasonForASlotForEach() {
        Worker worker = new Worker(600, 1, 1);
        worker.partitions = 48;
        worker.parallelism = 48;
        worker.run(3_000, 6).parallelism = 1;

        assertThat(worker.run(600, 6).scaler.target()).isEqualTo(2);
    }

    @Test
    void replicasThatStillConnectDoNotMakeJobsLookSlow() {
        Worker worker = new Worker(600, 1, 1).burst(20_000);
        worker.mostRunning = SLOTS;
        worker.run(12, 0).mostRunning = Integer.MAX_VALUE;

        worker.meetsItsGoal();
        assertThat(worker.peak).as("10.5 are planned").isLessThanOrEqualTo(13);
    }

    @Test
    void leavesTimeForTheRebalanceAfterEachChange() {
        Worker worker = new Worker(40, 0.5, 1).burst(600);
        worker.partitions = 24;
        worker.parallelism = 24;
        for (int resumesAt = 0; worker.now < 100; ) {
            int before = worker.scaler.target();
            worker.mostRunning = worker.now < resumesAt ? 0 : 24;
            resumesAt = worker.run(1, 0).scaler.target() == before ? resumesAt : worker.now + 10;
        }

        worker.meetsItsGoal();
    }

    @Test
    void aQueuesPauseBetweenChangesYieldsToTheGoal() {
        Worker worker = new Worker(60, 1, 1);
        worker.partitions = 48;
        worker.parallelism = 48;

        worker.burst(800).meetsItsGoal();
    }

    @Test
    void aWrittenDrainTimeTakesPrecedence() {
        Worker worker = new Worker(3_600, 1, 1, "\"backlog\": {\"drain-within\": \"1m\"}");

        assertThat(worker.burst(2_000).run(120, 0).waiting).isEmpty();
    }

    @Test
    void thePolicyBacklogFollowsTheGoalIfItHasNoDrainTime() {
        Worker worker = new Worker(3_600, 1, 1, "\"policy\": \"backlog\"").burst(2_000);

        worker.meetsItsGoal();
        assertThat(worker.peak).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"150, 1000, 0.4, 40", "100000, 10, 0.4, 40", "50, 1000, 4, 8", "300, 1000, 0.2, 300"})
    void triesMoreReplicasForAQueueThatDropsJobs(int maxLength, int timeToLive, double service, int rate) {
        Worker worker = new Worker(120, service, 1);
        worker.mayDrop = true;
        worker.maxLength = maxLength;
        worker.timeToLive = timeToLive;

        long atFirst = worker.run(70, rate).dropped;
        assertThat(worker.scaler.unmeasured().orElseThrow()).contains("drop");
        assertThat(worker.reason()).doesNotContain("%");

        assertThat(worker.run(600, rate).dropped - atFirst).isLessThan(600L * rate / 100);
        assertThat((double) worker.peak).isLessThanOrEqualTo(2.5 * rate * service / SLOTS);
        assertThat(worker.run(800, 0).scaler.unmeasured()).isEmpty();
        assertThat(worker.scaler.target()).isZero();
    }

    @Test
    void aLevelQueueBehindAFullDatabaseGetsFewReplicas() {
        Worker worker = new Worker(40, 0.4, 1, "\"max-replicas\": 20");
        worker.mayDrop = true;
        worker.maxLength = 150;
        worker.database = 2 * SLOTS;

        assertThat(worker.run(3_600, 40).peak).isLessThanOrEqualTo(8);
        assertThat(worker.scaler.unmeasured().orElseThrow()).contains("may drop jobs");

        worker.database = Integer.MAX_VALUE;
        long before = worker.run(120, 40).dropped;
        assertThat(worker.run(100, 40).dropped - before).isLessThan(40);
    }

    @Test
    void aFullQueueAtMaxReplicasIsNotCalledPunctual() {
        Worker worker = new Worker(40, 0.4, 1, "\"max-replicas\": 1");
        worker.mayDrop = true;
        worker.maxLength = 150;

        assertThat(worker.run(60, 40).scaler.unmeasured().orElseThrow()).contains("may drop jobs");
    }

    @ParameterizedTest
    @CsvSource({"40, 0.4, 1, 40", "30, 1, 1, 7.5", "600, 2, 60, 10", "120, 10, 10, 2"})
    void trialsCostASteadyLoadLittle(int goal, double service, int start, double rate) {
        Worker control = new Worker(goal, service, start).run(7_200, rate);
        Worker worker = new Worker(goal, service, start);
        worker.mayDrop = true;
        int doubted = 0;
        while (worker.now < control.now) {
            doubted += worker.run(1, rate).scaler.unmeasured().isPresent() ? 1 : 0;
        }

        assertThat((double) worker.replicaSeconds).isLessThan(1.05 * control.replicaSeconds);
        assertThat(doubted).isLessThan(worker.now / 10);
        worker.meetsItsGoal();
    }

    @Test
    void emptiesAQueueWhoseJobsOvertakeEachOther() {
        Worker worker = new Worker(30, 1, 1);
        worker.newestFirst = true;

        worker.run(100, 30).burst(300).run(200, 30).meetsItsGoal();
    }

    @Test
    void aMessageThatKeepsFailingDoesNotChangeThePlanForABurst() {
        Worker control = new Worker(30, 1, 1).burst(400).run(30, 0);
        Worker worker = new Worker(30, 1, 1);
        while (worker.now < 20) {
            worker.failures += 500;
            worker.arrivals += 500;
            worker.run(1, 0);
        }

        assertThat(worker.burst(400).run(30, 0).waiting).isEmpty();
        assertThat(worker.peak).isLessThanOrEqualTo(control.peak + 1);
    }

    @Test
    void aScaleTargetGivesNoShare() {
        Worker target = new Worker(60, 1, 5);
        target.kind = WorkerTraits.Kind.NONE;
        target.measuresAges = false;

        assertThat(target.run(60, 5).reason())
                .contains("waits are not measured")
                .doesNotContain("% waited");
    }

    @Test
    void aReaderThatMeasuresNoWaitsGivesNoShareButMeetsTheGoal() {
        Worker worker = new Worker(600, 1, 60);
        worker.measuresAges = false;

        assertThat(worker.burst(10_000).run(200, 0).reason())
                .contains("waits are not measured")
                .doesNotContain("%");
        worker.meetsItsGoal();
    }
}

package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.shared.recording.RecordingReader;
import io.swell.worker.Backlog;
import io.swell.worker.JobQueue;
import io.swell.worker.QueueWorker;
import io.swell.worker.ScaleTarget;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Workers and scale targets on a real node. Each test has a deployment of its own. */
class WorkersTest {

    private static final Config CONFIG = ConfigFactory.parseString("""
            quick {
              max-ongoing-requests = 2
              graceful-shutdown-timeout = 10ms
              autoscaling {
                min-replicas = 0, max-replicas = 8, look-back-period = 500ms, upscale-delay = 0, downscale-delay = 0
                backlog { drain-within = 1s, min-time-between-changes = 0 }
              }
            }
            swell.metrics-pusher.interval = 200ms
            swell.budgets.small { total-replicas = 3, deployments.bounded {} }
            swell.deployments {
              busy = ${quick}
              away = ${quick}
              timed { max-ongoing-requests = 1, autoscaling { min-replicas = 0, max-replicas = 2, slo.wait = 1s } }
              computing { max-ongoing-requests = auto, resources.cpu = 0.25, replicas = 1 }
              stalled = ${quick} { autoscaling.max-replicas = 20 }
              bounded = ${quick} {
                resources.cpu = 0.01
                autoscaling.schedule.always { cron = "* * * * *", duration = 1h, zone = UTC, min-replicas = 2 }
              }
              pool = ${quick} { hosted = false }
              watched = ${quick} { hosted = false, autoscaling.recommend-only = true }
            }
            """).resolve();

    /** Its jobs run until the gate opens; negative ones fail. */
    private static final class MemoryQueue implements JobQueue<Integer> {
        final BlockingQueue<Integer> waiting = new LinkedBlockingQueue<>();
        final List<String> events = new CopyOnWriteArrayList<>();
        final CountDownLatch gate = new CountDownLatch(1);
        final AtomicInteger renewals = new AtomicInteger();
        final AtomicInteger finishes = new AtomicInteger();
        volatile boolean isAway;
        volatile boolean onlyReads;
        volatile long dead;

        QueueWorker<Integer> worker() {
            return QueueWorker.of(this, job -> {
                if (job < 0) {
                    throw new IOException("no image");
                }
                events.add("begun " + job);
                try {
                    gate.await();
                } catch (InterruptedException e) {
                    events.add("interrupted " + job);
                    throw e;
                }
            });
        }

        private void connect() throws IOException {
            if (isAway) {
                throw new IOException("connection refused");
            }
        }

        @Override
        public Backlog backlog() throws IOException {
            connect();
            return Backlog.of(waiting.size()).dead(dead);
        }

        @Override
        public List<Integer> take(int most) throws IOException {
            connect();
            if (onlyReads) {
                throw new IOException("read-only");
            }
            List<Integer> taken = new ArrayList<>();
            waiting.drainTo(taken, most);
            return taken;
        }

        @Override
        public void finish() {
            finishes.incrementAndGet();
        }

        @Override
        public void renew(List<Integer> running) {
            renewals.incrementAndGet();
        }

        @Override
        public void done(Integer job) throws IOException {
            connect();
            events.add("done " + job);
        }

        @Override
        public void failed(Integer job, Throwable cause) {
            events.add("failed: " + cause.getMessage());
        }

        @Override
        public void release(Integer job) {
            events.add("released " + job);
        }
    }

    private static final MemoryQueue BUSY = new MemoryQueue();
    private static final MemoryQueue AWAY = new MemoryQueue();
    private static final MemoryQueue BOUNDED = new MemoryQueue();
    private static final MemoryQueue STALLED = new MemoryQueue();
    private static final MemoryQueue TIMED = new MemoryQueue();
    private static final MemoryQueue COMPUTING = new MemoryQueue();
    private static final SwellTestKit KIT = SwellTestKit.start(
            CONFIG,
            node -> node.worker("busy", replica -> BUSY.worker())
                    .worker("computing", replica -> QueueWorker.of(COMPUTING, WorkersTest::compute))
                    .worker("away", replica -> AWAY.worker())
                    .worker("timed", replica -> TIMED.worker())
                    .worker("stalled", replica -> STALLED.worker())
                    .worker("bounded", replica -> BOUNDED.worker()));

    @AfterAll
    static void stop() {
        KIT.close();
    }

    @Test
    void aBusyWorkerThatIsRemovedFinishesItsJob() {
        BUSY.waiting.add(1);
        eventually().until(() -> BUSY.events.contains("begun 1"));

        assertThat(KIT.swell()
                        .orders()
                        .scale("busy", 0, Optional.empty())
                        .toCompletableFuture()
                        .join())
                .isZero();
        awaitStatus("busy", status -> status.running() == 0 && status.draining() == 1);
        int renewals = BUSY.renewals.get();
        eventually().until(() -> BUSY.renewals.get() >= renewals + 2); // far beyond graceful-shutdown-timeout
        assertThat(BUSY.finishes).hasPositiveValue();
        BUSY.gate.countDown();

        awaitStatus("busy", status -> status.draining() == 0 && status.ongoing() == 0);
        assertThat(BUSY.events).containsExactly("begun 1", "done 1");
    }

    @Test
    void saysWhyWhileTheQueueIsAwayAndGoesOnAfterwards() {
        AWAY.waiting.add(1);
        eventually().until(() -> AWAY.events.contains("begun 1"));

        AWAY.isAway = true;
        AWAY.gate.countDown();
        AWAY.waiting.add(-1);
        awaitStatus(
                "away",
                status -> status.degraded()
                        && status.reason()
                                .endsWith(
                                        "the backlog cannot be read (IOException: connection refused); replicas are kept"));

        AWAY.isAway = false;
        eventually()
                .untilAsserted(() ->
                        assertThat(AWAY.events).containsExactlyInAnyOrder("begun 1", "done 1", "failed: no image"));
        awaitStatus("away", status -> status.target() == 0 && !status.degraded());
    }

    @Test
    void aWorkerThatCannotTakeIsDegradedGetsNoMoreReplicasAndHeals() {
        STALLED.onlyReads = true;
        STALLED.dead = 3;
        STALLED.waiting.add(0);
        awaitStatus(
                "stalled",
                status -> status.degraded() && status.detail().equals("jobs cannot be taken (IOException: read-only)"));

        IntStream.range(1, 40).forEach(STALLED.waiting::add);
        awaitStatus("stalled", status -> status.queued() == 40 && status.desired() > 2 && status.target() == 1);

        STALLED.onlyReads = false;
        awaitStatus("stalled", status -> !status.degraded() && status.target() > 1 && status.deadJobs() == 3);
        STALLED.gate.countDown();
    }

    @Test
    void aWorkerShowsItsOldestJobNamesTheLimitAndCountsLateJobs() {
        awaitStatus("timed", status -> status.oldestJobSeconds().isPresent());
        IntStream.range(0, 20).forEach(TIMED.waiting::add);
        awaitStatus(
                "timed",
                status -> status.oldestJobSeconds().orElse(0) >= 2
                        && status.detail().contains("and max-replicas is 2"));

        TIMED.gate.countDown();
        awaitStatus(
                "timed",
                status -> status.oldestJobSeconds().orElse(-1) == 0
                        && status.reason().matches(".*; [1-9][\\d.]+ % waited longer than slo.wait.*"));
    }

    @Test
    void aJobThatOutlastsItsNodeGoesBackToTheQueue() {
        MemoryQueue queue = new MemoryQueue();
        queue.waiting.add(1);
        try (SwellTestKit kit = SwellTestKit.start(CONFIG, node -> node.worker("busy", replica -> queue.worker()))) {
            eventually().until(() -> queue.events.contains("begun 1"));

            kit.swell().leave(Duration.ofMinutes(1));

            eventually()
                    .untilAsserted(() -> assertThat(queue.events)
                            .containsExactlyInAnyOrder("begun 1", "interrupted 1", "released 1"));
        }
    }

    @Test
    void recordsHowLongEachJobTook(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("load.rec");
        Config recording = CONFIG.withValue("swell.recorder.file", ConfigValueFactory.fromAnyRef(file.toString()));
        MemoryQueue queue = new MemoryQueue();
        queue.waiting.addAll(List.of(1, 2, -1));
        queue.gate.countDown();
        try (SwellTestKit kit = SwellTestKit.start(recording, node -> node.worker("busy", replica -> queue.worker()))) {
            eventually().until(() -> queue.events.size() == 5);
            kit.swell().leave(Duration.ofMinutes(1)).toCompletableFuture().join();
        }

        List<Integer> histograms = new ArrayList<>();
        try (RecordingReader reader = RecordingReader.of(Files.newInputStream(file))) {
            for (var entry = reader.next(); entry != null; entry = reader.next()) {
                entry.sample()
                        .ifPresent(sample -> sample.rows().forEach(row -> histograms.addAll(row.serviceCounts())));
            }
        }
        assertThat(histograms.stream().mapToInt(count -> count).sum()).isEqualTo(3);
    }

    @Test
    void aScheduleAndABudgetBoundAWorker() {
        awaitStatus("bounded", status -> status.running() == 2);

        IntStream.range(0, 40).forEach(BOUNDED.waiting::add);
        awaitStatus(
                "bounded",
                status -> status.running() == 3
                        && status.queued() == 34
                        && status.reason().contains("budget"));

        BOUNDED.gate.countDown();
        awaitStatus("bounded", status -> status.running() == 2 && status.ongoing() == 0);
    }

    @Test
    void resizesATargetAndStartsNoReplicas() {
        awaitStatus("pool", status -> status.detail().contains("no process has offered a target"));
        AtomicInteger size = new AtomicInteger(1);
        KIT.swell().scale("pool", ScaleTarget.of(size::get, size::set, 1, 2, 4, 8), () -> 6);

        awaitStatus(
                "pool",
                status -> size.get() == 4
                        && status.running() == 4
                        && status.hosts().isEmpty()
                        && status.reason().contains("rounded to the allowed size 4"));
    }

    @Test
    void leavesATargetAloneThatOnlyGetsRecommendations() {
        List<Integer> ordered = new CopyOnWriteArrayList<>();
        KIT.swell().scale("watched", ScaleTarget.of(() -> 3, ordered::add), () -> 12);

        awaitStatus(
                "watched",
                status -> status.reason().startsWith("holds 3: recommend-only is on; otherwise it would hold 6"));
        assertThat(ordered).isEmpty();
    }

    @Test
    void autoGivesOneSlotToAWorkerThatOnlyComputes() {
        COMPUTING.waiting.addAll(Collections.nCopies(10_000, 50));
        try {
            awaitStatus(
                    "computing",
                    status -> status.performance()
                            .flatMap(Performance::sizing)
                            .filter(sizing -> sizing.slots() == 1)
                            .isPresent());
        } finally {
            COMPUTING.waiting.clear();
        }
    }

    private static void compute(int millis) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long endNanos = threads.getCurrentThreadCpuTime() + millis * 1_000_000L;
        while (threads.getCurrentThreadCpuTime() < endNanos) {
            Thread.onSpinWait();
        }
    }

    private static void awaitStatus(String name, Predicate<DeploymentStatus> wanted) {
        eventually()
                .untilAsserted(() -> assertThat(KIT.swell()
                                .status(Duration.ofSeconds(2))
                                .toCompletableFuture()
                                .join()
                                .deployments())
                        .filteredOn(status -> status.deployment().name().equals(name))
                        .anyMatch(wanted));
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2)).pollInSameThread().ignoreExceptions();
    }
}

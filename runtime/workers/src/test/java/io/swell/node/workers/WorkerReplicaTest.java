package io.swell.node.workers;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.RequestContext;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.life.ReplicaActor;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.ParentRequest;
import io.swell.testsupport.Messages;
import io.swell.worker.Backlog;
import io.swell.worker.QueueListener;
import io.swell.worker.QueueWorker;
import io.swell.worker.running.JobMeter;
import io.swell.worker.running.Jobs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One replica of a worker. No timer fires unless a test lets time pass, so an idle replica does not poll by itself. */
@Timeout(90)
class WorkerReplicaTest {

    private static final ReplicaId REPLICA = new ReplicaId(new DeploymentId("images"), "a");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.load()));
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<HostCommand> host = kit.createTestProbe();
    private final CompletableFuture<Jobs<?>> jobs = new CompletableFuture<>();
    private final AtomicInteger counted = new AtomicInteger();
    private final BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
    private final CountDownLatch gate = new CountDownLatch(1);

    private Duration hangsAfter = Duration.ofHours(1);

    @AfterEach
    void close() {
        gate.countDown();
        kit.shutdownTestKit();
    }

    @Test
    void anIdleReplicaWakesWhenItsQueueSaysSo() throws Exception {
        ScriptedQueue queue = new ScriptedQueue();
        started(QueueWorker.of(queue, job -> {}), 2);
        eventually(() -> queue.takes.get() == 1);

        queue.add(1).listener.join().jobsAvailable();

        assertThat(queue.events.take()).isEqualTo("done 1");
    }

    @Test
    void aJobThatArrivesDuringAnEmptyPollIsNotLeftWaiting() throws Exception {
        ScriptedQueue queue = new ScriptedQueue() {
            @Override
            public List<Integer> take(int most) throws Exception {
                List<Integer> taken = super.take(most);
                if (takes.get() == 1) {
                    add(1).listener.join().jobsAvailable();
                }
                return taken;
            }
        };
        started(QueueWorker.of(queue, job -> {}), 2);

        assertThat(queue.events.take()).isEqualTo("done 1");
    }

    @Test
    void aCheckThatFailsKeepsTheReplicaFromStarting() throws Exception {
        ScriptedQueue queue = new ScriptedQueue() {
            @Override
            public void start(QueueListener<Integer> replica) throws IOException {
                throw new IOException("images has no column run_at");
            }
        };
        spawn(QueueWorker.of(queue.add(1), job -> {}), 2);

        assertThat(host.expectMessageClass(ReplicaNews.Failed.class, PATIENCE).detail())
                .endsWith("images has no column run_at");
        assertThat(queue.events.take()).isEqualTo("closed");
        assertThat(queue.takes).hasValue(0);
    }

    @Test
    void aJobWhoseRenewalFindsItLostIsInterruptedAndLeftToItsNewOwner() throws Exception {
        ScriptedQueue queue = new ScriptedQueue().add(1);
        ActorRef<ReplicaCommand> replica = started(waiting(queue), 2);
        RequestContext lost = begun.take();
        queue.add(2).listener.join().jobsAvailable();
        RequestContext kept = begun.take();

        queue.lost.add(1);

        assertThat(queue.events.take()).isEqualTo("interrupted 1");
        assertThat(lost.isAbandoned()).isTrue();
        assertThat(kept.isAbandoned()).isFalse();
        gate.countDown();
        assertThat(eventsUntilDrainedAndStopped(replica, queue)).containsExactly("done 2");
    }

    @Test
    void aQueueCanReportALostLeaseItself() throws Exception {
        ScriptedQueue queue = new ScriptedQueue().add(1);
        ActorRef<ReplicaCommand> replica = started(waiting(queue), 2);
        begun.take();

        queue.listener.join().leaseLost(1);

        assertThat(eventsUntilDrainedAndStopped(replica, queue)).containsExactly("interrupted 1");
    }

    @Test
    void aJobThatTakesTooLongIsInterruptedAndFailsEvenIfItsTaskReturnsNormally() throws Exception {
        ScriptedQueue queue = new ScriptedQueue().add(1);
        started(
                QueueWorker.withContext(queue, (job, context) -> awaitGate(queue, job, context), Duration.ofMillis(50)),
                1);

        eventually(() -> {
            time.timePasses(Duration.ofMillis(50));
            return queue.events.contains(
                    "failed 1: java.util.concurrent.TimeoutException: the job did not end within 50ms");
        });
        assertThat(queue.events).doesNotContain("done 1");
    }

    @Test
    void aJobThatIgnoresItsTimeoutKeepsItsLeaseAndHasItsReplicaReplaced() throws Exception {
        hangsAfter = Duration.ofMillis(100);
        Semaphore mayReturn = new Semaphore(0);
        ScriptedQueue queue = new ScriptedQueue().add(1);
        QueueWorker<Integer> worker = QueueWorker.withContext(
                queue,
                (job, context) -> {
                    begun.add(context);
                    mayReturn.acquireUninterruptibly();
                },
                Duration.ofSeconds(2));
        started(worker, 1);
        begun.take();

        host.awaitAssert(PATIENCE, Duration.ofMillis(10), () -> {
            time.timePasses(Duration.ofSeconds(1));
            return host.expectMessageClass(ReplicaNews.NeedsReplacing.class, Duration.ofMillis(100));
        });
        assertThat(queue.events).isEmpty();

        mayReturn.release();
        assertThat(queue.events.take()).startsWith("failed 1: java.util.concurrent.TimeoutException");
    }

    @Test
    void theCallsOfAJobShareItsIdAndAreCancelledWithIt() throws Exception {
        ScriptedQueue queue = new ScriptedQueue().add(1, 2);
        Set<String> ids = ConcurrentHashMap.newKeySet();
        Semaphore cancelled = new Semaphore(0);
        ActorRef<ReplicaCommand> replica = started(
                QueueWorker.withContext(queue, (job, context) -> {
                    ids.add(CallContext.ofCall().requestId());
                    ids.add(CallContext.ofCall().requestId());
                    Optional.ofNullable(ParentRequest.current())
                            .orElseThrow()
                            .adopt(new CompletableFuture<>(), cancelled::release);
                    awaitGate(queue, job, context);
                }),
                2);
        List<String> ofJobs = List.of(begun.take().requestId(), begun.take().requestId());
        assertThat(ids).containsExactlyInAnyOrderElementsOf(ofJobs);
        assertThat(cancelled.availablePermits()).isZero();

        replica.tell(ReplicaActor.Order.STOP);

        cancelled.acquire(2);
        assertThat(eventsUntilClosed(queue))
                .hasSize(4)
                .containsSubsequence("interrupted 1", "released 1")
                .containsSubsequence("interrupted 2", "released 2");
    }

    @Test
    void aJobThatOutlastsItsActorSystemKeepsItsLeaseUntilItsTaskReturns() throws Exception {
        Semaphore renewed = new Semaphore(0);
        ScriptedQueue queue = new ScriptedQueue() {
            @Override
            public List<Integer> renewLeases(List<Integer> running) {
                renewed.release();
                return List.of();
            }
        };
        Semaphore mayReturn = stopDuringAnUninterruptibleJob(queue);
        kit.shutdownTestKit();
        renewed.drainPermits();
        renewed.acquire();
        assertThat(queue.events).isEmpty();

        mayReturn.release();

        assertThat(queue.events.take()).isEqualTo("released 1");
        assertThat(queue.events.take()).isEqualTo("closed");
    }

    @Test
    void aJobThatOutlastsItsReplicaAndLosesItsLeaseIsLeftToItsNewOwner() throws Exception {
        ScriptedQueue queue = new ScriptedQueue();
        Semaphore mayReturn = stopDuringAnUninterruptibleJob(queue);

        queue.lost.add(1);

        assertThat(queue.events.take()).isEqualTo("closed");
        mayReturn.release();
    }

    /** Returns what lets the task return. */
    private Semaphore stopDuringAnUninterruptibleJob(ScriptedQueue queue) throws Exception {
        Semaphore hasBegun = new Semaphore(0);
        Semaphore mayReturn = new Semaphore(0);
        QueueWorker<Integer> worker = QueueWorker.of(queue.add(1), job -> {
            hasBegun.release();
            mayReturn.acquireUninterruptibly();
        });
        ActorRef<ReplicaCommand> replica = started(worker, 1);
        hasBegun.acquire();
        replica.tell(ReplicaActor.Order.STOP);
        host.expectTerminated(replica, PATIENCE);
        return mayReturn;
    }

    @Test
    void jobsOfAPollThatEndsAfterTheStopGoBackToTheQueue() throws Exception {
        CompletableFuture<List<Integer>> poll = new CompletableFuture<>();
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        started(
                new Forwarding(QueueWorker.of(new ScriptedQueue(), job -> {})) {
                    @Override
                    public CompletionStage<List<Integer>> poll(int free) {
                        events.add("polled");
                        return poll;
                    }

                    @Override
                    public CompletionStage<Void> release(Integer job) {
                        events.add("released " + job);
                        return completedFuture(null);
                    }
                },
                1);
        assertThat(events.take()).isEqualTo("polled");

        jobs.join().stop();
        poll.complete(List.of(7));

        assertThat(events.take()).isEqualTo("released 7");
    }

    @Test
    void jobsThatEndDuringAnAcknowledgementAreAcknowledgedTogether() throws Exception {
        List<List<Integer>> batches = new CopyOnWriteArrayList<>();
        Set<Thread> others = ConcurrentHashMap.newKeySet();
        CountDownLatch allBegun = new CountDownLatch(5);
        CountDownLatch isSending = new CountDownLatch(1);
        ScriptedQueue queue = new ScriptedQueue() {
            @Override
            public int acknowledgementBatchSize() {
                return 3;
            }

            @Override
            public void doneAll(List<Integer> done) throws InterruptedException {
                batches.add(done);
                isSending.countDown();
                gate.await();
            }
        };
        started(
                QueueWorker.of(queue.add(1, 2, 3, 4, 5), job -> {
                    allBegun.countDown();
                    allBegun.await();
                    if (job > 1) {
                        isSending.await();
                        others.add(Thread.currentThread());
                    }
                }),
                5);
        eventually(() -> others.size() == 4
                && others.stream().allMatch(thread -> thread.getState() == Thread.State.TIMED_WAITING));

        gate.countDown();

        eventually(() -> counted.get() == 5);
        assertThat(batches).extracting(List::size).containsExactly(1, 3, 1);
    }

    @Test
    void aJobThatCannotBeAcknowledgedHoldsUpNoOtherAndIsReported() throws Exception {
        ScriptedQueue queue = new ScriptedQueue() {
            @Override
            public int acknowledgementBatchSize() {
                return 100;
            }

            @Override
            public void done(Integer job) throws Exception {
                if (job == 1 && gate.getCount() > 0) {
                    throw new IOException("a trigger refuses it");
                }
                events.add("done " + job);
            }
        };
        started(QueueWorker.of(queue.add(1, 2, 3), job -> {}), 3);

        eventually(() -> !jobs.join().health().problem().isEmpty());
        assertThat(jobs.join().health().problem())
                .isEqualTo("jobs cannot be acknowledged (IOException: a trigger refuses it)");
        assertThat(jobs.join().health().stalled()).isZero();
        assertThat(queue.events).contains("done 2", "done 3");

        gate.countDown();
        eventually(() -> counted.get() == 3 && jobs.join().health().problem().isEmpty());
    }

    @Test
    void jobsInMemoryFollowEachOtherOnOneThreadAndEachIsCounted() throws Exception {
        ScriptedQueue queue = fetched(1_000);
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        Set<String> ids = ConcurrentHashMap.newKeySet();
        started(
                QueueWorker.withContext(queue, (job, context) -> {
                    threads.add(Thread.currentThread());
                    ids.add(context.requestId());
                }),
                1);

        eventually(() -> counted.get() == 1_000);
        assertThat(queue.events)
                .containsExactlyElementsOf(
                        IntStream.range(0, 1_000).mapToObj(job -> "done " + job).toList());
        assertThat(threads).hasSize(1);
        assertThat(ids).hasSize(1_000);
        assertThat(queue.takes.get()).isLessThanOrEqualTo(2);
    }

    @Test
    void aDrainingReplicaPassesNoSlotOn() throws Exception {
        ScriptedQueue queue = fetched(3);
        ActorRef<ReplicaCommand> replica = started(waiting(queue), 1);
        begun.take();

        jobs.join().drain();
        gate.countDown();

        assertThat(eventsUntilDrainedAndStopped(replica, queue)).containsExactly("done 0");
    }

    @Test
    void aWrapperThatKnowsOnlyTheFirstMethodsSeesEveryJob() throws Exception {
        ScriptedQueue queue = fetched(20);
        Forwarding wrapper = new Forwarding(QueueWorker.of(queue, job -> {}));
        started(wrapper, 2);

        eventually(() -> counted.get() == 20);
        assertThat(wrapper.seen).hasValue(20);
        assertThat(queue.listener).isDone();
    }

    @Test
    void aCallOfAWorkerFailsAndSaysWhy() {
        TestProbe<HandleCommand> handle = kit.createTestProbe();

        started(QueueWorker.of(new ScriptedQueue(), job -> {}), 1)
                .tell(new ReplicaCommand.Execute(
                        1, Payload.of("x"), PATIENCE, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));

        assertThat(handle.expectMessageClass(HandleCommand.RequestFailed.class, PATIENCE)
                        .message())
                .isEqualTo("images cannot be called: it takes jobs from its queue, or requests at its own port");
    }

    private static class Forwarding implements QueueWorker<Integer> {
        final AtomicInteger seen = new AtomicInteger();
        private final QueueWorker<Integer> inner;

        Forwarding(QueueWorker<Integer> inner) {
            this.inner = inner;
        }

        @Override
        public CompletionStage<Backlog> backlog() throws Exception {
            return inner.backlog();
        }

        @Override
        public CompletionStage<List<Integer>> poll(int free) throws Exception {
            return inner.poll(free);
        }

        @Override
        public CompletionStage<Void> work(Integer job, RequestContext context) throws Exception {
            seen.incrementAndGet();
            return inner.work(job, context);
        }
    }

    private static ScriptedQueue fetched(int count) {
        return new ScriptedQueue() {
            @Override
            public Optional<Integer> next(Integer done) {
                return Optional.ofNullable(waiting.poll());
            }
        }.add(IntStream.range(0, count).boxed().toArray(Integer[]::new));
    }

    private QueueWorker<Integer> waiting(ScriptedQueue queue) {
        return QueueWorker.withContext(queue, (job, context) -> awaitGate(queue, job, context));
    }

    private void awaitGate(ScriptedQueue queue, int job, RequestContext context) {
        begun.add(context);
        try {
            gate.await();
        } catch (InterruptedException e) {
            queue.events.add("interrupted " + job);
        }
    }

    private List<String> eventsUntilDrainedAndStopped(ActorRef<ReplicaCommand> replica, ScriptedQueue queue)
            throws InterruptedException {
        replica.tell(ReplicaActor.Order.DRAIN);
        host.expectMessageClass(ReplicaNews.Drained.class, PATIENCE);
        replica.tell(ReplicaActor.Order.STOP);
        return eventsUntilClosed(queue);
    }

    private static List<String> eventsUntilClosed(ScriptedQueue queue) throws InterruptedException {
        List<String> events = new ArrayList<>();
        for (String event = queue.events.take(); !event.equals("closed"); event = queue.events.take()) {
            events.add(event);
        }
        return events;
    }

    private ActorRef<ReplicaCommand> started(QueueWorker<Integer> worker, int slots) {
        ActorRef<ReplicaCommand> replica = spawn(worker, slots);
        host.expectMessageClass(ReplicaNews.Started.class, PATIENCE);
        return replica;
    }

    private ActorRef<ReplicaCommand> spawn(QueueWorker<Integer> worker, int slots) {
        JobMeter meter = new JobMeter(new LoadMeter(System.nanoTime()), () -> {}, nanos -> counted.incrementAndGet());
        return kit.spawn(ReplicaActor.create(
                REPLICA,
                Messages.replicaSpec("v1", "", "", slots, PATIENCE, hangsAfter.toMillis()),
                new HandlerFactories(getClass().getClassLoader())
                        .register(REPLICA.deployment(), context -> new WorkerHandler(worker, meter, jobs::complete)),
                host.getRef(),
                new RequestGauge(PATIENCE, System::nanoTime, nanos -> {}),
                new FailedStarts()));
    }

    private void eventually(BooleanSupplier condition) {
        host.awaitAssert(
                PATIENCE,
                Duration.ofMillis(10),
                () -> assertThat(condition.getAsBoolean()).isTrue());
    }
}

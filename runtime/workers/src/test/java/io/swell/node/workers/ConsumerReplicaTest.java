package io.swell.node.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.factory.HandlerFactories;
import io.swell.replica.life.ReplicaActor;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.testsupport.Messages;
import io.swell.worker.Backlog;
import io.swell.worker.QueueConsumer;
import io.swell.worker.running.DeliveredJobs;
import io.swell.worker.running.JobMeter;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One replica of a consumer. The test's thread is the library's, and delivers the jobs. */
@Timeout(90)
class ConsumerReplicaTest {

    private static final ReplicaId REPLICA = new ReplicaId(new DeploymentId("invoices"), "a");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.load()));
    private final TestProbe<HostCommand> host = kit.createTestProbe();
    private final AtomicInteger counted = new AtomicInteger();
    private final RequestGauge gauge = new RequestGauge(PATIENCE, System::nanoTime, nanos -> {});
    private final CountDownLatch acknowledged = new CountDownLatch(1);
    private final CompletableFuture<QueueConsumer.Deliveries> consuming = new CompletableFuture<>();
    private final ActorRef<ReplicaCommand> replica = start();
    private final DeliveredJobs jobs = (DeliveredJobs) consuming.join();

    @AfterEach
    void close() {
        acknowledged.countDown();
        kit.shutdownTestKit();
    }

    @Test
    void aDrainLetsALateJobRunAndWaitsForItsAcknowledgement() throws Exception {
        replica.tell(ReplicaActor.Order.DRAIN);
        assertThat(jobs.awaitDrain(PATIENCE)).isTrue();

        assertThat(jobs.run(1, () -> "late")).isEqualTo("late");
        assertThat(jobs.isIdle()).isFalse();

        acknowledged.countDown();
        host.expectMessageClass(ReplicaNews.Drained.class, PATIENCE);
    }

    @Test
    void aBatchHasOneSlotAndCountsByItsMessages() throws Exception {
        assertThat(jobs.run(7, gauge::ongoing)).isOne();
        assertThat(counted).hasValue(7);
    }

    @Test
    void theLibrarysThreadIsMeasuredButNotLimited() throws Exception {
        jobs.run(1, () -> BigInteger.TEN.pow(200_000));

        assertThat(gauge.jobThreads().read(1, false).cpu()).isPositive();
        assertThat(gauge.obeysLimits()).isFalse();
    }

    @Test
    void aJobsExceptionReachesTheLibraryUnchanged() {
        IOException failure = new IOException("no such customer");

        assertThatThrownBy(() -> jobs.run(1, () -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(gauge.ongoing()).isZero();
    }

    @Test
    void aNodeThatStopsGivesUpAtItsTimeoutAndInterruptsNothing() throws Exception {
        boolean isInterrupted = jobs.run(1, () -> {
            jobs.leave();
            assertThat(jobs.isIdle()).isFalse();
            ManualTime.get(kit.system()).timePasses(PATIENCE);
            jobs.stopped().toCompletableFuture().get();
            return Thread.interrupted();
        });

        assertThat(isInterrupted).isFalse();
    }

    @Test
    void aFailureStallsTheReplicaUntilAJobBegins() throws Exception {
        jobs.failed(new IOException("access refused"));
        assertThat(jobs.health().problem()).contains("access refused");

        jobs.run(1, () -> "done");
        assertThat(jobs.health().stalled()).isZero();
    }

    private ActorRef<ReplicaCommand> start() {
        QueueConsumer consumer = new QueueConsumer() {
            @Override
            public void consume(Deliveries deliveries) throws InterruptedException {
                consuming.complete(deliveries);
                acknowledged.await();
            }

            @Override
            public Backlog backlog() {
                return Backlog.of(0);
            }
        };
        JobMeter meter = new JobMeter(new LoadMeter(System.nanoTime()), () -> {}, nanos -> counted.incrementAndGet());
        ActorRef<ReplicaCommand> started = kit.spawn(ReplicaActor.create(
                REPLICA,
                Messages.replicaSpec("v1", "", "", 2, PATIENCE, PATIENCE.toMillis()),
                new HandlerFactories(getClass().getClassLoader())
                        .register(
                                REPLICA.deployment(),
                                context -> new ConsumerHandler(site -> new DeliveredJobs(consumer, site, meter))),
                host.getRef(),
                gauge,
                new FailedStarts()));
        host.expectMessageClass(ReplicaNews.Started.class, PATIENCE);
        return started;
    }
}

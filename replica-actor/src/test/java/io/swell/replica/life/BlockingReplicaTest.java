package io.swell.replica.life;

import static io.swell.shared.protocol.ControllerCommand.ReplicaPhase.DRAINING;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.replica.PromisedHandler;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.host.HostFixture;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica whose code blocks its thread processes no orders; its host must still be able to remove it. */
final class BlockingReplicaTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final Duration DRAIN = TestSystems.GRACE.plus(TestSystems.SETTINGS.reportInterval());

    private final HostFixture fixture = new HostFixture().introduced();
    private final TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        fixture.close();
    }

    @Test
    void blockingCodeIsInterruptedWhenTheDrainTimesOut() throws Exception {
        block(() -> {
            release.await();
            return null;
        });

        fixture.drain(A);
        fixture.awaitPhase(A, DRAINING);
        fixture.time.timePasses(DRAIN);

        assertThat(handle.expectMessageClass(RequestFailed.class).errorType()).contains("InterruptedException");
        fixture.stop(A);
        fixture.awaitPhases(Map.of());
    }

    @Test
    void aReplicaWhoseCodeIgnoresInterruptsIsStillRemoved() throws Exception {
        block(() -> {
            while (release.getCount() > 0) {
                try {
                    release.await();
                } catch (InterruptedException ignored) {
                    // as some libraries do
                }
            }
            return null;
        });

        fixture.stop(A);
        fixture.awaitPhase(A, DRAINING);
        fixture.time.timePasses(DRAIN);
        fixture.letHostCatchUp();
        fixture.time.timePasses(Duration.ofSeconds(5));

        fixture.awaitPhases(Map.of());
    }

    @Test
    void aBlockingConstructorIsInterrupted() throws Exception {
        RequestGauge gauge = TestSystems.gauge();
        TestProbe<HostCommand> host = fixture.kit.createTestProbe(HostCommand.class);
        fixture.kit.spawn(
                ReplicaActor.create(
                        A,
                        TestSystems.spec(1),
                        TestSystems.factories(context -> {
                            begun.countDown();
                            release.await();
                            return PromisedHandler.started();
                        }),
                        host.getRef(),
                        gauge,
                        new FailedStarts()),
                ReplicaActor.props(TestSystems.DISPATCHER));
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();

        gauge.thread().interrupt();

        assertThat(host.expectMessageClass(ReplicaNews.Failed.class).detail()).contains("could not be created");
    }

    private void block(java.util.concurrent.Callable<Object> code) throws InterruptedException {
        fixture.handlers.add(new RequestHandler<Object, Object>() {
            @Override
            public CompletionStage<Object> handle(Object request, RequestContext context) throws Exception {
                begun.countDown();
                return CompletableFuture.completedFuture(code.call());
            }
        });
        HostedReplica running = fixture.running(A);
        running.ref()
                .tell(new Execute(
                        1,
                        Payload.of("text"),
                        Duration.ofMinutes(5),
                        handle.getRef(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE));
        assertThat(begun.await(10, TimeUnit.SECONDS)).isTrue();
    }
}

package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.host.HostFixture;
import io.swell.replica.serving.BlockingCalls;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The warning about a handler that limits its replicas by blocking their threads. */
final class BlockingWarningTest {

    private static final ReplicaId A = TestSystems.replica("a");
    private static final ReplicaId B = TestSystems.replica("b");
    private static final Duration PER_CALL =
            BlockingCalls.ENOUGH.dividedBy(BlockingCalls.FEWEST).plusMillis(1);

    private final HostFixture fixture = new HostFixture().introduced();
    private final TestProbe<HandleCommand> handle = fixture.kit.createTestProbe(HandleCommand.class);

    @AfterEach
    void close() {
        fixture.close();
    }

    private static final class Slow implements RequestHandler<Object, Object> {

        @Override
        public CompletionStage<Object> handle(Object request, RequestContext context) throws Exception {
            new CountDownLatch(1).await(PER_CALL.toMillis(), TimeUnit.MILLISECONDS);
            return CompletableFuture.completedFuture(request);
        }
    }

    @Test
    void namesTheHandlerAndTheCure() {
        fixture.handlers.add(new Slow());
        var replica = fixture.running(A).ref();

        warning(Slow.class.getName() + " blocks its replica's thread for ").expect(fixture.kit.system(), () -> {
            for (int id = 1; id <= BlockingCalls.FEWEST; id++) {
                replica.tell(new Execute(
                        id,
                        Payload.of("text"),
                        Duration.ofMinutes(5),
                        handle.getRef(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE));
            }
            for (int id = 1; id <= BlockingCalls.FEWEST; id++) {
                handle.expectMessageClass(RequestCompleted.class);
            }
            return null;
        });
    }

    @Test
    void isLoggedOnceForAllReplicasOfADeployment() {
        warning("com.acme.Slow blocks its replica's thread for 20 ms").expect(fixture.kit.system(), () -> {
            fixture.host.tell(new ReplicaNews.Blocked(A, "com.acme.Slow", Duration.ofMillis(20)));
            fixture.host.tell(new ReplicaNews.Blocked(B, "com.acme.Slow", Duration.ofMillis(30)));
            fixture.letHostCatchUp();
            return null;
        });
    }

    @Test
    void theControllerIsToldWhichReplicasAreLimited() {
        assertThat(fixture.running(A).blockedMillis()).isZero();

        fixture.host.tell(new ReplicaNews.Blocked(A, "com.acme.Slow", Duration.ofMillis(20)));

        assertThat(fixture.nextReport().replicas())
                .extracting(HostedReplica::blockedMillis)
                .containsExactly(20L);
    }

    private static LoggingTestKit warning(String text) {
        return LoggingTestKit.warn(text)
                .withCustom(event -> event.message().contains("replica.executor()"))
                .withOccurrences(1);
    }
}

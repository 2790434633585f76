package io.swell.replica.life;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Cancellations and deadlines reach a handler that blocks the replica's thread. */
@Timeout(60)
final class BlockedHandlerTest {

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final BlockingQueue<RequestContext> begun = new LinkedBlockingQueue<>();
    private final Semaphore mayReturn = new Semaphore(0);
    private final RequestHandler<String, String> handler = (request, context) -> {
        context.onAbandoned(mayReturn::release);
        begun.add(context);
        mayReturn.acquire();
        return completedFuture("stopped");
    };
    private final ActorRef<ReplicaCommand> replica = fixture.hosted(handler, Duration.ofMinutes(1));

    @AfterEach
    void close() {
        mayReturn.release(10);
        fixture.close();
    }

    @Test
    void itIsAbandonedAtOnceAndItsCallbackRunsOnAnotherThread() throws Exception {
        replica.tell(fixture.request(1));
        RequestContext context = begun.take();
        assertThat(context.isAbandoned()).isFalse();

        replica.tell(Messages.abandon(1, fixture.handle.getRef()));

        assertThat(context.isAbandoned()).isTrue();
        fixture.time.timePasses(Duration.ofSeconds(1));
        assertThat(fixture.expectResponse(1)).isEqualTo("stopped");
    }

    @Test
    void theCancellationOfAWaitingRequestLeavesItAlone() throws Exception {
        replica.tell(fixture.request(1));
        RequestContext context = begun.take();
        replica.tell(fixture.request(2));

        replica.tell(Messages.abandon(2, fixture.handle.getRef()));
        fixture.time.timePasses(Duration.ofSeconds(1));

        assertThat(context.isAbandoned()).isFalse();
        mayReturn.release();
        fixture.expectResponse(1);
        fixture.handle.expectMessage(new RequestUnknown(2));
        assertThat(begun).isEmpty();
    }

    @Test
    void theWaitInTheMailboxCountsTowardsTheDeadline() throws Exception {
        replica.tell(fixture.request(1));
        begun.take();
        ReplicaCommand.Execute second = fixture.request(2);
        replica.tell(second);
        long sentNanos = System.nanoTime();
        fixture.handle.expectNoMessage(Duration.ofMillis(200));

        Duration waited = Duration.ofNanos(System.nanoTime() - sentNanos);
        mayReturn.release();

        assertThat(begun.take().remaining())
                .isLessThanOrEqualTo(second.remaining().minus(waited));
    }
}

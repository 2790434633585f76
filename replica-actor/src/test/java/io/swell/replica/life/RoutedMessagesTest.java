package io.swell.replica.life;

import static io.swell.replica.life.ReplicaFixture.REPLICA;

import akka.actor.typed.ActorRef;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.context.ReplicaNews;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.RequestUnknown;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Inquire;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a replica does for the order of a router's messages. */
class RoutedMessagesTest {

    private static final String ENDLESS = "endless";

    private static final class Handler implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String message, RequestContext context) {
            return message.equals(ENDLESS) ? new CompletableFuture<>() : CompletableFuture.completedFuture(message);
        }
    }

    private final ReplicaFixture fixture = new ReplicaFixture();
    private final ActorRef<ReplicaCommand> replica = fixture.running(new Handler());

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aMessageThatHasOvertakenItsPredecessorWaitsForIt() throws NotSerializableException {
        send(3, 2, false, "third");
        send(2, 1, false, "second");
        send(1, 0, false, "first");

        for (long id = 1; id <= 3; id++) {
            fixture.expectResponse(id);
        }
    }

    @Test
    void theMessagesBehindALostOneAreRefusedOnceOneIsAskedFor() throws NotSerializableException {
        send(2, 1, false, "second");
        send(3, 2, false, "third");

        replica.tell(new Inquire(2, fixture.handle.getRef()));

        expectRefusal(2, false);
        expectRefusal(3, false);
        send(1, 0, false, "too late");
        expectRefusal(1, false);
        send(4, 0, false, "first again");
        fixture.expectResponse(4);
    }

    @Test
    void theEndOfADrainRefusesTheMessagesThatWaitForEarlierOnes() throws NotSerializableException {
        send(1, 0, false, "first");
        fixture.expectResponse(1);
        send(3, 2, false, "third");
        replica.tell(ReplicaActor.Order.DRAIN_WITHOUT_DEADLINE);
        replica.tell(new Inquire(1, fixture.handle.getRef()));
        fixture.handle.expectMessage(new RequestUnknown(1));

        fixture.time.timePasses(Duration.ofSeconds(2));

        expectRefusal(3, true);
    }

    @Test
    void tellsAMissingMessageFromOneThatRunsOrHasEnded() throws NotSerializableException {
        send(1, 0, false, "ended");
        fixture.expectResponse(1);
        send(2, 0, false, ENDLESS);

        for (long id = 1; id <= 3; id++) {
            replica.tell(new Inquire(id, fixture.handle.getRef()));
        }
        fixture.handle.expectMessage(new RequestUnknown(1));
        fixture.handle.expectMessage(new RequestRefused(3, REPLICA, false, false, 0, true));

        send(3, 2, false, "declared missing");
        expectRefusal(3, false);
    }

    @Test
    void takesAForcedMessageUntilItHasDrained() throws NotSerializableException {
        send(1, 0, false, "first");
        fixture.expectResponse(1);
        replica.tell(ReplicaActor.Order.DRAIN_WITHOUT_DEADLINE);

        send(2, 0, false, "second");
        expectRefusal(2, true);
        send(3, 0, true, "second");
        fixture.expectResponse(3);

        fixture.time.timePasses(Duration.ofSeconds(2));
        fixture.host.expectMessage(new ReplicaNews.Drained(REPLICA));
        send(4, 0, true, "third");
        expectRefusal(4, true);
    }

    private void send(long id, long after, boolean forced, String message) {
        replica.tell(new Execute(
                id,
                Payload.of(message),
                Duration.ofDays(1),
                fixture.handle.getRef(),
                1,
                0,
                CallContext.NONE,
                CallChain.NONE,
                Optional.of(new Routed(after, forced, Optional.empty(), 1, false))));
    }

    private void expectRefusal(long id, boolean draining) {
        fixture.handle.expectMessage(new RequestRefused(id, REPLICA, draining, false));
    }
}

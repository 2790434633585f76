package io.swell.handle.handover;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializationExtension;
import io.swell.handle.actor.HandleActor;
import io.swell.handle.actor.RouterHandle;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.routing.Arrivals;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.TransferMessage;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BacklogTakerTest {

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void takesPiecesOnceAndInOrderWithTheirSendersAndSharesItsQueueWithALaterTaker() throws Exception {
        TestProbe<HandleCommand> stopping = kit.createTestProbe();
        TestProbe<HandleCommand> own = kit.createTestProbe();
        TestProbe<TransferMessage.PiecesTaken> receipts = kit.createTestProbe();
        ActorRef<Object> sender = kit.createTestProbe().getRef();
        ActorRef<TransferMessage.TakeOver> takers =
                kit.spawn(BacklogTakers.create(deployment -> own.getRef(), () -> false));
        ActorRef<ReplicaCommand> taker = takerFor(stopping, receipts.getRef(), takers);
        Payload message = Payload.of("mail").encode(SerializationExtension.get(kit.system()));

        for (int id : List.of(2, 1, 2, 1, 3)) {
            taker.tell(new Execute(
                    id,
                    message,
                    Duration.ZERO,
                    kit.system().ignoreRef(),
                    Duration.ofMinutes(id).toNanos() / 1_000,
                    0,
                    new CallContext("m" + id, "", ""),
                    CallChain.NONE,
                    Optional.of(new Routed(0, false, Optional.of(sender), 1, id == 2))));
        }

        assertThat(receipts.fishForMessage(
                        Duration.ofSeconds(20),
                        it -> it.lastId() == 3 ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect()))
                .allMatch(it -> it.lastId() != 1 && it.endedId() == 0);
        RouterHandle.Open open = own.expectMessageClass(RouterHandle.Open.class);
        assertThat(open.traits().timeoutNanos()).isEqualTo(9_000);
        List<RoutedMessage> all = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            Arrivals.Batch batch = Objects.requireNonNull(open.arrivals().poll());
            RoutedMessage taken = batch.messages.getFirst();
            all.add(taken);
            long now = System.nanoTime();
            assertThat(now - batch.arrivedBy(now))
                    .isGreaterThan(Duration.ofMinutes(id).toNanos());
            assertThat(taken.isBroadcast()).isEqualTo(id == 2);
            assertThat(taken.content()).isSameAs(message);
            assertThat(taken.sender()).isEqualTo(Adapter.toClassic(sender));
            assertThat(taken.ownContext().requestId()).isEqualTo("m" + id);
            if (id != 2) {
                taken.end(new RequestOutcome.Completed("done"));
            }
        }
        assertThat(receipts.fishForMessage(
                        Duration.ofSeconds(20),
                        it -> it.endedId() > 0 ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()))
                .containsExactly(new TransferMessage.PiecesTaken(3, 1));
        own.expectMessage(RouterHandle.Signal.MESSAGES_ARRIVED);
        assertThat(open.arrivals().poll()).isNull();
        stopping.stop();
        own.expectNoMessage(Duration.ofMillis(300));

        TestProbe<HandleCommand> later = kit.createTestProbe();
        takerFor(later, receipts.getRef(), takers)
                .tell(new Execute(
                        1,
                        message,
                        Duration.ZERO,
                        kit.system().ignoreRef(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE,
                        Optional.of(new Routed(0, false, Optional.empty(), 1, false))));
        // A handle of its own would first be opened.
        own.expectMessage(RouterHandle.Signal.MESSAGES_ARRIVED);
        Objects.requireNonNull(open.arrivals().poll()).messages.getFirst().end(new RequestOutcome.Completed("done"));
        all.get(1).end(new RequestOutcome.Completed("done"));
        later.stop();
        own.expectMessage(HandleActor.Close.INSTANCE);
    }

    private ActorRef<ReplicaCommand> takerFor(
            TestProbe<HandleCommand> handle,
            ActorRef<TransferMessage.PiecesTaken> receipts,
            ActorRef<TransferMessage.TakeOver> takers) {
        TestProbe<TransferMessage.TakeOverAnswer> answers = kit.createTestProbe();
        takers.tell(new TransferMessage.TakeOver(
                new DeploymentId("mails"), 9_000, false, handle.getRef(), receipts, answers.getRef()));
        return answers.receiveMessage().taker();
    }
}

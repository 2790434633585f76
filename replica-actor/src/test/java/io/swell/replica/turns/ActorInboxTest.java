package io.swell.replica.turns;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.replica.Routee;
import io.swell.replica.TestSystems;
import io.swell.replica.context.ActiveRequest;
import io.swell.replica.context.CallGraph;
import io.swell.replica.context.Delivery;
import io.swell.replica.pace.ActorPace;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.pace.Visit.Until;
import io.swell.replica.processors.WaitGauge;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The test's thread plays the actor's. */
final class ActorInboxTest {

    private static final class Idle implements TurnTaker {
        @Override
        public boolean takesMessages() {
            return true;
        }

        @Override
        public void receive(Object message) {}

        @Override
        public boolean isInTurn() {
            return false;
        }

        @Override
        public @Nullable Throwable endTurn() {
            return null;
        }

        @Override
        public boolean hasStashed() {
            return false;
        }
    }

    private final Routee<Object> routee = Routee.of(Behaviors.ignore());
    private final ActorInbox inbox = new ActorInbox(
            new ActorLife<>(() -> routee), new ActorPace(), new ReplicaState.Terms(0, 1, Long.MAX_VALUE, 0));

    private Delivery deliver() {
        Execute execute = new Execute(
                1,
                Payload.of("text"),
                Duration.ofDays(1),
                TestInbox.<HandleCommand>create().getRef(),
                0,
                0,
                CallContext.NONE,
                CallChain.NONE);
        ActiveRequest request = new ActiveRequest(
                execute,
                TestSystems.replica("a"),
                new CallGraph(),
                System::nanoTime,
                System.nanoTime(),
                new WaitGauge());
        var _ = inbox.deliver(request, 1, (index, onReply) -> new Delivery.Letter("text", "text", Until.END_OF_TURN));
        return requireNonNull(request.delivery());
    }

    @Test
    void anActorOwesNoTurnForAMessageThatHasGoneBeforeItWasCalledAgain() throws Exception {
        Delivery first = deliver();
        Delivery second = deliver();
        var _ = first.end.thenRun(() -> inbox.abort(second, Delivery.noReply()));

        inbox.serve(new Idle());

        long inAnHour = System.nanoTime() + Duration.ofHours(1).toNanos();
        assertThat(first.end).isCompleted();
        assertThat(inbox.<Boolean>read(state -> state.isAtRest(inAnHour))).isTrue();
    }
}

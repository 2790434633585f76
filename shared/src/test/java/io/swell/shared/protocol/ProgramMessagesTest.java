package io.swell.shared.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand.Call;
import io.swell.shared.protocol.HandleCommand.Ticket;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.OutsideCaller;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Programs for 0.1 to 0.5 use these constructors. Version 0.6 lacks them, so the comparison with its API would not miss them. */
class ProgramMessagesTest {

    private final ActorRef<RequestOutcome> caller =
            TestInbox.<RequestOutcome>create().getRef();
    private final CallContext context = new CallContext("order-7", "", "", "find", Map.of(), OutsideCaller.NONE);

    @Test
    void aShortCallHasTheDefaultsAndTheContextOfItsThread() throws Exception {
        Call shortest = context.within(() -> new Call("tea", Optional.empty(), caller));
        Ticket ticket = shortest.ticket();

        assertThat(List.of(
                        shortest,
                        context.within(() -> new Call("tea", Optional.empty(), caller, ticket)),
                        new Call("tea", Optional.empty(), caller, ticket, context),
                        new Call("tea", Optional.empty(), caller, ticket, context, CallChain.NONE, false)))
                .containsOnly(new Call("tea", Optional.empty(), caller, ticket, context, CallChain.NONE, false, null));
    }

    @Test
    void aShortContextHasNoBaggageAndNoOutsideCaller() {
        assertThat(new CallContext("order-7", "", "", "find")).isEqualTo(context);
        assertThat(new CallContext("order-7", "", "", "find", Map.of())).isEqualTo(context);
    }
}

package io.swell.replica.life;

import static io.swell.replica.life.ReplicaFixture.REPLICA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.context.RequestGauge;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A replica whose host protects its processors. */
class LimitedByHostTest {

    @Test
    void aRequestWaitsAtItsCallerUntilTheHostAllowsIt() throws Exception {
        try (ReplicaFixture fixture = new ReplicaFixture()) {
            RequestGauge gauge = TestSystems.gauge();
            RequestHandler<String, String> echo = (request, context) -> CompletableFuture.completedFuture(request);
            ActorRef<ReplicaCommand> replica = fixture.kit.spawn(
                    ReplicaActor.create(
                            REPLICA,
                            TestSystems.spec(5),
                            TestSystems.factories(context -> echo),
                            fixture.host.getRef(),
                            gauge,
                            new FailedStarts()),
                    DispatcherSelector.fromConfig(TestSystems.DISPATCHER));
            fixture.host.expectMessage(new ReplicaNews.Started(REPLICA));
            ReplicaCommand request = new ReplicaCommand.Execute(
                    1,
                    Payload.of("hello"),
                    Duration.ofSeconds(30),
                    fixture.handle.getRef(),
                    1,
                    0,
                    CallContext.NONE,
                    CallChain.NONE);

            gauge.allow(0);
            replica.tell(request);
            fixture.handle.expectMessageClass(RequestRefused.class);
            fixture.expectNothingMore(replica);

            gauge.allow(1);
            fixture.handle.expectMessageClass(SlotOffered.class);
            replica.tell(request);
            assertThat(fixture.expectResponse(1)).isEqualTo("hello");
        }
    }
}

package io.swell.replica.life;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TestSystems;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.host.LateRequests;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.HandleCommand.SlotOffered;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.transport.PayloadChannel;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A handle in one actor system, a replica in another, Artery between them. Only the systems are shared by the tests. */
final class RemoteCallerTest {

    /** Both systems can serialize it. */
    record Letter(String text, int pages) {}

    /** Only the handle's system can serialize it. */
    record Secret(String text) {}

    /** Neither system can serialize it. */
    record Lambda(Runnable task) {}

    private static final Duration LONG = Duration.ofSeconds(60);

    private static final ActorTestKit handleSide = ActorTestKit.create(remote("Letter", "Secret"));
    private static final ActorTestKit replicaSide = ActorTestKit.create(remote("Letter"));

    private final Serialization serialization = SerializationExtension.get(handleSide.system());
    private final TestProbe<HandleCommand> handle = handleSide.createTestProbe(HandleCommand.class);
    private final TestProbe<HostCommand> host = replicaSide.createTestProbe(HostCommand.class);
    private final BlockingQueue<CompletableFuture<Object>> answers = new LinkedBlockingQueue<>();
    private final ActorRef<ReplicaCommand> local = replica();
    private final ActorRef<ReplicaCommand> remote = fromAfar(local);

    private static Config remote(String... bound) {
        Config config = ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster.jmx.enabled = off
                """);
        for (String type : bound) {
            config = config.withFallback(ConfigFactory.parseString("akka.actor.serialization-bindings { \""
                    + RemoteCallerTest.class.getName() + "$" + type + "\" = jackson-cbor }"));
        }
        return config.withFallback(TestSystems.USER_CODE).withFallback(ConfigFactory.load());
    }

    private ActorRef<ReplicaCommand> replica() {
        return replicaSide.spawn(
                ReplicaActor.create(
                        ReplicaFixture.REPLICA,
                        TestSystems.spec(5),
                        TestSystems.factories(context -> new Correspondent()),
                        host.getRef(),
                        TestSystems.gauge(),
                        new FailedStarts()),
                ReplicaActor.props(TestSystems.DISPATCHER));
    }

    private ActorRef<ReplicaCommand> fromAfar(ActorRef<ReplicaCommand> replica) {
        String address = ActorRefResolver.get(replicaSide.system()).toSerializationFormat(replica);
        return ActorRefResolver.get(handleSide.system()).resolveActorRef(address);
    }

    @BeforeEach
    void start() {
        PayloadChannel.get(handleSide.system()); // as a handle does
        host.expectMessage(new ReplicaNews.Started(ReplicaFixture.REPLICA));
    }

    @AfterAll
    static void shutdown() {
        handleSide.shutdownTestKit();
        replicaSide.shutdownTestKit();
    }

    private void call(long id, Object request) throws NotSerializableException {
        Payload payload = Payload.of(request).encode(serialization);
        remote.tell(
                new ReplicaCommand.Execute(id, payload, LONG, handle.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
    }

    @Test
    void carriesRequestAndResponse() throws Exception {
        call(1, new Letter("hello", 1));

        RequestCompleted completed = handle.expectMessageClass(RequestCompleted.class, LONG);
        assertThat(completed.requestId()).isEqualTo(1);
        assertThat(completed.response().decode(serialization)).isEqualTo(new Letter("re: hello", 2));
    }

    @Test
    void runsTheRequestsOfOneFrameInOrder() throws Exception {
        remote.<Object>unsafeUpcast().tell(frameOfTwo(new Letter("unbound", 1), handle.getRef()));

        assertThat(handle.receiveSeveralMessages(2, LONG))
                .extracting(answer -> ((RequestFailed) answer).requestId())
                .containsExactly(1L, 2L);
    }

    private PackedCalls frameOfTwo(Letter letter, ActorRef<HandleCommand> replyTo) throws NotSerializableException {
        Payload payload = Payload.of(letter).encode(serialization);
        LongFunction<ReplicaCommand.Execute> request =
                id -> new ReplicaCommand.Execute(id, payload, LONG, replyTo, 0, 0, CallContext.NONE, CallChain.NONE);
        PackedCalls frame = new PackedCalls(request.apply(1), 1);
        frame.add(request.apply(2), 1);
        return frame;
    }

    @Test
    void aResponseThatCannotBeSerializedFailsTheRequest() throws Exception {
        call(2, new Letter("unbound", 1));

        RequestFailed failed = handle.expectMessageClass(RequestFailed.class, LONG);
        assertThat(failed.requestId()).isEqualTo(2);
        assertThat(failed.errorType()).isEqualTo(HandlerFailed.RESPONSE_UNSENDABLE);
        assertThat(failed.message()).contains(Lambda.class.getName());
    }

    @Test
    void aResponseTooLargeForAFrameArrivesInPieces() throws Exception {
        call(3, new Letter("large", 1));

        RequestCompleted completed = handle.expectMessageClass(RequestCompleted.class, LONG);
        assertThat(completed.requestId()).isEqualTo(3);
        assertThat(completed.response().decode(serialization).toString()).hasSizeGreaterThan(258_048);
    }

    @Test
    void carriesAResponseThatJustFitsAFrame() throws Exception {
        call(4, new Letter("fitting", 1));

        RequestCompleted completed = handle.expectMessageClass(RequestCompleted.class, LONG);
        assertThat(completed.response().encodedSize()).isBetween(257_900, 258_048);
    }

    @Test
    void aRequestThatCannotBeDeserializedFails() throws Exception {
        call(5, new Secret("psst"));

        RequestFailed failed = handle.expectMessageClass(RequestFailed.class, LONG);
        assertThat(failed.requestId()).isEqualTo(5);
        assertThat(failed.errorType()).isEqualTo(HandlerFailed.REQUEST_UNREADABLE);
        assertThat(failed.message()).contains(Secret.class.getName());
    }

    // The local process learns of a free slot first, and would take it again each time. A slot is reserved
    // only briefly, so this test asserts the order of the offers; SlotLineTest drives the time of a reservation.
    @Test
    void aProcessThatWasRefusedGetsTheNextSlotBeforeTheOneThatHadIt() throws Exception {
        TestProbe<HandleCommand> near = replicaSide.createTestProbe(HandleCommand.class);
        Payload waiting = Payload.of(new Letter("wait", 1));
        for (int id = 1; id <= 5; id++) {
            local.tell(new ReplicaCommand.Execute(
                    id, waiting, LONG, near.getRef(), 1, 0, CallContext.NONE, CallChain.NONE));
        }
        Payload letter = Payload.of(new Letter("hello", 1)).encode(serialization);
        remote.tell(
                new ReplicaCommand.Execute(10, letter, LONG, handle.getRef(), 1, 0, CallContext.NONE, CallChain.NONE));
        handle.expectMessage(LONG, new RequestRefused(10, ReplicaFixture.REPLICA, false, true));

        local.tell(new ReplicaCommand.Execute(6, waiting, LONG, near.getRef(), 1, 0, CallContext.NONE, CallChain.NONE));
        near.expectMessage(new RequestRefused(6, ReplicaFixture.REPLICA, false, true));

        answers.take().complete("done");

        near.expectMessageClass(RequestCompleted.class, LONG);
        handle.expectMessage(LONG, new SlotOffered(ReplicaFixture.REPLICA, true));
        remote.tell(new ReplicaCommand.DeclineSlot(handle.getRef()));
        near.expectMessage(new SlotOffered(ReplicaFixture.REPLICA, false));
    }

    @Test
    void aRequestToAReplicaThatHasEndedIsRefused() throws Exception {
        ReplicaId replica = TestSystems.replica("1-ab-2");
        ActorRef<ReplicaCommand> ended = replicaSide.spawn(Behaviors.empty(), LateRequests.nameOf(replica, 1));
        replicaSide.spawn(LateRequests.create(ended.path().parent()));
        replicaSide.stop(ended);
        ActorRef<ReplicaCommand> late = fromAfar(ended);
        Payload request = Payload.of(new Letter("late", 1)).encode(serialization);

        // The first request may arrive before the host answers late requests, so it is repeated, each time with
        // a new handle.
        handle.awaitAssert(LONG, () -> {
            TestProbe<HandleCommand> caller = handleSide.createTestProbe();
            late.tell(new ReplicaCommand.Execute(
                    6, request, LONG, caller.getRef(), 0, 0, CallContext.NONE, CallChain.NONE));
            return caller.expectMessage(Duration.ofMillis(500), new RequestRefused(6, replica, true, false));
        });

        late.<Object>unsafeUpcast().tell(frameOfTwo(new Letter("late", 1), handle.getRef()));
        handle.expectMessage(LONG, new RequestRefused(1, replica, true, false));
        handle.expectMessage(LONG, new RequestRefused(2, replica, true, false));
    }

    private final class Correspondent implements RequestHandler<Letter, Object> {
        @Override
        public CompletionStage<Object> handle(Letter letter, RequestContext context) {
            if (letter.text().equals("wait")) {
                CompletableFuture<Object> answer = new CompletableFuture<>();
                answers.add(answer);
                return answer;
            }
            return CompletableFuture.completedFuture(
                    switch (letter.text()) {
                        case "unbound" -> new Lambda(() -> {});
                        case "large" -> new Letter("x".repeat(300_000), 1);
                        case "fitting" -> new Letter("x".repeat(257_800), 1);
                        default -> new Letter("re: " + letter.text(), letter.pages() + 1);
                    });
        }
    }
}

package io.swell.handle.actor;

import static io.swell.handle.actor.HandleBench.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.serialization.JSerializer;
import akka.serialization.SerializationExtension;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.directory.Routes;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.reports.HandleRegistry;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Handle and replica in two actor systems with Artery between them. */
class RemoteReplicaTest {

    private static final Config REMOTING = ConfigFactory.parseString("""
                    akka.actor.provider = cluster
                    akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                    akka.actor.serializers.incomplete = "io.swell.handle.actor.RemoteReplicaTest$IncompleteSerializer"
                    """).withFallback(ConfigFactory.load());
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** A request type without a serializer. */
    private record Unserializable(Runnable secret) {}

    /** A serializer of the application that lacks a library. */
    static final class IncompleteSerializer extends JSerializer {
        @Override
        public int identifier() {
            return 998;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object value) {
            return new byte[0];
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            throw new AssertionError("no library");
        }
    }

    private final ActorTestKit here = ActorTestKit.create("here", REMOTING);
    private final ActorTestKit there = ActorTestKit.create("there", REMOTING);
    private final TestProbe<RequestOutcome> caller = here.createTestProbe();
    private final TestProbe<ReplicaCommand> replica = there.createTestProbe();
    private final ReplicaId id = new ReplicaId(ECHO, "far");
    private final ReplicaLoad load = new ReplicaLoad(id);
    private final ActorRef<HandleCommand> handle = here.spawn(HandleActor.create(
            new HandleId(ECHO, 1),
            new HandleSettings(SECOND.multipliedBy(20), SECOND, SECOND, SECOND, SECOND, true),
            here.<io.swell.shared.protocol.DirectoryCommand>createTestProbe().getRef(),
            new NoRegistry(),
            System::nanoTime,
            new SplittableRandom(1)));

    @BeforeEach
    void route() {
        routeTo(replica.getRef());
    }

    private void routeTo(ActorRef<ReplicaCommand> actor) {
        String address = ActorRefResolver.get(there.system()).toSerializationFormat(actor);
        ActorRef<ReplicaCommand> far = ActorRefResolver.get(here.system()).resolveActorRef(address);
        RoutingLimits limits = new RoutingLimits(1, -1, Optional.empty());
        handle.tell(new RoutesChanged(new Routes(
                new RunningReplicas(
                        1,
                        Availability.DEPLOYED,
                        "",
                        limits,
                        List.of(load),
                        new WaitingLine(),
                        new CallHistory(),
                        /* tried= */ null),
                Map.of(id, far))));
    }

    @AfterEach
    void close() {
        here.shutdownTestKit();
        there.shutdownTestKit();
    }

    @Test
    void requestAndResponseAreSerializedBetweenNodes() throws Exception {
        handle.tell(Messages.call("hello", Optional.empty(), caller.getRef()));
        Execute execute = replica.expectMessageClass(Execute.class, Duration.ofSeconds(20));
        assertThat(execute.request().decode(SerializationExtension.get(there.system())))
                .isEqualTo("hello");
        Payload response = Payload.of("world").encode(SerializationExtension.get(there.system()));
        execute.replyTo().tell(new RequestCompleted(execute.requestId(), response, false, false));
        caller.expectMessage(Duration.ofSeconds(20), new Completed("world"));
    }

    @Test
    void aRequestThatCannotBeSerializedFailsAndFreesItsSlot() {
        handle.tell(Messages.call(new Unserializable(() -> {}), Optional.empty(), caller.getRef()));
        HandlerFailed failed = caller.expectMessageClass(HandlerFailed.class);
        assertThat(failed.message())
                .startsWith("the request cannot be sent: ")
                .contains(Unserializable.class.getName());
        assertThat(load.reserved()).isZero();
        handle.tell(Messages.call("next", Optional.empty(), caller.getRef()));
        replica.expectMessageClass(Execute.class, Duration.ofSeconds(20));
    }

    @Test
    void aResponseThatCannotBeReadFailsItsCallWithThatReason() throws Exception {
        handle.tell(Messages.call("hello", Optional.empty(), caller.getRef()));
        Execute execute = replica.expectMessageClass(Execute.class, Duration.ofSeconds(20));
        execute.replyTo().tell(new RequestCompleted(execute.requestId(), encodedBy(999, "Gone"), false, false));
        assertThat(caller.expectMessageClass(HandlerFailed.class, Duration.ofSeconds(20))
                        .message())
                .contains("cannot be read")
                .contains("cannot read Gone");
        assertThat(load.reserved()).isZero();
    }

    @Test
    void anErrorWhileAResponseIsDecodedFailsItsCallAndTheHandleGoesOn() throws Exception {
        handle.tell(Messages.call("hello", Optional.empty(), caller.getRef()));
        Execute execute = replica.expectMessageClass(Execute.class, Duration.ofSeconds(20));
        execute.replyTo().tell(new RequestCompleted(execute.requestId(), encodedBy(998, ""), false, false));
        assertThat(caller.expectMessageClass(HandlerFailed.class, Duration.ofSeconds(20)))
                .isEqualTo(new HandlerFailed(
                        ECHO, HandlerFailed.RESPONSE_UNREADABLE, "java.lang.AssertionError: no library"));
        handle.tell(Messages.call("next", Optional.empty(), caller.getRef()));
        replica.expectMessageClass(Execute.class, Duration.ofSeconds(20));
    }

    private static Payload encodedBy(int serializer, String manifest) throws JsonProcessingException {
        String json = "{\"serializerId\":%d,\"manifest\":\"%s\",\"bytes\":\"\"}".formatted(serializer, manifest);
        return new ObjectMapper().readValue(json, Payload.class);
    }

    private static final class NoRegistry implements HandleRegistry {
        @Override
        public void register(HandleId handle, LoadMeter meter, ActorRef<HandleCommand> actor) {}

        @Override
        public void urgent(DeploymentId deployment) {}
    }
}

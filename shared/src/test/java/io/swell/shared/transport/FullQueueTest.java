package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Dropped;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.WireFormat;
import java.io.NotSerializableException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two actor systems with Artery between them, whose queues hold few messages. */
class FullQueueTest {

    private static final String SETTINGS = """
            akka.actor.provider = cluster
            akka.remote.artery {
              canonical { hostname = "127.0.0.1", port = 0 }
              large-message-destinations = ["/system/swell-large-messages"]
              advanced { outbound-message-queue-size = 32, outbound-large-message-queue-size = 8, outbound-lanes = %d }
            }
            """;

    @Test
    void answersArriveAlthoughOtherMessagesFillTheQueue() throws Exception {
        try (Link link = new Link(1)) {
            TestProbe<String> other = link.there.createTestProbe();
            ActorRef<String> farOther = link.far(other.getRef());
            Payload payload = link.payload(10);

            for (int i = 0; i < 3_000; i++) {
                for (int k = 0; k < 100; k++) {
                    farOther.tell("noise");
                }
                link.channel().answer(new RequestCompleted(i, payload, false, false), link.farHandle, () -> {});
            }

            assertThat(link.arrived(3_000)).hasSize(3_000);
        }
    }

    @Test
    void anAnswerThatIsDroppedRightAfterTheStartIsSentAgain() throws Exception {
        try (Link link = new Link(1)) {
            Dropped dropped = Dropped.apply(
                    new RequestCompleted(7, link.payload(10), false, false),
                    "full queue",
                    Adapter.toClassic(link.farHandle));

            link.channel();
            link.here.system().classicSystem().eventStream().publish(dropped);

            assertThat(link.arrived(1)).containsExactly(7L);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 10, 20000", "3, 10, 20000", "1, 100000, 300"})
    void everyAnswerArrivesAlthoughQueuesHoldFew(int lanes, int bytes, int messages) throws Exception {
        try (Link link = new Link(lanes)) {
            Payload payload = link.payload(bytes);
            AtomicInteger waited = new AtomicInteger();
            AtomicInteger sentLater = new AtomicInteger();

            for (int i = 0; i < messages; i++) {
                if (!link.channel()
                        .answer(
                                new RequestCompleted(i, payload, false, false),
                                link.farHandle,
                                sentLater::incrementAndGet)) {
                    waited.incrementAndGet();
                }
            }

            assertThat(link.arrived(messages)).hasSize(messages);
            assertThat(waited).hasPositiveValue();
            link.handle.awaitAssert(() -> assertThat(sentLater).hasValue(waited.get()));
        }
    }

    /** A process that answers, and a handle in another one. */
    private static final class Link implements AutoCloseable {

        final ActorTestKit here;
        final ActorTestKit there;
        final TestProbe<HandleCommand> handle;
        final ActorRef<HandleCommand> farHandle;

        Link(int lanes) {
            here = start("here", lanes);
            there = start("there", lanes);
            PayloadChannel.get(there.system());
            handle = there.createTestProbe();
            farHandle = far(handle.getRef());
        }

        private static ActorTestKit start(String name, int lanes) {
            return ActorTestKit.create(
                    name, ConfigFactory.parseString(SETTINGS.formatted(lanes)).withFallback(ConfigFactory.load()));
        }

        PayloadChannel channel() {
            return PayloadChannel.get(here.system());
        }

        <T> ActorRef<T> far(ActorRef<T> actor) {
            return ActorRefResolver.get(here.system())
                    .resolveActorRef(ActorRefResolver.get(there.system()).toSerializationFormat(actor));
        }

        Payload payload(int bytes) throws NotSerializableException {
            return Payload.of("x".repeat(bytes)).encode(SerializationExtension.get(here.system()), WireFormat.PACKED);
        }

        /** The ids of this many answers, as they arrived. */
        Set<Long> arrived(int answers) {
            Set<Long> ids = new HashSet<>();
            for (int count = 0; count < answers; ) {
                HandleCommand next = handle.receiveMessage();
                List<?> frame = next instanceof PackedCalls.Arrived several ? several.messages() : List.of(next);
                frame.forEach(answer -> ids.add(((RequestCompleted) answer).requestId()));
                count += frame.size();
            }
            return ids;
        }

        @Override
        public void close() {
            here.shutdownTestKit();
            there.shutdownTestKit();
        }
    }
}

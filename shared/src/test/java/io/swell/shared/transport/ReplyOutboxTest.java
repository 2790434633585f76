package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two actor systems with Artery between them. The sender has a short queue, and longer frames than the receiver. */
class ReplyOutboxTest {

    private static final DeploymentId EXPORTS = new DeploymentId("exports");
    private static final int REPLIES = 2_000;
    private static final int[] LARGE = {30_000, 100_000, 500_000, 1_500_000};

    private static ActorTestKit start(String name, String settings) {
        String common = """
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.remote.artery { %s }
                """;
        return ActorTestKit.create(
                name, ConfigFactory.parseString(common.formatted(settings)).withFallback(ConfigFactory.load()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[\"/system/swell-large-messages\"]"})
    void smallAndLargeRepliesAllArriveInOrder(String largeAtReceiver) throws Exception {
        ActorTestKit here = start(
                "here",
                "large-message-destinations = [\"/system/swell-large-messages\"],"
                        + " advanced { maximum-frame-size = 1 MiB, outbound-message-queue-size = 64 }");
        ActorTestKit there = start(
                "there",
                "advanced { maximum-frame-size = 64 KiB, maximum-large-frame-size = 1 MiB },"
                        + " large-message-destinations = " + largeAtReceiver);
        try {
            PayloadChannel.get(there.system());
            TestProbe<byte[]> reader = there.createTestProbe();
            var recipient = Adapter.toClassic(ActorRefResolver.get(here.system())
                    .resolveActorRef(ActorRefResolver.get(there.system()).toSerializationFormat(reader.getRef())));
            ReplyOutbox outbox = PayloadChannel.get(here.system()).newOutbox(EXPORTS);

            for (int i = 0; i < REPLIES; i++) {
                int size =
                        i % 500 >= 496 || i % 500 == 200 ? LARGE[LARGE.length - 1 - i % LARGE.length] : Integer.BYTES;
                byte[] reply = ByteBuffer.allocate(size).putInt(i).array();
                Object sent = size > Integer.BYTES
                        ? EncodedReply.of(reply, EXPORTS, PayloadFormat.get(here.system()))
                        : reply;
                assertThat(outbox.send(sent, size, recipient, null)).isEmpty();
            }

            assertThat(reader.receiveSeveralMessages(REPLIES, Duration.ofSeconds(30)).stream()
                            .map(reply -> ByteBuffer.wrap(reply).getInt()))
                    .containsExactlyElementsOf(
                            IntStream.range(0, REPLIES).boxed().toList());
        } finally {
            here.shutdownTestKit();
            there.shutdownTestKit();
        }
    }
}

package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.WireFormat;
import java.io.NotSerializableException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** An inbox stands for Artery's outbound queue. */
class OpenFramesTest {

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());

    private final OpenFrames frames = new OpenFrames(300);
    private final TestInbox<Object> handle = TestInbox.create("handle");
    private long nowNanos = -5_000_000;

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void messagesShareAFrameUntilItIsFull() throws Exception {
        send(handle, WireFormat.PACKED, 1, 2, 3, 4, 5);

        assertThat(written(handle)).isEqualTo("[[1, 2, 3], [4, 5]]");
    }

    @Test
    void aWrittenFrameTakesNoMore() throws Exception {
        send(handle, WireFormat.PACKED, 1);
        assertThat(written(handle)).isEqualTo("[1]");

        send(handle, WireFormat.PACKED, 2);
        assertThat(written(handle)).isEqualTo("[2]");
    }

    @Test
    void eachReceiverHasItsOwnFrames() throws Exception {
        TestInbox<Object> other = TestInbox.create("other");
        send(handle, WireFormat.PACKED, 1);
        send(other, WireFormat.PACKED, 2);
        send(handle, WireFormat.PACKED, 3);

        assertThat(written(handle)).isEqualTo("[[1, 3]]");
        assertThat(written(other)).isEqualTo("[2]");
    }

    @Test
    void noMessageOvertakesOneThatIsNotPacked() throws Exception {
        send(handle, WireFormat.PACKED, 1);
        send(handle, WireFormat.CBOR, 2);
        send(handle, WireFormat.PACKED, 3, 4);

        assertThat(written(handle)).isEqualTo("[1, 2, [3, 4]]");
    }

    @Test
    void messagesThatAreNotPackedShareNoFrame() throws Exception {
        send(handle, WireFormat.CBOR, 1, 2);

        assertThat(handle.getAllReceived()).hasSize(2).hasOnlyElementsOfType(RequestCompleted.class);
    }

    @Test
    void aLostFrameTakesNoLaterMessageWithIt() throws Exception {
        send(handle, WireFormat.PACKED, 1);
        handle.receiveMessage();
        nowNanos += 2_000_000;
        send(handle, WireFormat.PACKED, 2);

        assertThat(written(handle)).isEqualTo("[2]");
    }

    private void send(TestInbox<Object> to, WireFormat format, long... ids) throws NotSerializableException {
        for (long id : ids) {
            Payload payload = Payload.of("tea").encode(SERIALIZATION, format);
            frames.send(new RequestCompleted(id, payload, false, false), 100, to.getRef(), nowNanos);
        }
    }

    private static String written(TestInbox<Object> queue) {
        return idsOf(queue.getAllReceived().stream().map(OpenFramesTest::copy).toList());
    }

    private static Object copy(Object frame) {
        Serializer serializer = SERIALIZATION.findSerializerFor(frame);
        String manifest = Serializers.manifestFor(serializer, frame);
        return SERIALIZATION
                .deserialize(serializer.toBinary(frame), serializer.identifier(), manifest)
                .get();
    }

    private static String idsOf(List<?> messages) {
        return messages.stream()
                .map(message -> message instanceof PackedCalls.Arrived several
                        ? idsOf(several.messages())
                        : "" + ((RequestCompleted) message).requestId())
                .toList()
                .toString();
    }
}

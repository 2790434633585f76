package io.swell.shared.protocol.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.runs.MessageRun;
import java.io.NotSerializableException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class PackedRunTest {

    record Item(int number) {}

    record Unsendable(Thread thread) {}

    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final PayloadFormat FORMAT = PayloadFormat.get(KIT.system());
    private static final ActorRef<Object> SENDER = KIT.createTestProbe().getRef();

    /** Its texts have a sender. */
    private record Listed(List<?> messages) implements MessageRun {
        @Override
        public int size() {
            return messages.size();
        }

        @Override
        public Object message(int index) {
            return messages.get(index);
        }

        @Override
        public @Nullable ActorRef<Object> sender(int index) {
            return message(index) instanceof String ? SENDER : null;
        }
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static PackedRun.Front pack(Object... messages) throws NotSerializableException {
        return FORMAT.pack(new Listed(List.of(messages)), false);
    }

    private static Object read(PackedRun.Front front) throws NotSerializableException {
        return FORMAT.decode(front.payload().toWire());
    }

    @Test
    void eachMessageArrivesWithItsSender() throws Exception {
        Listed sent = new Listed(List.of(new Item(1), "a", "b", 7L, new Item(2), "c"));

        MessageRun arrived = (MessageRun) read(FORMAT.pack(sent, false));

        assertThat(arrived.size()).isEqualTo(sent.size());
        for (int i = 0; i < sent.size(); i++) {
            assertThat(arrived.message(i)).isEqualTo(sent.message(i));
            assertThat((Object) arrived.sender(i)).isEqualTo(sent.sender(i));
        }
    }

    @Test
    void aRunEndsWhenItIsFullAndBeforeALargeOrUnsendableMessage() throws Exception {
        String large = "x".repeat(100_000);
        Unsendable unsendable = new Unsendable(Thread.currentThread());

        assertThat(pack(Collections.nCopies(64, "x".repeat(5_000)).toArray()).size())
                .isEqualTo(3);
        assertThat(pack("a", "b", large, "c").size()).isEqualTo(2);
        assertThat(read(pack(large, "c"))).isEqualTo(large);
        assertThat(read(pack("a", unsendable, "c"))).isEqualTo("a");
        assertThatThrownBy(() -> pack(unsendable, "c")).isInstanceOf(NotSerializableException.class);
    }

    @Test
    void anUnreadableMessageFailsAloneAndCanBePassedOn() throws Exception {
        Payload unknown = Payload.fromWire(new Payload.Encoded(999, "Gone", new byte[] {1}));

        PackedRun arrived = (PackedRun) read(pack(unknown, Payload.fromWire(FORMAT.encode("a"))));

        assertThatThrownBy(() -> arrived.message(0)).isInstanceOf(UnreadableRequest.class);
        assertThat(arrived.encoded(0).toWire().manifest()).isEqualTo("Gone");
        assertThat(arrived.message(1)).isEqualTo("a");
    }
}

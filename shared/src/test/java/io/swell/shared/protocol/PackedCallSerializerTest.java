package io.swell.shared.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.ReplicaCommand.Routed;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.WireFormat;
import io.swell.shared.protocol.service.ServiceCall;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.OutsideCaller;
import io.swell.shared.trace.ThreadContext;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class PackedCallSerializerTest {

    private static final ActorTestKit KIT = ActorTestKit.create("s");
    private static final Serialization SERIALIZATION = SerializationExtension.get(KIT.system());
    private static final DeclaredType TEXT = PayloadFormat.get(KIT.system()).text();
    private static final ActorRef<HandleCommand> HANDLE = KIT.system().deadLetters();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private static Execute request(String baggage) throws NotSerializableException {
        return new Execute(
                1,
                packed(new ServiceCall("find", List.of(TEXT.of("tea"), TEXT.of(null)))),
                Duration.ofDays(3_650),
                HANDLE,
                2,
                3,
                new CallContext(
                        "id",
                        "p",
                        "s",
                        "find",
                        Map.of("b", baggage),
                        new OutsideCaller("n", Map.of("h", "v")),
                        ThreadContext.NONE),
                CallChain.NONE.through("a").withCycle("a → a").again().withPriority(-1),
                Optional.of(new Routed(
                        4, false, Optional.of(HANDLE.unsafeUpcast()), 1, true, List.of(1L << 33), List.of(12L))));
    }

    private static RequestCompleted response() throws NotSerializableException {
        return new RequestCompleted(
                Long.MAX_VALUE, packed(new ServiceCall.Returned(TEXT.of("tea"))), true, false, 5, 6, Optional.empty());
    }

    @Test
    void everyFieldArrives() throws Exception {
        assertThat(new WireSamples(KIT, SERIALIZATION).all())
                .filteredOn(sample -> sample instanceof Execute || sample instanceof RequestCompleted)
                .hasSize(2)
                .allSatisfy(sample -> isRead(bytesOf(sample), sample));
        isRead(bytesOf(response()), response());
    }

    @Test
    void anyTextArrives() throws Exception {
        for (String text : List.of("", "\0", "größe 😀", "😀".substring(1), "ü".repeat(5_000))) {
            isRead(bytesOf(request(text)), request(text));
        }
    }

    @Test
    void attachmentsArrive() throws Exception {
        Payload large = packed(new ServiceCall.Returned(TEXT.of("x".repeat(70_000))));
        RequestCompleted response = new RequestCompleted(1, large, false, false);

        assertThat(large.hasAttachments()).isTrue();
        isRead(bytesOf(response), response);
    }

    @Test
    void refusesAMessageThatIsCutOffAnywhere() throws Exception {
        byte[] whole = bytesOf(request("x"));
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> SERIALIZATION.deserialize(part, 7305, "q").get())
                    .isInstanceOf(NotSerializableException.class)
                    .hasMessageContaining("cut off");
        }
    }

    private static Payload packed(Object value) throws NotSerializableException {
        return Payload.of(value).encode(SERIALIZATION, WireFormat.PACKED);
    }

    private static byte[] bytesOf(WireMessage message) {
        return SERIALIZATION.serialize(new PackedCalls(message, 0)).get();
    }

    /** Reads it as the second of two in a frame. */
    private static Object read(byte[] bytes, String manifest) {
        ByteBuffer frame = ByteBuffer.allocate(2 * bytes.length).put(bytes).put(bytes);
        return ((PackedCalls.Arrived)
                        SERIALIZATION.deserialize(frame.array(), 7305, manifest).get())
                .messages()
                .get(1);
    }

    private static void isRead(byte[] bytes, WireMessage expected) {
        assertThat(Spelled.out(read(bytes, expected instanceof Execute ? "q" : "r")))
                .isEqualTo(Spelled.out(expected));
    }
}

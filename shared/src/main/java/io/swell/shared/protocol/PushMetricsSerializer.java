package io.swell.shared.protocol;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializationExtension;
import akka.serialization.SerializerWithStringManifest;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.columns.ReportFormat;
import java.io.NotSerializableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Encodes {@link PushMetrics}, which each process sends in each interval, directly in the transport's buffers.
 *
 * <pre>
 * pusher        as text
 * directory     as text
 * readings      their length, then CBOR; empty for none
 * report        {@link ReportFormat}
 * </pre>
 *
 * Throws {@link NotSerializableException} for damaged messages. The transport logs and drops them, and the sender,
 * which gets no answer, sends another one.
 *
 * <p>As CBOR, a row costs 24 to 52 bytes; here about 7. Differences to the previous report would save 3 more, but make
 * a lost report dearer, and compressed CBOR is no faster.
 */
final class PushMetricsSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {

    private static final int IDENTIFIER = 7301;

    private static final String MANIFEST = "report";

    /** Usual size of two refs, process and numbers. */
    private static final int HEAD_BYTES = 128;

    private final ExtendedActorSystem system;

    PushMetricsSerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        asPush(message);
        return MANIFEST;
    }

    @Override
    public byte[] toBinary(Object message) {
        PushMetrics push = asPush(message);
        byte[] readings = encode(push.readings());
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES
                + readings.length
                + 4
                        * (text(push.pusher()).length()
                                + text(push.directory()).length()
                                + push.report().process().address().length())
                + ReportFormat.bytes(push.report().names(), push.report().load()));
        write(push, readings, out);
        return Arrays.copyOf(out.array(), out.position());
    }

    @Override
    public void toBinary(Object message, ByteBuffer buffer) {
        PushMetrics push = asPush(message);
        write(push, encode(push.readings()), buffer);
    }

    private byte[] encode(Readings readings) {
        return readings.equals(Readings.NONE)
                ? new byte[0]
                : SerializationExtension.get(system).serialize(readings).get();
    }

    private void write(PushMetrics push, byte[] readings, ByteBuffer buffer) {
        ByteOrder before = buffer.order();
        buffer.order(ByteOrder.LITTLE_ENDIAN);
        try {
            ReportFormat.writeText(text(push.pusher()), buffer);
            ReportFormat.writeText(text(push.directory()), buffer);
            ReportFormat.writeBytes(readings, buffer);
            ReportFormat.write(push.report(), buffer);
        } finally {
            buffer.order(before);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer buffer, String manifest) throws NotSerializableException {
        if (!manifest.equals(MANIFEST)) {
            throw new NotSerializableException("manifest of a report must be " + MANIFEST + ", was: " + manifest);
        }
        ByteOrder before = buffer.order();
        buffer.order(ByteOrder.LITTLE_ENDIAN);
        try {
            return read(buffer);
        } catch (BufferUnderflowException e) {
            throw refusal("a report must not end before its rows", e);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw refusal("a report cannot be read: " + e.getMessage(), e);
        } finally {
            buffer.order(before);
        }
    }

    private PushMetrics read(ByteBuffer in) {
        ActorRef<PusherCommand> pusher = ref(ReportFormat.readText(in));
        ActorRef<DirectoryCommand> directory = ref(ReportFormat.readText(in));
        Readings readings = decode(ReportFormat.readBytes(in, "bytes of the readings"));
        return new PushMetrics(ReportFormat.read(in), pusher, directory, readings);
    }

    private Readings decode(byte[] bytes) {
        if (bytes.length == 0) {
            return Readings.NONE;
        }
        var read = SerializationExtension.get(system).deserialize(bytes, Readings.class);
        if (read.isFailure()) {
            throw new IllegalArgumentException(
                    "its readings are damaged", read.failed().get());
        }
        return read.get();
    }

    private static PushMetrics asPush(Object message) {
        if (message instanceof PushMetrics push) {
            return push;
        }
        throw new IllegalArgumentException(
                "message must be a PushMetrics, was: " + message.getClass().getName());
    }

    private String text(ActorRef<?> ref) {
        return resolver().toSerializationFormat(ref);
    }

    private <T> ActorRef<T> ref(String text) {
        return resolver().resolveActorRef(text);
    }

    /** Created when needed: serializers are created before the system can have extensions. */
    private ActorRefResolver resolver() {
        return ActorRefResolver.get(Adapter.toTyped(system));
    }

    private static NotSerializableException refusal(String why, Exception cause) {
        NotSerializableException refusal = new NotSerializableException(why);
        refusal.initCause(cause);
        return refusal;
    }
}

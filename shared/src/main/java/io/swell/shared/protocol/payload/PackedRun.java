package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.runs.MessageRun;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A run of messages between JVMs. Each message is encoded as it would be alone, and is decoded only when it is asked for. A serializer, a
 * manifest or a sender that repeats is written once.
 */
public final class PackedRun implements MessageRun {

    /** The payload of so many messages from the front of a run. That of one is the message itself. */
    public record Front(Payload payload, int size) {}

    /** Used in place of the id of an Akka serializer. */
    static final int IDENTIFIER = 7320;

    /** A run ends at this size, and a larger message travels alone. So a run needs no connection for large messages. */
    private static final int FULL_BYTES = 12 * 1_024;

    private static final int EXPECTED_BYTES = 32;

    private final PayloadFormat format;
    private final List<Encoded> messages = new ArrayList<>();
    private final List<@Nullable ActorRef<Object>> senders = new ArrayList<>();

    PackedRun(byte[] bytes, PayloadFormat format, ActorRefResolver refs) {
        this.format = format;
        PackedInput in = new PackedInput(ByteBuffer.wrap(bytes));
        int serializer = 0;
        String manifest = "";
        ActorRef<Object> sender = null;
        while (in.flag()) {
            if (in.flag()) {
                serializer = (int) in.number();
                manifest = in.text();
            }
            if (in.flag()) {
                String path = in.text();
                sender = path.isEmpty() ? null : refs.resolveActorRef(path);
            }
            messages.add(new Encoded(serializer, manifest, in.bytes()));
            senders.add(sender);
        }
    }

    /** Stops before a message that is large or cannot be encoded, and throws only for the first. */
    static Front write(MessageRun run, PayloadFormat format, PayloadFormat.Receiver receiver, ActorRefResolver refs)
            throws NotSerializableException {
        Encoded first = encode(run, 0, format, receiver);
        PackedOutput out = new PackedOutput(EXPECTED_BYTES * run.size());
        Encoded before = null;
        Encoded next = first;
        int size = 0;
        while (next != null
                && next.bytes().length <= FULL_BYTES
                && next.attachments().isEmpty()) {
            out.flag(true);
            writeKind(next, before, out);
            writeSender(run.sender(size), size == 0 ? null : run.sender(size - 1), refs, out);
            out.bytes(next.bytes());
            size++;
            before = next;
            try {
                next = size < run.size() && out.size() < FULL_BYTES ? encode(run, size, format, receiver) : null;
            } catch (Throwable failsAgainAtTheFront) {
                next = null;
            }
        }
        out.flag(false);
        return size > 1
                ? new Front(Payload.packed(new Encoded(IDENTIFIER, "run", out.toBytes())), size)
                : new Front(Payload.packed(first), 1);
    }

    private static Encoded encode(MessageRun run, int index, PayloadFormat format, PayloadFormat.Receiver receiver)
            throws NotSerializableException {
        try {
            Object message = run.message(index);
            return message instanceof Payload encoded ? encoded.toWire() : format.encode(message, receiver);
        } catch (UnreadableRequest e) {
            throw new IllegalArgumentException("a run that has arrived cannot be packed again", e);
        }
    }

    private static void writeKind(Encoded message, @Nullable Encoded before, PackedOutput out) {
        boolean differs = before == null
                || before.serializerId() != message.serializerId()
                || !before.manifest().equals(message.manifest());
        out.flag(differs);
        if (differs) {
            out.number(message.serializerId());
            out.text(message.manifest());
        }
    }

    private static void writeSender(
            @Nullable ActorRef<Object> sender,
            @Nullable ActorRef<Object> before,
            ActorRefResolver refs,
            PackedOutput out) {
        boolean differs = !Objects.equals(sender, before);
        out.flag(differs);
        if (differs) {
            out.text(sender == null ? "" : refs.toSerializationFormat(sender));
        }
    }

    @Override
    public int size() {
        return messages.size();
    }

    @Override
    public Object message(int index) throws UnreadableRequest {
        try {
            return format.decode(messages.get(index));
        } catch (NotSerializableException e) {
            throw new UnreadableRequest(e);
        } catch (Throwable e) { // an error of the message's class or serializer
            throw new UnreadableRequest("cannot read " + messages.get(index).manifest() + ": " + e);
        }
    }

    /** The message for a JVM that only passes it on, and may lack its class. */
    public Payload encoded(int index) {
        return Payload.fromWire(messages.get(index));
    }

    @Override
    public @Nullable ActorRef<Object> sender(int index) {
        return senders.get(index);
    }
}

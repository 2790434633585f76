package io.swell.shared.transport;

import akka.actor.ExtendedActorSystem;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.SerializerWithStringManifest;
import akka.serialization.Serializers;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.payload.PackedInput;
import io.swell.shared.protocol.payload.PackedOutput;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.transport.ParkedReplies.Parked;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/**
 * Writes an {@link EncodedReply}, a {@link ReplyTicket} or a {@link CountedReply}, and reads it as the reply. The manifest of the first is
 * its wrapper.
 */
public final class ReplySerializer extends SerializerWithStringManifest {

    static final int IDENTIFIER = 7307;

    private static final int EXPECTED_HEAD_BYTES = 128;

    private static final String TICKET = "TICKET";
    private static final String COUNTED = "COUNTED";
    private static final String QUESTION = "QUESTION";

    private static final class Listener {
        volatile BiConsumer<DeploymentId, String> onUnreadable = (deployment, why) -> {};

        static Listener of(LastingNode node) {
            return node.keep(Listener.class, Listener::new);
        }
    }

    private final ExtendedActorSystem system;

    ReplySerializer(ExtendedActorSystem system) {
        this.system = system;
    }

    /** Sets the listener for each reply that this node cannot read. Akka logs it. */
    public static void onUnreadable(LastingNode node, BiConsumer<DeploymentId, String> listener) {
        Listener.of(node).onUnreadable = listener;
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        if (message instanceof CountedReply) {
            return COUNTED;
        } else if (message instanceof CountedReply.Question) {
            return QUESTION;
        }
        return message instanceof EncodedReply reply ? reply.wrapper().name() : TICKET;
    }

    @Override
    public byte[] toBinary(Object message) {
        if (message instanceof CountedReply counted) {
            return toBinary(counted.counter(), counted.message());
        }
        if (message instanceof CountedReply.Question question) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(question.counter())
                    .putLong(question.incarnation())
                    .array();
        }
        if (message instanceof ReplyTicket ticket) {
            PackedOutput out = new PackedOutput(EXPECTED_HEAD_BYTES);
            out.text(ticket.deployment().name());
            out.number(ticket.id());
            return out.toBytes();
        }
        EncodedReply reply = (EncodedReply) message;
        PackedOutput out = new PackedOutput(EXPECTED_HEAD_BYTES + reply.size());
        out.text(reply.deployment().name());
        out.number(reply.ticket());
        write(reply.content(), out);
        if (reply.cause() != null) {
            write(reply.cause(), out);
        }
        return out.toBytes();
    }

    private byte[] toBinary(long counter, Object reply) {
        Serializer serializer = SerializationExtension.get(system).findSerializerFor(reply);
        byte[] bytes = serializer.toBinary(reply);
        PackedOutput out = new PackedOutput(EXPECTED_HEAD_BYTES + bytes.length);
        out.number(counter);
        write(new Encoded(serializer.identifier(), Serializers.manifestFor(serializer, reply), bytes), out);
        return out.toBytes();
    }

    /** A reply that cannot be read has arrived all the same, and Akka logs it. */
    private Object readCounted(PackedInput in) {
        ArrivedReplies.of(system).add(in.number());
        Encoded reply = read(in);
        return SerializationExtension.get(system)
                .deserialize(reply.bytes(), reply.serializerId(), reply.manifest())
                .get();
    }

    private static void write(Encoded value, PackedOutput out) {
        out.number(value.serializerId());
        out.text(value.manifest());
        out.bytes(value.bytes());
    }

    private static Encoded read(PackedInput in) {
        return new Encoded((int) in.number(), in.text(), in.bytes());
    }

    private Object withCause(Object failure, Encoded cause) {
        try {
            return EncodedReply.withCause(
                    failure, (Throwable) PayloadFormat.get(system).decode(cause));
        } catch (NotSerializableException keepsItsText) {
            return failure;
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        if (manifest.equals(QUESTION)) {
            return new CountedReply.Question(buffer.getLong(), buffer.getLong());
        }
        PackedInput in = new PackedInput(buffer);
        if (manifest.equals(COUNTED)) {
            return readCounted(in);
        }
        String deployment = in.text();
        long ticket = in.number();
        if (manifest.equals(TICKET)) {
            return redeem(deployment, ticket);
        }
        Encoded content = read(in);
        try {
            Object reply = EncodedReply.Wrapper.valueOf(manifest)
                    .around(PayloadFormat.get(system).decode(content));
            if (in.hasMore()) {
                reply = withCause(reply, read(in));
            }
            return ticket == 0 ? reply : new Parked(ticket, reply, "");
        } catch (NotSerializableException | LinkageError e) { // Akka would end the process for an error
            String why = String.valueOf(e.getMessage());
            if (ticket != 0) {
                return new Parked(ticket, null, why);
            }
            throw lost(deployment, why);
        }
    }

    private Object redeem(String deployment, long ticket) throws NotSerializableException {
        Parked parked = ParkedReplies.of(system).take(ticket);
        Object reply = parked == null ? null : parked.reply();
        if (reply == null) {
            throw lost(
                    deployment,
                    parked == null ? "it is large, and did not get through to this node" : parked.problem());
        }
        return reply;
    }

    private NotSerializableException lost(String deployment, String cause) {
        DeploymentId id = new DeploymentId(deployment);
        String why = "a reply of " + id + " is lost: " + cause;
        Listener.of(LastingNode.get(system)).onUnreadable.accept(id, why);
        return new NotSerializableException(why);
    }
}

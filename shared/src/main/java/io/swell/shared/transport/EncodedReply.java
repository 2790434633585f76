package io.swell.shared.transport;

import akka.actor.ActorRef;
import akka.actor.Status;
import akka.pattern.StatusReply;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * A reply of a router's actor that Akka could not serialize. {@link ReplySerializer} reads it as the reply itself, so it goes straight to
 * any actor or ask.
 *
 * @param recipient null unless it is too large for that, and goes to {@link LargeMessages}
 */
public record EncodedReply(DeploymentId deployment, Wrapper wrapper, Encoded content, @Nullable ActorRef recipient) {

    /** Akka's classes around a result. Messages contain these names. */
    public enum Wrapper {
        NONE,
        STATUS_REPLY,
        STATUS;

        public static Wrapper of(Object reply) {
            if (reply instanceof StatusReply<?> status && status.isSuccess() && status.getValue() != null) {
                return STATUS_REPLY;
            }
            return reply instanceof Status.Success success && success.status() != null ? STATUS : NONE;
        }

        public Object open(Object reply) {
            return switch (this) {
                case NONE -> reply;
                case STATUS_REPLY -> ((StatusReply<?>) reply).getValue();
                case STATUS -> ((Status.Success) reply).status();
            };
        }

        Object around(Object content) {
            return switch (this) {
                case NONE -> content;
                case STATUS_REPLY -> StatusReply.success(content);
                case STATUS -> new Status.Success(content);
            };
        }
    }

    /** What a large one is read as. */
    record Addressed(Object reply, ActorRef recipient) {}

    public static EncodedReply of(Object reply, DeploymentId deployment, PayloadFormat format)
            throws NotSerializableException {
        Wrapper wrapper = Wrapper.of(reply);
        return new EncodedReply(deployment, wrapper, format.encode(wrapper.open(reply)), null);
    }

    EncodedReply addressedTo(ActorRef actor) {
        return new EncodedReply(deployment, wrapper, content, actor);
    }
}

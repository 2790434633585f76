package io.swell.shared.transport;

import akka.actor.Status;
import akka.pattern.StatusReply;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.payload.Payload.Encoded;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.NotSerializableException;
import org.jspecify.annotations.Nullable;

/**
 * A reply of a router's actor that Akka could not serialize, or would drop for its size. {@link ReplySerializer} reads it as the reply itself, so it goes straight to
 * any actor or ask.
 *
 * @param cause null unless the content is a failure, of whose exception Akka sends only the text
 * @param ticket 0 unless it is too large for that, and {@link LargeMessages} parks it for the {@link ReplyTicket} with this id
 */
public record EncodedReply(
        DeploymentId deployment,
        Wrapper wrapper,
        Encoded content,
        @Nullable Encoded cause,
        long ticket) {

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

    public static EncodedReply of(Object reply, DeploymentId deployment, PayloadFormat format)
            throws NotSerializableException {
        return of(reply, format.encode(Wrapper.of(reply).open(reply)), deployment, format);
    }

    /** The same, but it refuses a reply whose copy would lose something. */
    public static EncodedReply whole(Object reply, DeploymentId deployment, PayloadFormat format)
            throws NotSerializableException {
        return of(reply, format.encodeWhole(Wrapper.of(reply).open(reply)), deployment, format);
    }

    private static EncodedReply of(Object reply, Encoded content, DeploymentId deployment, PayloadFormat format)
            throws NotSerializableException {
        Throwable cause = causeOf(reply);
        return new EncodedReply(deployment, Wrapper.of(reply), content, cause == null ? null : format.encode(cause), 0);
    }

    /** The exception in one of Akka's classes for a failure; null for any other reply, and for a mere text. */
    public static @Nullable Throwable causeOf(Object reply) {
        if (reply instanceof StatusReply<?> status && status.isError()) {
            return status.getError() instanceof StatusReply.ErrorMessage ? null : status.getError();
        }
        return reply instanceof Status.Failure failure ? failure.cause() : null;
    }

    static Object withCause(Object failure, Throwable cause) {
        return failure instanceof StatusReply ? StatusReply.error(cause) : new Status.Failure(cause);
    }

    /** Of what is encoded, in bytes. */
    public int size() {
        return content.bytes().length + (cause == null ? 0 : cause.bytes().length);
    }

    EncodedReply aheadOf(ReplyTicket later) {
        return new EncodedReply(deployment, wrapper, content, cause, later.id());
    }
}

package io.swell;

import io.swell.handle.CallOptions;
import io.swell.handle.DeploymentHandle;
import io.swell.service.outside.JsonStream;
import io.swell.service.outside.OutsideCalls;
import io.swell.service.outside.OutsideReply;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.service.SplitJson;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/**
 * Calls a service or a handler with JSON. The replica converts it by the declared types, so this process needs none of their
 * classes. Calls fail and are cancelled as those of a {@link DeploymentHandle}. Thread-safe.
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class JsonClient implements AutoCloseable {

    /** What a replica answered. */
    public sealed interface Reply {}

    /** The result; {@code null} as text if there is none. */
    public record Returned(String json) implements Reply {}

    /** The method or handler has answered with a stream. It keeps its slot until it ends, so read it or {@link #discard} it. */
    public static final class Streaming implements Reply {

        private final JsonStream stream;

        private Streaming(JsonStream stream) {
            this.stream = stream;
        }

        /**
         * The elements, each as one line of JSON, for one subscriber that comes within 30 seconds. Errors are {@link
         * ThrewInStream} or {@link io.swell.handle.RequestFailure}.
         */
        public Flow.Publisher<String> elements() {
            return stream.read(SplitJson::json, ThrewInStream::new);
        }

        /** Cancels the stream, unless it has a subscriber. */
        public void discard() {
            stream.discard();
        }
    }

    /** Ends a stream whose publisher has failed with an exception that is an answer. */
    public static final class ThrewInStream extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient Threw threw;

        private ThrewInStream(JsonCall.Reply reply) {
            super(reply.thrown() + ": " + reply.refusal(), null, false, false);
            this.threw = threwOf(OutsideReply.ExpectedException.in(reply));
        }

        public Threw threw() {
            return threw;
        }
    }

    /**
     * The method threw an exception that is an answer: one of the application that it declares, or one that is {@code Expected}.
     *
     * @param type simple name of the declared class
     * @param fields a JSON object with the fields of that class
     * @param status of HTTP, from 400 to 499
     */
    public record Threw(String type, String message, String fields, int status) implements Reply {}

    /** The JSON does not fit the declared types; the method has not run. The reason is one line that names the place. */
    public record Refused(String why) implements Reply {}

    /** The deployment has no such method, or needs the name of one; user code has not run. */
    public record UnknownMethod(String why) implements Reply {}

    private final OutsideCalls calls;

    JsonClient(OutsideCalls calls) {
        this.calls = calls;
    }

    /**
     * Calls a method. {@code Key} and {@code Idempotent} apply; a key in the options comes first. If this process does not
     * {@linkplain Swell#describe know the interface}, they apply from the method's first answer on.
     *
     * @param method empty for a handler, or for the only method of a service
     * @param json the only argument, or an object with the arguments by name, or an array of them; blank for none
     */
    public CompletionStage<Reply> call(CallOptions options, String method, String json) {
        CompletableFuture<OutsideReply> call = calls.call(options, method, JsonCall.of(json));
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        var _ = call.whenComplete((answer, failure) -> {
            if (failure != null) {
                reply.completeExceptionally(failure);
            } else if (!reply.complete(replyOf(answer)) && answer instanceof JsonStream unread) {
                unread.discard();
            }
        });
        var unusedToo = reply.whenComplete((answer, failure) -> call.cancel(false));
        return reply;
    }

    private static Reply replyOf(OutsideReply answer) {
        return switch (answer) {
            case OutsideReply.Result result -> new Returned(result.value().json());
            case JsonStream stream -> new Streaming(stream);
            case OutsideReply.ExpectedException thrown -> threwOf(thrown);
            case OutsideReply.WrongInput wrong -> new Refused(wrong.why());
            case OutsideReply.NoSuchMethod unknown -> new UnknownMethod(unknown.why());
        };
    }

    private static Threw threwOf(OutsideReply.ExpectedException thrown) {
        return new Threw(thrown.type(), thrown.message(), thrown.fields(), thrown.status());
    }

    /** Accepts no more calls. Those under way are answered. */
    @Override
    public void close() {
        calls.close();
    }
}

package io.swell.service.outside;

import akka.actor.typed.ActorSystem;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.calls.StreamFormat;
import io.swell.shared.json.JsonResults;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.shared.protocol.service.SplitJson;
import java.io.NotSerializableException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stream that a call from outside the cluster has opened, for one subscriber. It keeps its slot until it ends, so it must be read
 * or discarded.
 */
public final class JsonStream implements OutsideReply {

    private final DeploymentHandle<?, ?> handle;
    private final ActorSystem<?> system;
    private final CompletableFuture<?> call;
    private final BinaryKind kind;
    private final DeclaredType elements;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    JsonStream(DeploymentHandle<?, ?> handle, ActorSystem<?> system, CompletableFuture<?> call, BinaryKind kind) {
        PayloadFormat format = PayloadFormat.get(system);
        this.handle = handle;
        this.system = system;
        this.call = call;
        this.kind = kind;
        this.elements = kind == BinaryKind.NONE ? format.text() : JsonResults.pieces(format);
    }

    /** Whether its elements are the pieces of a file. */
    public BinaryKind kind() {
        return kind;
    }

    /**
     * The elements.
     *
     * @param declared makes the error for an exception that is an answer
     */
    public <T> Flow.Publisher<T> read(Function<SplitJson, T> convert, Function<JsonCall.Reply, Throwable> declared) {
        StreamFormat.Content<T> content = new StreamFormat.Content<>() {
            @Override
            public T element(TypedValue element) throws NotSerializableException {
                Object value = Objects.requireNonNull(element.as(elements));
                return convert.apply(value instanceof SplitJson piece ? piece : SplitJson.of((String) value));
            }

            @Override
            public Throwable error(@Nullable Object response, @Nullable Throwable failure) {
                if (response instanceof JsonCall.Reply reply) {
                    return declared.apply(reply);
                }
                return failure != null ? failure : new IllegalStateException("not a part of a stream: " + response);
            }
        };
        return subscriber -> subscribe(content, Objects.requireNonNull(subscriber, "a subscriber must not be null"));
    }

    private <T> void subscribe(StreamFormat.Content<T> content, Flow.Subscriber<? super T> subscriber) {
        if (!isTaken.getAndSet(true)) {
            handle.read(call, content, subscriber);
            return;
        }
        SubmissionPublisher<T> failed = new SubmissionPublisher<>(system.executionContext(), 1);
        failed.closeExceptionally(new IllegalStateException("the stream has a subscriber already, or was discarded"));
        failed.subscribe(subscriber);
    }

    /** Cancels the stream, unless it has a subscriber. */
    public void discard() {
        if (!isTaken.getAndSet(true)) {
            handle.discard(call);
        }
    }
}

package io.swell.service.client;

import akka.actor.typed.ActorSystem;
import io.swell.handle.DeploymentHandle;
import io.swell.handle.StreamFormat;
import io.swell.shared.protocol.JsonCall;
import io.swell.shared.protocol.payload.DeclaredType;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import java.io.NotSerializableException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The stream that a call in JSON has opened, for one subscriber. */
public final class JsonStream implements Flow.Publisher<String>, StreamFormat.Content<String> {

    private final DeploymentHandle<?, ?> handle;
    private final ActorSystem<?> system;
    private final CompletableFuture<?> call;
    private final Function<JsonCall.Reply, Throwable> declared;
    private final DeclaredType text;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    /** @param declared makes the error for an exception that the method declares */
    public JsonStream(
            DeploymentHandle<?, ?> handle,
            ActorSystem<?> system,
            CompletableFuture<?> call,
            Function<JsonCall.Reply, Throwable> declared) {
        this.handle = handle;
        this.system = system;
        this.call = call;
        this.declared = declared;
        this.text = PayloadFormat.get(system).text();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super String> subscriber) {
        Objects.requireNonNull(subscriber, "a subscriber must not be null");
        if (!isTaken.getAndSet(true)) {
            handle.read(call, this, subscriber);
            return;
        }
        SubmissionPublisher<String> failed = new SubmissionPublisher<>(system.executionContext(), 1);
        failed.closeExceptionally(new IllegalStateException("the stream has a subscriber already, or was discarded"));
        failed.subscribe(subscriber);
    }

    /** Cancels the stream, unless it has a subscriber. */
    public void discard() {
        if (!isTaken.getAndSet(true)) {
            handle.discard(call);
        }
    }

    @Override
    public String element(TypedValue element) throws NotSerializableException {
        return (String) Objects.requireNonNull(element.as(text));
    }

    @Override
    public Throwable error(@Nullable Object response, @Nullable Throwable failure) {
        if (response instanceof JsonCall.Reply reply) {
            return declared.apply(reply);
        }
        return failure != null ? failure : new IllegalStateException("not a part of a stream: " + response);
    }
}

package io.swell.shared.transport;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.PayloadFormat;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.payload.ValueTooLarge;
import io.swell.shared.protocol.service.StreamCall;
import io.swell.shared.protocol.service.Thrown;
import io.swell.shared.text.Failures;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The publisher's end of a stream. A {@link StreamReader} asks for one part at a time, by an ordinary request. So parts keep their
 * order, and wait in the {@link PayloadChannel} when a connection is full.
 *
 * <p>It ends when the reader does, since news of its own end could overtake the last part. It also waits for a
 * publisher that writes in {@code subscribe}, so that the writer keeps its slot for as long as it runs.
 */
public final class StreamSender extends AbstractBehavior<Object> {

    /** The request for which a stream is sent. As an executor it runs the publisher's methods, which may block. */
    public interface Owner extends Executor {

        /** Runs such a method, on a thread of the executor. */
        default void within(Runnable userCode) {
            userCode.run();
        }

        /** A reader in this process is about to get the element itself. */
        default void passesLocally(TypedValue element) {}

        /** The stream has failed with an error that is no answer. */
        default void failed(Throwable failure) {}

        /** The stream ends before its publisher does. Must not block. */
        default void cancelled() {}
    }

    /** How long a stream waits for its reader; Akka's default for stream refs. */
    static final Duration READER_TIMEOUT = Duration.ofSeconds(30);

    /** Fits an ordinary message. A larger element is a part of its own. */
    private static final int PART_BYTES = 48 * 1_024;

    private static final int ELEMENT_OVERHEAD = 48;
    private static final int MOST_AHEAD = 256;

    /** Within a process the size of elements is not known. */
    private static final int MOST_AHEAD_LOCALLY = 32;

    private enum Signal {
        COMPLETED,
        SUBSCRIBE_RETURNED,
        READER_ENDED,
        READER_IS_DUE
    }

    private record Element(Object value) {}

    private record Failed(Throwable failure) {}

    private final OutgoingStream stream;
    private final Owner owner;
    private final PayloadChannel channel;

    /** Answers that wait for the connection or travel in pieces; they need no repetition. */
    private final AtomicInteger unsent = new AtomicInteger();

    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final Deque<TypedValue> buffer = new ArrayDeque<>();

    /** The latest request to the publisher; the next one must wait for it. */
    private CompletableFuture<Flow.Subscription> requesting = subscription;

    private @Nullable ActorRef<HandleCommand> reader;
    private @Nullable HandleCommand lastAnswer;
    private @Nullable LongFunction<HandleCommand> failure;
    private boolean isCompleted;
    private boolean hasPublisherEnded;
    private boolean isInSubscribe = true;
    private boolean hasReaderEnded;
    private long asked;
    private long answered;
    private int requested;
    private int mostAhead = 1;

    public static Behavior<Object> create(OutgoingStream stream, Owner owner) {
        return Forgetful.setup(context -> new StreamSender(context, stream, owner));
    }

    private StreamSender(ActorContext<Object> context, OutgoingStream stream, Owner owner) {
        super(context);
        this.stream = stream;
        this.owner = owner;
        this.channel = PayloadChannel.get(context.getSystem());
        context.setReceiveTimeout(READER_TIMEOUT, Signal.READER_IS_DUE);
        ActorRef<Object> self = context.getSelf();
        owner.execute(() -> {
            guarded(self, () -> stream.publisher().subscribe(new Forwarder(self, subscription)));
            self.tell(Signal.SUBSCRIBE_RETURNED);
        });
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onMessage)
                .onSignal(PostStop.class, signal -> {
                    cancel();
                    return this;
                })
                .build();
    }

    private Behavior<Object> onMessage(Object message) {
        if (message instanceof Abandon || message == Signal.READER_ENDED || message == Signal.READER_IS_DUE) {
            cancel();
        } else if (message == Signal.SUBSCRIBE_RETURNED) {
            isInSubscribe = false;
        }
        if (hasReaderEnded) {
            return isInSubscribe ? this : Behaviors.stopped();
        } else if (message instanceof Execute request) {
            onRequest(request);
        } else if (isCompleted || failure != null) {
            return this;
        } else if (message instanceof Element element) {
            onElement(element.value());
        } else if (message instanceof Failed failed) {
            hasPublisherEnded = true;
            onFailure(Failures.unwrap(failed.failure()));
        } else if (message == Signal.COMPLETED) {
            hasPublisherEnded = true;
            isCompleted = true;
        }
        if (reader != null) {
            answer(reader);
            requestMore();
        }
        return this;
    }

    private void onRequest(Execute request) {
        if (reader == null) {
            reader = request.replyTo();
            getContext().cancelReceiveTimeout();
            getContext().watchWith(reader, Signal.READER_ENDED);
        }
        if (request.requestId() == answered
                && lastAnswer != null
                && unsent.get() == 0
                && request.replyTo().equals(reader)) {
            send(lastAnswer, request.replyTo()); // it may have been lost with a connection
        }
        asked = Math.max(asked, request.requestId());
    }

    private void onElement(Object value) {
        if (requested-- == 0) {
            onFailure(new IllegalStateException("the publisher sent more elements than were requested"));
            return;
        }
        try {
            TypedValue element = stream.elements().of(value);
            if (isReaderLocal()) {
                owner.passesLocally(element);
                mostAhead = MOST_AHEAD_LOCALLY;
            } else {
                element = element.encoded();
                int fitting = Math.max(1, PART_BYTES / sizeOf(element));
                mostAhead = Math.min(fitting, Math.min(MOST_AHEAD, mostAhead + 1));
            }
            buffer.add(element);
        } catch (NotSerializableException e) {
            owner.failed(e);
            String type =
                    e instanceof ValueTooLarge ? HandlerFailed.RESPONSE_TOO_LARGE : HandlerFailed.RESPONSE_UNSENDABLE;
            failure = id -> new RequestFailed(id, type, Failures.message(e), false);
        }
    }

    private void onFailure(Throwable thrown) {
        Object error = stream.errors().apply(thrown);
        if (!(error instanceof Thrown described)) {
            failure = id -> response(id, error);
            return;
        }
        owner.failed(thrown);
        // Its qualified name would tell the caller that nothing has run.
        String type = Failures.type(thrown).replace(HandlerFailed.TRY_AGAIN, "TryAgain");
        failure = id -> new RequestFailed(
                id,
                type,
                Failures.message(thrown),
                false,
                false,
                Optional.of(
                        described.encode(SerializationExtension.get(getContext().getSystem()))));
    }

    private void answer(ActorRef<HandleCommand> to) {
        if (asked == answered) {
            return;
        } else if (!buffer.isEmpty() || isCompleted) {
            lastAnswer = response(asked, nextPart());
        } else if (failure != null) {
            lastAnswer = failure.apply(asked);
        } else {
            return;
        }
        answered = asked;
        send(lastAnswer, to);
    }

    private void send(HandleCommand answer, ActorRef<HandleCommand> to) {
        if (!channel.answer(answer, to, unsent::decrementAndGet)) {
            unsent.incrementAndGet();
        }
    }

    private StreamCall.Part nextPart() {
        List<TypedValue> elements = new ArrayList<>();
        int bytes = 0;
        while (!buffer.isEmpty() && (elements.isEmpty() || bytes + sizeOf(buffer.element()) <= PART_BYTES)) {
            bytes += sizeOf(buffer.element());
            elements.add(buffer.remove());
        }
        return new StreamCall.Part(elements, isCompleted && buffer.isEmpty());
    }

    private HandleCommand response(long id, Object value) {
        try {
            Payload payload = isReaderLocal()
                    ? PayloadFormat.get(getContext().getSystem()).local(value)
                    : Payload.of(value)
                            .encode(SerializationExtension.get(getContext().getSystem()));
            Optional<String> tooLarge = channel.whyTooLarge("element", payload.encodedSize());
            tooLarge.ifPresent(why -> owner.failed(new NotSerializableException(why)));
            return tooLarge.isPresent()
                    ? new RequestFailed(id, HandlerFailed.RESPONSE_TOO_LARGE, tooLarge.get(), false)
                    : new RequestCompleted(id, payload, false, false);
        } catch (NotSerializableException e) {
            owner.failed(e);
            return new RequestFailed(id, HandlerFailed.RESPONSE_UNSENDABLE, Failures.message(e), false);
        }
    }

    private void requestMore() {
        int room = mostAhead - buffer.size() - requested;
        if (2 * room >= mostAhead && !isCompleted && failure == null) {
            requested += room;
            ActorRef<Object> self = getContext().getSelf();
            requesting = requesting.whenCompleteAsync((it, never) -> guarded(self, () -> it.request(room)), owner);
        }
    }

    /** Does not wait for a request, in which a publisher may block. */
    private void cancel() {
        if (hasReaderEnded) {
            return;
        }
        hasReaderEnded = true;
        buffer.clear();
        if (!hasPublisherEnded) {
            owner.cancelled();
        }
        var _ = subscription.thenAcceptAsync(it -> owner.within(it::cancel), owner);
    }

    private boolean isReaderLocal() {
        return Objects.requireNonNull(reader).path().address().hasLocalScope();
    }

    private static int sizeOf(TypedValue element) {
        return element.encodedSize() + ELEMENT_OVERHEAD;
    }

    private void guarded(ActorRef<Object> sender, Runnable code) {
        try {
            owner.within(code);
        } catch (Throwable e) {
            sender.tell(new Failed(e));
        }
    }

    private record Forwarder(ActorRef<Object> sender, CompletableFuture<Flow.Subscription> subscription)
            implements Flow.Subscriber<Object> {
        @Override
        public void onSubscribe(Flow.Subscription given) {
            if (!subscription.complete(Objects.requireNonNull(given))) {
                given.cancel();
            }
        }

        @Override
        public void onNext(Object value) {
            sender.tell(new Element(Objects.requireNonNull(value, "an element must not be null")));
        }

        @Override
        public void onError(Throwable thrown) {
            sender.tell(new Failed(Objects.requireNonNull(thrown)));
        }

        @Override
        public void onComplete() {
            sender.tell(Signal.COMPLETED);
        }
    }
}

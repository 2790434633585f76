package io.swell.shared.transport;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.HandleCommand.RequestFailed;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.protocol.payload.Payload;
import io.swell.shared.protocol.payload.TypedValue;
import io.swell.shared.protocol.service.StreamCall.Opened;
import io.swell.shared.protocol.service.StreamCall.Part;
import io.swell.shared.text.Failures;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.ThreadContext;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The subscriber's end of a stream. It asks the {@link StreamSender} for the next part when the subscriber has taken the last one. */
public final class StreamReader<T> extends AbstractBehavior<Object> {

    /** Gives elements and failures the form that a subscriber expects. */
    public interface Format<T> {
        T element(TypedValue element) throws NotSerializableException;

        Throwable failed(RequestFailed failure);

        /** The sender has ended before its stream. */
        Throwable lost(Opened stream);

        /** For a response in place of the stream or of a part, or else for the failure of the call that opens it. */
        Throwable instead(@Nullable Object response, @Nullable Throwable failure);

        /** Called before the subscriber is told of a complete stream, and again with false when any stream is over. */
        default void ended(boolean isComplete) {}
    }

    /** A request without an answer is repeated after this time, since a broken connection loses messages. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final AtomicLong COUNT = new AtomicLong();

    private enum Signal {
        CANCEL,
        ASK_AGAIN,
        SENDER_ENDED
    }

    private record Demand(long elements) {}

    private record Answered(
            @Nullable Object response, @Nullable Throwable failure) {}

    private final CompletableFuture<?> opening;
    private final Format<T> format;
    private final Flow.Subscriber<? super T> subscriber;
    private final ThreadContext thread;
    private final PayloadChannel channel;
    private final Serialization serialization;
    private final Deque<T> buffer = new ArrayDeque<>();
    private volatile boolean isOver;
    private @Nullable Opened stream;
    private long demand;
    private long asked;
    private boolean isAsking;
    private boolean hasLastPart;

    /** Reads the stream that a call opens. The call is cancelled if the subscriber cancels before it is answered. */
    public static <T> void start(
            ActorSystem<?> system,
            CompletableFuture<?> opening,
            Format<T> format,
            Flow.Subscriber<? super T> subscriber) {
        ThreadContext thread = ThreadContext.current();
        system.systemActorOf(
                Forgetful.setup(context -> new StreamReader<>(context, opening, format, subscriber, thread)),
                "swell-stream-" + COUNT.incrementAndGet(),
                Props.empty());
    }

    /** Ends the stream that a response has opened, if any: nobody will read it. */
    public static void discard(@Nullable Object response, ActorSystem<?> system) {
        if (response instanceof Opened opened) {
            PayloadChannel.get(system).send(new Abandon(0, system.deadLetters(), false), opened.sender());
        }
    }

    private StreamReader(
            ActorContext<Object> context,
            CompletableFuture<?> opening,
            Format<T> format,
            Flow.Subscriber<? super T> subscriber,
            ThreadContext thread) {
        super(context);
        this.thread = thread;
        this.opening = opening;
        this.format = format;
        this.subscriber = subscriber;
        this.channel = PayloadChannel.get(context.getSystem());
        this.serialization = SerializationExtension.get(context.getSystem());
        context.setReceiveTimeout(PATIENCE, Signal.ASK_AGAIN);
        ActorRef<Object> self = context.getSelf();
        self.tell(new Flow.Subscription() {
            @Override
            public void request(long elements) {
                if (!isOver) {
                    self.tell(new Demand(elements));
                }
            }

            @Override
            public void cancel() {
                if (!isOver) {
                    isOver = true;
                    self.tell(Signal.CANCEL);
                }
            }
        });
        context.pipeToSelf(opening, Answered::new);
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(message -> thread.get(() -> onMessage(message)))
                .onSignal(PostStop.class, signal -> thread.get(this::onPostStop))
                .build();
    }

    private Behavior<Object> onMessage(Object message) {
        try {
            receive(message);
            deliver();
        } catch (NotSerializableException e) {
            fail(format.failed(
                    new RequestFailed(asked, HandlerFailed.RESPONSE_UNREADABLE, Failures.message(e), false)));
        } catch (RuntimeException | Error e) { // of the subscriber; Akka would end the process for some errors
            fail(e);
        }
        return isOver ? Behaviors.stopped() : this;
    }

    private void receive(Object message) throws NotSerializableException {
        if (message instanceof Flow.Subscription subscription) {
            subscriber.onSubscribe(subscription);
        } else if (message instanceof Demand more) {
            if (more.elements() <= 0) {
                fail(new IllegalArgumentException("a request must be positive (rule 3.9), was: " + more.elements()));
            }
            demand = demand + more.elements() < 0 ? Long.MAX_VALUE : demand + more.elements();
        } else if (message instanceof Answered answered) {
            if (answered.response() instanceof Opened opened) {
                stream = opened;
                getContext().watchWith(opened.sender(), Signal.SENDER_ENDED);
            } else {
                Throwable failure = answered.failure();
                fail(format.instead(answered.response(), failure == null ? null : Failures.unwrap(failure)));
            }
        } else if (message instanceof RequestCompleted reply && isAsking && reply.requestId() == asked) {
            isAsking = false;
            onResponse(reply.response().decode(serialization));
        } else if (message instanceof RequestFailed reply) {
            fail(format.failed(reply));
        } else if (message == Signal.SENDER_ENDED && !hasLastPart) {
            fail(format.lost(Objects.requireNonNull(stream)));
        } else if (message == Signal.ASK_AGAIN && isAsking) {
            ask();
        }
    }

    private void onResponse(Object response) throws NotSerializableException {
        if (response instanceof Part part) {
            hasLastPart = part.isLast();
            for (TypedValue element : part.elements()) {
                buffer.add(format.element(element));
            }
        } else {
            fail(format.instead(response, null));
        }
    }

    private void deliver() throws NotSerializableException {
        for (; demand > 0 && !buffer.isEmpty() && !isOver; demand--) {
            subscriber.onNext(buffer.remove());
        }
        if (isOver || !buffer.isEmpty()) {
            return;
        }
        if (hasLastPart) {
            isOver = true;
            format.ended(true);
            subscriber.onComplete();
        } else if (stream != null && !isAsking) {
            asked++;
            isAsking = true;
            ask();
        }
    }

    private void ask() throws NotSerializableException {
        Payload nothing = Payload.of("").encode(serialization);
        channel.send(
                new Execute(
                        asked,
                        nothing,
                        PATIENCE,
                        getContext().getSelf().narrow(),
                        0,
                        0,
                        CallContext.NONE,
                        CallChain.NONE),
                Objects.requireNonNull(stream).sender());
    }

    private void fail(Throwable failure) {
        if (!isOver) {
            isOver = true;
            subscriber.onError(failure);
        }
    }

    private Behavior<Object> onPostStop() {
        if (!opening.cancel(false) && !opening.isCompletedExceptionally()) {
            discard(opening.join(), getContext().getSystem());
        }
        fail(new IllegalStateException("the stream has ended, since the actor system of its subscriber has"));
        format.ended(false);
        return this;
    }
}

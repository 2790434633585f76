package io.swell.handle.router;

import akka.actor.typed.ActorRef;
import akka.stream.ActorAttributes;
import akka.stream.Attributes;
import akka.stream.FlowShape;
import akka.stream.Inlet;
import akka.stream.Outlet;
import akka.stream.Supervision;
import akka.stream.stage.AbstractInOutHandler;
import akka.stream.stage.AsyncCallback;
import akka.stream.stage.GraphStage;
import akka.stream.stage.GraphStageLogic;
import akka.stream.stage.TimerGraphStageLogic;
import io.swell.handle.RequestFailure;
import io.swell.handle.actor.RouterHandle;
import io.swell.handle.queue.MessageKeys;
import io.swell.handle.queue.RoutedMessage;
import io.swell.handle.routing.StreamLoad;
import io.swell.handle.routing.StreamLoad.Hindrance;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.transport.ReplyRef;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Queue;
import java.util.SequencedCollection;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stage behind {@code StreamStage}: a {@code mapAsync} whose parallelism its {@link StreamLoad} chooses. It is one more sender at the
 * queue of the node's routers. While it has elements, it looks ten times a second at what holds it up, and tells its handle.
 *
 * @param <T> what comes in
 * @param <R> what goes out
 */
public final class AskStage<T, I, O, R> extends GraphStage<FlowShape<T, R>> {

    /** How the stream's elements carry a context beside the plan's elements. */
    public record Carrier<T, I, O, R>(
            Function<T, I> element,
            Function<T, @Nullable Object> context,
            BiFunction<O, @Nullable Object, R> withContext) {}

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(100);

    /** Many of a stream's open messages may wait for their keys, so it needs so many times more. */
    private static final int LOOKAHEAD_WITH_KEYS = 8;

    private final StagePlan<I, O> plan;
    private final Carrier<T, I, O, R> carrier;
    private final boolean isOrdered;
    private final Inlet<T> in = Inlet.create("swell.in");
    private final Outlet<R> out = Outlet.create("swell.out");
    private final FlowShape<T, R> shape = FlowShape.of(in, out);

    public AskStage(StagePlan<I, O> plan, Carrier<T, I, O, R> carrier, boolean isOrdered) {
        this.plan = plan;
        this.carrier = carrier;
        this.isOrdered = isOrdered;
    }

    @Override
    public FlowShape<T, R> shape() {
        return shape;
    }

    @Override
    public Attributes initialAttributes() {
        return Attributes.name("swell-" + plan.target().deployment());
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic(attributes.getMandatoryAttribute(ActorAttributes.SupervisionStrategy.class));
    }

    private final class Logic extends TimerGraphStageLogic {
        private final ActorAttributes.SupervisionStrategy supervision;
        private final HeldElements memory = new HeldElements();

        /** Those whose results have not been emitted. Without order, they move to the next field when they are done. */
        private final SequencedCollection<OpenElement> pending = isOrdered ? new ArrayDeque<>() : new LinkedHashSet<>();

        private final Queue<OpenElement> done = new ArrayDeque<>(0);

        /** Those that have changed on other threads. One call of the stage takes all that have gathered. */
        private final Queue<OpenElement> news = new ConcurrentLinkedQueue<>();

        private final AtomicBoolean isCalled = new AtomicBoolean();
        private final AsyncCallback<Boolean> onNews = createAsyncCallback(_ -> takeNews());

        /** Null until the stream has started. */
        private @Nullable Sender sender;

        private int open;
        private long taken;
        private boolean isLooking;

        Logic(ActorAttributes.SupervisionStrategy supervision) {
            super(shape);
            this.supervision = supervision;
            setHandlers(in, out, new AbstractInOutHandler() {
                @Override
                public void onPush() {
                    send(grab(in));
                    goOn();
                }

                @Override
                public void onUpstreamFinish() {
                    goOn();
                }

                @Override
                public void onPull() {
                    goOn();
                }
            });
        }

        @Override
        public void preStart() {
            sender = new Sender(plan.target()
                    .groups()
                    .joinAsStream(plan.target().deployment(), plan.target().creator()));
        }

        private Sender sender() {
            return Objects.requireNonNull(sender);
        }

        private void send(T input) {
            taken++;
            OpenElement element =
                    new OpenElement(carrier.context().apply(input), plan.timeout() == null ? 0 : System.nanoTime());
            Object message;
            long key;
            try {
                I content = carrier.element().apply(input);
                ActorRef<Object> replyTo = ReplyRef.completing(element.reply, sender().system);
                message = Objects.requireNonNull(plan.message().apply(content, replyTo), "the message is null");
                key = plan.orderKey() == null
                        ? MessageKeys.NONE
                        : MessageKeys.forOrder(plan.orderKey().apply(content));
            } catch (Exception e) { // Scala throws checked ones too
                element.reply.cancel(false);
                supervise(e);
                return;
            }
            memory.note(message);
            pending.add(element);
            open++;
            var _ = element.reply.whenComplete((_, _) -> changed(element));
            sender().send(message, key, element);
            if (!isLooking) {
                isLooking = true;
                scheduleOnce(LOOK_INTERVAL, LOOK_INTERVAL);
            }
        }

        /** On any thread. */
        private void changed(OpenElement element) {
            news.add(element);
            if (!isCalled.get() && !isCalled.getAndSet(true)) {
                onNews.invoke(true);
            }
        }

        private void takeNews() {
            isCalled.set(false);
            for (OpenElement element = news.poll(); element != null && !isClosed(out); element = news.poll()) {
                open -= element.isOpen ? 1 : 0;
                element.isOpen = false;
                if (!element.isDone && element.reply.isDone()) {
                    finish(element);
                }
            }
            goOn();
        }

        private void finish(OpenElement element) {
            element.isDone = true;
            try {
                O result = Objects.requireNonNull(plan.result().apply(element.reply.join()), "the result is null");
                memory.note(result);
                element.result = carrier.withContext().apply(result, element.context);
            } catch (Exception e) { // also a checked one, which Scala throws undeclared
                supervise(e instanceof CompletionException && e.getCause() != null ? e.getCause() : e);
            }
            if (!isOrdered) {
                pending.remove(element);
                done.add(element);
            }
        }

        /** As {@code mapAsync} does: the stream fails at once, or the element is dropped. */
        private void supervise(Throwable failure) {
            if (supervision.decider().apply(failure).equals(Supervision.stop())) {
                failStage(failure);
            }
        }

        @SuppressWarnings("unchecked") // it was made by the carrier
        private void goOn() {
            for (OpenElement next = nextDone();
                    next != null && (next.result == null || isAvailable(out));
                    next = nextDone()) {
                var _ = isOrdered ? pending.removeFirst() : done.remove();
                if (next.result != null) {
                    push(out, (R) next.result);
                }
            }
            if (!isClosed(in) && !hasBeenPulled(in) && hasRoom()) {
                pull(in);
            } else if (isClosed(in) && held() == 0) {
                completeStage();
            }
        }

        private @Nullable OpenElement nextDone() {
            OpenElement first = isOrdered && !pending.isEmpty() ? pending.getFirst() : done.peek();
            return first != null && first.isDone ? first : null;
        }

        private int held() {
            return pending.size() + done.size();
        }

        /** Results that wait for the sink count as open, so a slow sink leaves no message waiting. */
        private boolean hasRoom() {
            int parallelism = sender().load.parallelism() * (plan.orderKey() == null ? 1 : LOOKAHEAD_WITH_KEYS);
            return (nextDone() == null ? open : held()) < parallelism && held() < memory.most();
        }

        @Override
        public void onTimer(Object key) {
            long now = System.nanoTime();
            for (OpenElement element : pending) {
                if (!element.isDone) {
                    element.giveUpIfDue(plan, now);
                }
            }
            isLooking = held() > 0;
            long remaining = isClosed(in)
                    ? 0
                    : plan.remaining() == null
                            ? StreamLoad.UNKNOWN
                            : Math.max(0, plan.remaining().applyAsLong(taken));
            sender().group.link.actor().tell(new RouterHandle.StreamLook(sender().load, hindrance(), remaining));
            if (isLooking) {
                scheduleOnce(LOOK_INTERVAL, LOOK_INTERVAL);
                goOn();
            }
        }

        private Hindrance hindrance() {
            if (held() == 0) {
                return Hindrance.IDLE;
            } else if (hasBeenPulled(in) || !isAvailable(out)) {
                return Hindrance.SOURCE_OR_SINK;
            }
            return held() >= memory.most() && 2 * open < held() ? Hindrance.ORDER : Hindrance.NONE;
        }

        @Override
        public void postStop() {
            isCalled.set(true);
            pending.forEach(element -> element.reply.cancel(false));
            if (sender != null) {
                sender.group.link.actor().tell(new RouterHandle.StreamEnded(sender.load));
                plan.target().groups().leaveAsStream(sender.group);
            }
        }

        private final class Sender extends MessageSource {
            final StreamLoad load = new StreamLoad(this, plan.orderKey() != null);

            /** The element whose message is being sent. */
            private @Nullable OpenElement current;

            Sender(RouterGroup group) {
                super(
                        plan.target().node().system(),
                        plan.target().node().system().deadLetters(),
                        group);
            }

            void send(Object message, long key, OpenElement element) {
                current = element;
                send(message, null, false, key);
                current = null;
            }

            @Override
            @Nullable
            Runnable atItsEnd() {
                return current;
            }

            /** So a message that comes back from a stuck or lost actor can go to any other. */
            @Override
            public boolean keepsOrder() {
                return false;
            }

            @Override
            void refused(Object message, @Nullable Object from, Throwable why) {
                Objects.requireNonNull(current).reply.completeExceptionally(why);
            }

            @Override
            public void failed(RoutedMessage message, RequestOutcome.Failure why) {
                if (message.release() instanceof OpenElement element && !element.reply.isDone()) {
                    super.failed(message, why);
                    if (RouterGroup.isGivenUp(message, why)) {
                        element.reply.completeExceptionally(new RequestFailure(why));
                    } else {
                        element.failedAtActor(why);
                        changed(element);
                    }
                }
            }
        }
    }
}

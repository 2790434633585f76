package io.swell.handle;

import akka.NotUsed;
import akka.japi.Pair;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.FlowWithContext;
import io.swell.handle.router.AskStage;
import io.swell.handle.router.StagePlan;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends each element of a stream to an actor of a deployment, and emits the reply. It takes the place of {@code ActorFlow.ask}, or of
 * {@code mapAsync} with an ask. Swell chooses the parallelism, and adds actors and nodes while they are what holds the stream up.
 *
 * <p>As with {@code mapAsync}, a failed element fails the stream, unless its supervision strategy resumes. When the stream ends early, its
 * waiting messages are withdrawn. Immutable; its flows can run any number of times.
 *
 * @param <I> the elements
 * @param <O> the replies
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden
public final class StreamStage<I, O> {

    private final StagePlan<I, O> plan;

    /**
     * A stage with this plan.
     *
     * @hidden programs call {@code Swell.stage}
     */
    public StreamStage(StagePlan<I, O> plan) {
        this.plan = plan;
    }

    /** Keeps the order of the elements with equal keys: an actor begins each when the one before it has ended. A null key waits for none. */
    public StreamStage<I, O> withOrderKey(Function<? super I, ?> keyOfElement) {
        return with(
                Objects.requireNonNull(keyOfElement, "the function must not be null"),
                plan.remaining(),
                plan.timeout());
    }

    /**
     * Says how many elements the stream has. Those that remain are then a backlog, and {@code slo.wait} is their deadline. It is only an
     * estimate for scaling, so the stream may have more or fewer.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public StreamStage<I, O> withTotal(long elements) {
        if (elements < 0) {
            throw new IllegalArgumentException("the total must not be negative, was: " + elements);
        }
        return with(plan.orderKey(), taken -> elements - taken, plan.timeout());
    }

    /** The same for a backlog that changes, such as the lag of a topic. The stream calls the function ten times a second, so it must not block. */
    public StreamStage<I, O> withRemaining(LongSupplier elements) {
        Objects.requireNonNull(elements, "the function must not be null");
        return with(plan.orderKey(), _ -> elements.getAsLong(), plan.timeout());
    }

    /**
     * Fails an element with a {@code TimeoutException} if its reply has not come so long after its message was sent. Without this, a message
     * may wait and run for any time, and its reply is awaited for {@code swell.handle.request-timeout} after that.
     *
     * @throws IllegalArgumentException unless it is positive
     */
    public StreamStage<I, O> withTimeout(Duration untilReply) {
        if (!untilReply.isPositive()) {
            throw new IllegalArgumentException("timeout must be positive, was: " + untilReply);
        }
        return with(plan.orderKey(), plan.remaining(), untilReply);
    }

    private StreamStage<I, O> with(
            @Nullable Function<? super I, ?> orderKey,
            @Nullable LongUnaryOperator remaining,
            @Nullable Duration timeout) {
        return new StreamStage<>(
                new StagePlan<>(plan.target(), plan.message(), plan.result(), orderKey, remaining, timeout));
    }

    /** Emits the replies in the order of the elements. Scala's {@code via} takes it as it is. */
    public Flow<I, O, NotUsed> ordered() {
        return flow(true);
    }

    /** Emits each reply as it comes. */
    public Flow<I, O, NotUsed> unordered() {
        return flow(false);
    }

    private Flow<I, O, NotUsed> flow(boolean isOrdered) {
        return Flow.fromGraph(new AskStage<I, I, O, O>(
                plan, new AskStage.Carrier<>(element -> element, _ -> null, (reply, _) -> reply), isOrdered));
    }

    /** Emits the replies in order, each with the context of its element, such as an offset to commit. In Scala, add {@code asScala}. */
    @SuppressWarnings("unchecked") // the context is the one that came in
    public <C> FlowWithContext<I, C, O, C, NotUsed> withContext() {
        AskStage.Carrier<Pair<I, C>, I, O, Pair<O, C>> pairs =
                new AskStage.Carrier<>(Pair::first, Pair::second, (reply, context) -> Pair.create(reply, (C) context));
        return FlowWithContext.fromPairs(Flow.fromGraph(new AskStage<>(plan, pairs, true)));
    }
}

package io.swell.service.returns;

import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.replica.RequestContext;
import io.swell.replica.streams.StreamLoop;
import io.swell.service.ServiceMethod.Kind;
import io.swell.shared.timer.SameThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Publisher;

/**
 * Converts between a method's return type, such as a value, a future or a stream, and the form in which Swell sends results. Messages
 * do not show the type, so a caller and a replica may declare different ones for the same value or stream.
 *
 * @param mayBeEmpty whether the type itself allows for no value
 */
public record ReturnAdapter(Kind kind, boolean mayBeEmpty, AtCaller atCaller, AtReplica atReplica) {

    /** The ways in which a client can make one call. */
    public interface Calling {

        /** Calls, and waits for the result. */
        @Nullable
        Object await() throws Throwable;

        /** Calls. Completing the future cancels the call. */
        CompletableFuture<@Nullable Object> start();

        /** Calls each time it is asked. */
        Supplier<CompletableFuture<@Nullable Object>> onDemand();

        /** Calls for each subscriber. */
        Flow.Publisher<Object> publisher();

        /** Calls, and waits until the method has returned its stream. For one subscriber. */
        Flow.Publisher<Object> awaitStream() throws Throwable;
    }

    /** The ways in which a replica can answer one call. Only the first answer counts. */
    public interface Answering {

        RequestContext request();

        /** Answers with the failure, or else with the value. */
        void end(@Nullable Object value, @Nullable Throwable failure);

        void stream(@Nullable Object stream);
    }

    /** Makes a call, and gives it the form that the client's method returns. */
    public interface AtCaller {
        @Nullable
        Object call(Calling call) throws Throwable;
    }

    /** Answers with what the replica's method has returned. */
    public interface AtReplica {
        void answer(Answering call, @Nullable Object returned);
    }

    private static final ReturnAdapter VALUE =
            new ReturnAdapter(Kind.BLOCKING, false, Calling::await, (call, value) -> call.end(value, null));

    @SuppressWarnings("FutureReturnValueIgnored") // the client returns it
    private static final ReturnAdapter STAGE =
            new ReturnAdapter(Kind.ASYNC, false, Calling::start, ReturnAdapter::awaitStage);

    /** Reactor's classes are compared by name, since they may be missing. */
    public static ReturnAdapter of(Class<?> returned) {
        if (returned == CompletionStage.class || returned == CompletableFuture.class) {
            return STAGE;
        } else if (returned == Stream.class) {
            return ofStream(call -> StreamLoop.read(call.awaitStream()));
        } else if (returned == Flow.Publisher.class) {
            return ofStream(Calling::publisher);
        } else if (returned == Publisher.class) {
            return ofStream(call -> FlowAdapters.toPublisher(call.publisher()));
        } else if (returned == Source.class) {
            return ofStream(call -> JavaFlowSupport.Source.fromPublisher(call.publisher()));
        }
        return switch (returned.getName()) {
            case "reactor.core.publisher.Mono" -> ReactorAdapters.MONO;
            case "reactor.core.publisher.Flux" -> ReactorAdapters.FLUX;
            default -> VALUE;
        };
    }

    static ReturnAdapter ofStream(AtCaller atCaller) {
        return new ReturnAdapter(Kind.STREAM, false, atCaller, Answering::stream);
    }

    static void awaitStage(Answering call, @Nullable Object returned) {
        if (!(returned instanceof CompletionStage<?> stage)) {
            throw new NullPointerException("the method returned null instead of a stage");
        }
        stage.handleAsync(
                (value, failure) -> {
                    call.end(value, failure);
                    return call;
                },
                SameThread.INSTANCE);
    }
}

package io.swell.service.returns;

import io.swell.replica.TryAgain;
import io.swell.service.ServiceMethod.Kind;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Lets the methods of services return Reactor's {@link Mono} and {@link Flux}; the only class that needs Reactor. It is loaded when an
 * interface names one of Reactor's types.
 */
final class ReactorAdapters {

    /** An empty {@code Mono} is sent as null. */
    static final ReturnAdapter MONO =
            new ReturnAdapter(Kind.ASYNC, true, call -> Mono.fromFuture(call.onDemand()), ReactorAdapters::subscribe);

    static final ReturnAdapter FLUX =
            ReturnAdapter.ofStream(call -> Flux.from(FlowAdapters.toPublisher(call.publisher())));

    private ReactorAdapters() {}

    private static void subscribe(ReturnAdapter.Answering call, @Nullable Object returned) {
        if (!(returned instanceof Mono<?> mono)) {
            throw new NullPointerException("the method returned null instead of a Mono");
        }
        CompletableFuture<?> value = mono.toFuture();
        ReturnAdapter.awaitStage(call, value);
        if (!value.isDone()) {
            call.request().onAbandoned(() -> {
                call.end(null, new TryAgain("its caller gave up")); // not logged, unlike the cancellation
                value.cancel(false);
            });
        }
    }
}

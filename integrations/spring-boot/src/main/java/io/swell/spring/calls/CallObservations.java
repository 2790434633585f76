package io.swell.spring.calls;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.swell.handle.CallInterceptor;
import io.swell.handle.OutgoingCall;
import io.swell.replica.IncomingRequest;
import io.swell.replica.RequestInterceptor;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes each call an observation of Micrometer at the caller, and another at the replica. The application's tracer turns them into
 * spans, and its headers travel in the baggage.
 */
record CallObservations(ObservationRegistry registry) implements CallInterceptor, RequestInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(CallObservations.class);
    private static final String HEADER = "trace.";

    @Override
    public void intercept(OutgoingCall call) {
        Observation observation = Observation.createNotStarted(
                "swell.client.calls",
                () -> {
                    // A call from a method has inherited the headers of that method's request.
                    call.baggage().keySet().stream()
                            .filter(key -> key.startsWith(HEADER))
                            .forEach(call::removeBaggage);
                    SenderContext<OutgoingCall> context =
                            new SenderContext<>((carrier, name, value) -> putHeader(call, name, value), Kind.CLIENT);
                    context.setCarrier(call);
                    context.setRemoteServiceName(call.deployment());
                    return context;
                },
                registry);
        if (!observation.isNoop()) {
            start(observation, "call", call.deployment(), call.method());
            call.onEnd(failure -> stop(observation, failure));
        }
    }

    /** A trace's own baggage comes from a header of the web request, and its size must not fail the call. */
    private static void putHeader(OutgoingCall call, String name, String value) {
        try {
            call.putBaggage(HEADER + name.toLowerCase(Locale.ROOT), value);
        } catch (IllegalArgumentException e) {
            LOG.debug("A header of the trace does not fit into the baggage. cause={}", e.getMessage());
        }
    }

    @Override
    public void intercept(IncomingRequest request) throws Exception {
        Observation observation = Observation.createNotStarted(
                "swell.server.calls",
                () -> {
                    ReceiverContext<Map<String, String>> context = new ReceiverContext<>(
                            (baggage, name) -> baggage.get(HEADER + name.toLowerCase(Locale.ROOT)), Kind.SERVER);
                    context.setCarrier(request.baggage());
                    return context;
                },
                registry);
        if (!observation.isNoop()) {
            start(observation, "run", request.deployment(), request.method());
            request.onEnd(failure -> stop(observation, failure));
            request.around(observation::openScope);
        }
    }

    private static void start(Observation observation, String verb, String deployment, String method) {
        observation
                .contextualName(verb + " " + deployment + (method.isEmpty() ? "" : "." + method))
                .lowCardinalityKeyValue("deployment", deployment)
                .lowCardinalityKeyValue("method", method)
                .start();
    }

    private static void stop(Observation observation, @Nullable Throwable failure) {
        if (failure != null) {
            observation.error(failure);
        }
        observation.stop();
    }
}

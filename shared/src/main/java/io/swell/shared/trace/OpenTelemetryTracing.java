package io.swell.shared.trace;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.timer.SameThread;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Spans of OpenTelemetry: {@code call NAME} at the caller, and below it {@code wait} and {@code run NAME}; {@code job NAME} for a job. Does nothing until the
 * program, or its agent, has set up OpenTelemetry.
 */
final class OpenTelemetryTracing implements Tracing {

    private static final Logger LOG = LoggerFactory.getLogger(OpenTelemetryTracing.class);
    private static final AtomicBoolean HAS_FAILED = new AtomicBoolean();
    private static final String SCOPE = "io.swell";
    private static final String PARENT = "traceparent";

    private static final TextMapGetter<CallContext> HEADERS = (context, key) -> {
        String value = context == null ? "" : key.equals(PARENT) ? context.traceparent() : context.tracestate();
        return value.isEmpty() ? null : value;
    };

    private record Found(OpenTelemetry in, Tracer tracer) {}

    private volatile @Nullable Found found;

    /** Fails with a {@link LinkageError} if the API is missing, or too old to be asked without setting it up. */
    OpenTelemetryTracing() {
        var _ = tracer();
    }

    /** It follows the global instance, which a program's tests may reset and set again. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private @Nullable Tracer tracer() {
        if (!GlobalOpenTelemetry.isSet()) {
            return null;
        }
        OpenTelemetry global = GlobalOpenTelemetry.get();
        Found known = found;
        if (known == null || known.in() != global) {
            known = new Found(global, global.getTracer(SCOPE));
            found = known;
        }
        return known.tracer();
    }

    @Override
    public boolean isOn() {
        return Tracing.super.isOn() || tracer() != null;
    }

    @Override
    public Step call(DeploymentId deployment, CallContext inherited) {
        Step untraced = Untraced.NOTHING.call(deployment, inherited);
        CallContext context = untraced.context();
        return guarded(untraced, tracer -> {
            Context current = Context.current();
            Context parent = Span.fromContext(current).getSpanContext().isValid() ? current : extracted(context);
            return begin(
                    tracer.spanBuilder("call " + context.target(deployment)).setSpanKind(SpanKind.CLIENT),
                    parent,
                    deployment,
                    context);
        });
    }

    @Override
    public Step run(ReplicaId replica, CallContext context) {
        return guarded(Untraced.NOTHING.run(replica, context), tracer -> {
            SpanBuilder span = tracer.spanBuilder("run " + context.target(replica.deployment()))
                    .setSpanKind(SpanKind.SERVER)
                    .setAttribute("swell.replica", replica.toString());
            return begin(span, extracted(context), replica.deployment(), context);
        });
    }

    @Override
    public Step job(ReplicaId replica, CallContext context, Supplier<String> name) {
        return guarded(Untraced.NOTHING.job(replica, context, name), tracer -> {
            SpanBuilder span = tracer.spanBuilder("job " + replica.deployment())
                    .setSpanKind(SpanKind.CONSUMER)
                    .setAttribute("swell.replica", replica.toString())
                    .setAttribute("swell.job", name.get());
            return begin(span, Context.root(), replica.deployment(), context);
        });
    }

    @Override
    public void waited(CallContext context, long sinceNanos, long waitedNanos) {
        if (context.traceparent().isEmpty()) {
            return;
        }
        guarded(context, tracer -> {
            Instant began = Instant.now().minusNanos(sinceNanos);
            tracer.spanBuilder("wait")
                    .setParent(extracted(context))
                    .setStartTimestamp(began)
                    .startSpan()
                    .end(began.plusNanos(waitedNanos));
            return context;
        });
    }

    /**
     * A tracer runs code of the program, such as span processors, and may fail. Calls must not fail with it.
     *
     * @param untraced the result if there is no tracer, or if it fails
     */
    private <T> T guarded(T untraced, Function<Tracer, T> traced) {
        try {
            @Nullable Tracer known = tracer();
            return known == null ? untraced : traced.apply(known);
        } catch (RuntimeException | LinkageError failure) {
            failed(failure);
            return untraced;
        }
    }

    private static void failed(Throwable failure) {
        if (!HAS_FAILED.getAndSet(true)) {
            LOG.warn("A tracer failed, so traces are incomplete. Later failures are not logged.", failure);
        }
    }

    private static Step begin(SpanBuilder builder, Context parent, DeploymentId deployment, CallContext context) {
        if (!context.method().isEmpty()) {
            builder.setAttribute("swell.method", context.method());
        }
        Span span = builder.setParent(parent)
                .setAttribute("swell.deployment", deployment.name())
                .setAttribute("swell.request.id", context.requestId())
                .startSpan();

        String[] headers = {"", ""};
        W3CTraceContextPropagator.getInstance()
                .inject(parent.with(span), headers, (values, key, value) -> values[key.equals(PARENT) ? 0 : 1] = value);
        return new Traced(span, context.withTrace(headers[0], headers[1]));
    }

    private static Context extracted(CallContext context) {
        return W3CTraceContextPropagator.getInstance()
                .extract(context.thread().get(Context::current), context, HEADERS);
    }

    private record Traced(Span span, CallContext context) implements Step {

        @Override
        public <T extends @Nullable Object> T withinTrace(Callable<T> turn) throws Exception {
            return context.thread()
                    .call(() -> Context.current().with(span).wrap(turn).call());
        }

        @Override
        public <T> void endsWith(CompletionStage<T> end, Function<T, @Nullable String> problem) {
            end.whenCompleteAsync(
                    (value, failure) -> {
                        @Nullable String text = failure == null ? problem.apply(value) : failure.toString();
                        try {
                            if (text != null) {
                                span.setStatus(StatusCode.ERROR, text);
                            }
                            span.end();
                        } catch (RuntimeException | LinkageError ofTracer) {
                            failed(ofTracer);
                        }
                    },
                    SameThread.INSTANCE);
        }
    }
}

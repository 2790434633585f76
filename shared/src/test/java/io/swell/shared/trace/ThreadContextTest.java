package io.swell.shared.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.TraceStateBuilder;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadContextTest {

    private static final ReplicaId REPLICA = new ReplicaId(new DeploymentId("orders"), "a");
    private static final ContextKey<String> KEY = ContextKey.named("local");
    private static final Context OWN = Context.root().with(KEY, "own");
    private static final Context FOREIGN = Context.root().with(KEY, "foreign");

    @Test
    void aTurnHasItsSendersContextItself() throws Exception {
        assertThat(turnOfMessageFrom(OWN)).isSameAs(OWN);
    }

    @Test
    void aTurnHasNoContextIfItsSenderHadNone() throws Exception {
        assertThat(turnOfMessageFrom(Context.root())).isSameAs(Context.root());
    }

    @Test
    void theThreadHasItsContextAgainAfterAFailure() {
        FOREIGN.wrap(() -> {
                    assertThatThrownBy(() -> ThreadContext.NONE.get(() -> Integer.parseInt("x")))
                            .isInstanceOf(NumberFormatException.class);
                    assertThat(Context.current()).isSameAs(FOREIGN);
                })
                .run();
    }

    @Test
    void traceAndBaggageCrossNodesAndLeaveTheSetupToTheProgram() {
        Map<String, String> fields =
                Map.of("traceparent", "00-" + "a".repeat(32) + "-" + "b".repeat(16) + "-01", "baggage", "tenant=acme");

        assertThat(ThreadContext.fromWire(fields).get(ThreadContext::current).toWire())
                .isEqualTo(fields);
        assertThat(GlobalOpenTelemetry.isSet()).isFalse();
    }

    @Test
    void unreadableFieldsGiveNoContext() {
        ThreadContext damaged = ThreadContext.fromWire(Map.of("traceparent", "nonsense"));

        assertThat(FOREIGN.wrapSupplier(() -> damaged.get(Context::current)).get())
                .isSameAs(Context.root());
    }

    @Test
    void aContextThatIsTooLargeStaysOnItsNode() {
        TraceStateBuilder state = TraceState.builder();
        for (int i = 10; i < 42; i++) {
            state.put("k".repeat(254) + i, "v".repeat(256));
        }
        Context large = OWN.with(
                Span.wrap(SpanContext.create("a".repeat(32), "b".repeat(16), TraceFlags.getSampled(), state.build())));
        ThreadContext taken = large.wrapSupplier(ThreadContext::current).get();

        assertThat(taken.toWire()).isEmpty();
        assertThat(taken.get(Context::current)).isSameAs(large);
    }

    private static Context turnOfMessageFrom(Context sender) throws Exception {
        Tracing tracing = Tracing.ofProcess();
        CallContext sent = sender.wrapSupplier(() ->
                        tracing.call(REPLICA.deployment(), CallContext.random()).context())
                .get();
        return FOREIGN.wrap(() -> tracing.run(REPLICA, sent).withinTrace(Context::current))
                .call();
    }
}

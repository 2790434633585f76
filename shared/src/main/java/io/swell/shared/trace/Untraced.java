package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tracing of a process without a recent API of OpenTelemetry: it creates no spans, but passes contexts on. */
final class Untraced implements Tracing {

    static final Tracing NOTHING = new Untraced();
    static final Tracing OF_PROCESS = find();

    private record Passed(CallContext context) implements Step {
        @Override
        public <T> void endsWith(CompletionStage<T> end, Function<T, @Nullable String> problem) {}
    }

    private static Tracing find() {
        try {
            return new OpenTelemetryTracing();
        } catch (LinkageError noneOrTooOld) {
            return NOTHING;
        }
    }

    @Override
    public Step call(DeploymentId deployment, CallContext context) {
        return new Passed(context.fromThisThread());
    }

    @Override
    public void waited(CallContext context, long sinceNanos, long waitedNanos) {}

    @Override
    public Step run(ReplicaId replica, CallContext context) {
        return new Passed(context);
    }

    @Override
    public Step job(ReplicaId replica, CallContext context, Supplier<String> name) {
        return new Passed(context);
    }
}

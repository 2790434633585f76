package io.swell.shared.trace;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports calls to a tracing system, if there is one in this process. Otherwise it costs next to nothing. */
public interface Tracing {

    /** A part of a call that takes time. */
    interface Step {

        /** The context for everything that belongs to this step. */
        CallContext context();

        /** Runs work that belongs to it, in its trace and as {@link CallContext#within} does. */
        default <T extends @Nullable Object> T within(Callable<T> work) throws Exception {
            return withinTrace(() -> context().within(work));
        }

        /** Runs an actor's turn in its trace, under its sender's {@link ThreadContext}. Calls that the actor makes inherit nothing else of the request. */
        default <T extends @Nullable Object> T withinTrace(Callable<T> turn) throws Exception {
            return context().thread().call(turn);
        }

        /**
         * Ends the step when the stage completes, normally or not.
         *
         * @param problem returns why a value means failure; null if it does not
         */
        <T> void endsWith(CompletionStage<T> end, Function<T, @Nullable String> problem);
    }

    /** The tracing of this process: OpenTelemetry's if its API is on the class path. */
    static Tracing ofProcess() {
        return Untraced.OF_PROCESS;
    }

    /** Creates no spans, and only passes contexts on. */
    static Tracing none() {
        return Untraced.NOTHING;
    }

    /** Whether each call needs a {@link Step} of its own. Otherwise messages can share one. */
    default boolean isOn() {
        return ThreadContext.followsMessages();
    }

    /** Begins a call, which lasts until its caller has an answer. Takes this thread's context along. */
    Step call(DeploymentId deployment, CallContext context);

    /**
     * A request waited for a replica; reported afterwards.
     *
     * @param sinceNanos how long ago that began
     */
    void waited(CallContext context, long sinceNanos, long waitedNanos);

    /** User code begins a request, until it has answered. */
    Step run(ReplicaId replica, CallContext context);

    /**
     * User code begins a job, which starts a trace.
     *
     * @param name of the job in its queue; empty for none
     */
    Step job(ReplicaId replica, CallContext context, Supplier<String> name);
}

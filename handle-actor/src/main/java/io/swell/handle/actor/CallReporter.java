package io.swell.handle.actor;

import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallListener;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.reports.HandleRegistry;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.trace.CallContext;
import io.swell.shared.trace.Tracing;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Passes what happens to the calls of a handle on to traces, metrics and load reports. */
record CallReporter(DeploymentId deployment, HandleRegistry registry, Supplier<RunningReplicas> replicas)
        implements CallListener {

    private static final Tracing TRACING = Tracing.ofProcess();

    @Override
    public void answered(Call call, RequestOutcome outcome, long queuedNanos, long atReplicaNanos, long tookNanos) {
        CallContext context = call.context();
        TRACING.waited(context, tookNanos, queuedNanos);
        long waitedNanos = queuedNanos + atReplicaNanos;
        RunningReplicas running = replicas.get();
        Optional<Duration> goal = running.limits().sloWait();
        String route =
                context.method().isEmpty() ? call.firstContent().getClass().getSimpleName() : context.method();
        boolean isUnexplained = false;
        if (goal.isPresent()) {
            RouteTimes.Ended ended =
                    new RouteTimes.Ended(route, waitedNanos, tookNanos, outcome instanceof RequestOutcome.Completed);
            long lateAfterNanos = TimeUnit.NANOSECONDS.convert(goal.get());
            isUnexplained = registry.judge(deployment, ended, lateAfterNanos);
            // A usual run is one sample, but unexplained messages are counted.
            for (int i = 1; isUnexplained && i < call.size(); i++) {
                registry.judge(deployment, ended, lateAfterNanos);
            }
        }
        registry.answered(new AnsweredRequest(
                deployment,
                running.isOfDeployment(),
                context,
                outcome,
                waitedNanos,
                tookNanos,
                running.isOverSlo(waitedNanos),
                isUnexplained,
                call.size()));
    }

    /** Names that the controller has not confirmed are not counted: callers can use any number of them. */
    @Override
    public void happened(CallEvent event) {
        if (replicas.get().isOfDeployment()) {
            registry.happened(deployment, event);
        }
    }

    @Override
    public void slotUsed(long forNanos, int requests) {
        if (replicas.get().isOfDeployment()) {
            registry.slotUsed(deployment, forNanos, requests);
        }
    }

    @Override
    public void needsReplicas() {
        registry.urgent(deployment);
    }

    @Override
    public void needsActors() {
        registry.waitsForActors(deployment);
    }

    @Override
    public void needs(RouterNeeds needs) {
        registry.needs(needs);
    }

    @Override
    public void heldUp(boolean byLink, long longestWaitNanos) {
        registry.heldUp(new HoldUp(deployment, byLink, longestWaitNanos / 1_000_000));
    }
}

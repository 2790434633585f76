package io.swell.node.requests;

import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.Unexplained;
import io.swell.shared.measure.RouteTimes;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.RequestOutcome;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the slowest and the failed requests of this process, and how long all of them waited, by deployment.
 * Thread-safe. An ordinary request costs a look-up, a comparison and an increment; only remembered ones take a lock and
 * memory.
 */
public final class RequestBook {

    private static final class Times {
        final RouteTimes routes = new RouteTimes();
        int readInSecond;

        Times(int second) {
            readInSecond = second;
        }
    }

    private final InstantSource clock;
    private final Map<DeploymentId, DeploymentRequests> deployments = new ConcurrentHashMap<>();

    /** Of deployments with {@code slo.wait}. They are kept for as long as the deployment's other entries. */
    private final Map<DeploymentId, Times> times = new ConcurrentHashMap<>();

    /** Those with a request in this second. Thousands of others may be idle. */
    private final Set<DeploymentId> judged = ConcurrentHashMap.newKeySet();

    private final ErrorTally errors = new ErrorTally();
    private final AtomicInteger seconds = new AtomicInteger();

    public RequestBook(InstantSource clock) {
        this.clock = clock;
    }

    /** Counts the wait of a request, and remembers the request if it failed or is one of the slowest of this minute. */
    public void answered(AnsweredRequest request) {
        if (!request.isDeployed()) {
            return; // callers can use any number of names
        }
        @Nullable DeploymentRequests known = deployments.get(request.deployment());
        DeploymentRequests requests = known != null
                ? known
                : deployments.computeIfAbsent(request.deployment(), name -> new DeploymentRequests(clock.millis()));
        if (request.tookNanos() > 0) { // as in swell_request_wait_seconds, without those that were refused at once
            requests.waited(request.waitedNanos(), request.count());
        }
        errors.count(request.deployment(), request.outcome(), request.count());
        if (request.outcome() instanceof RequestOutcome.Failure failure) {
            requests.failed(request, failure, clock.millis());
        } else if (requests.isSlow(request.tookNanos())) {
            requests.slow(request, clock.millis());
        }
    }

    /** As {@link RouteTimes#judge}. */
    public boolean judge(DeploymentId deployment, RouteTimes.Ended request, long lateAfterNanos) {
        Times known = times.get(deployment);
        Times its = known != null ? known : times.computeIfAbsent(deployment, first -> new Times(seconds.get()));
        boolean isUnexplained = its.routes.judge(request, lateAfterNanos);
        if (!judged.contains(deployment)) {
            judged.add(deployment);
        }
        return isUnexplained;
    }

    void everySecond(Consumer<Unexplained> found) {
        int second = seconds.incrementAndGet();
        for (DeploymentId deployment : new HashSet<>(judged)) {
            judged.remove(deployment);
            Times its = times.get(deployment);
            if (its != null) {
                its.routes.skip(second - its.readInSecond - 1);
                its.readInSecond = second;
                its.routes.everySecond(deployment).ifPresent(found);
            }
        }
    }

    List<ErrorCounts> takeErrors() {
        return errors.take();
    }

    /** Counts a retry, a hedge or the like. */
    public void happened(DeploymentId deployment, CallEvent event) {
        deployments
                .computeIfAbsent(deployment, name -> new DeploymentRequests(clock.millis()))
                .happened(event);
    }

    public void forget(DeploymentId removed) {
        deployments.remove(removed);
        times.remove(removed);
    }

    /** Forgets old requests. To be called once a minute. */
    void turnMinute() {
        deployments.values().removeIf(requests -> requests.turnMinute(clock.millis()));
        times.keySet().retainAll(deployments.keySet());
    }

    /** Begins another step of the waits. Returns when to call it again. */
    Duration turnStep() {
        long now = clock.millis();
        deployments.values().forEach(requests -> requests.turnStep(now));
        return Duration.ofMillis(DeploymentWaits.STEP_MILLIS - now % DeploymentWaits.STEP_MILLIS);
    }

    NotableRequests of(DeploymentId deployment) {
        @Nullable DeploymentRequests known = deployments.get(deployment);
        return known == null ? NotableRequests.NONE : known.all();
    }
}

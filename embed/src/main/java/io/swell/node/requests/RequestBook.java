package io.swell.node.requests;

import io.swell.handle.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.RouteTimes;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.NotableRequests;
import io.swell.shared.protocol.RequestOutcome;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the slowest and the failed requests of this process, and how long all of them waited, by deployment.
 * Thread-safe. An ordinary request costs a look-up, a comparison and an increment; only remembered ones take a lock and
 * memory.
 */
public final class RequestBook {

    private final InstantSource clock;
    private final Map<DeploymentId, DeploymentRequests> deployments = new ConcurrentHashMap<>();

    /** Of deployments with {@code slo.wait}. They are kept for as long as the deployment's other entries. */
    private final Map<DeploymentId, RouteTimes> times = new ConcurrentHashMap<>();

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
            requests.waited(request.waitedNanos());
        }
        if (request.outcome() instanceof RequestOutcome.Failure failure) {
            requests.failed(request, failure, clock.millis());
        } else if (requests.isSlow(request.tookNanos())) {
            requests.slow(request, clock.millis());
        }
    }

    public RouteTimes timesOf(DeploymentId deployment) {
        RouteTimes known = times.get(deployment);
        return known != null ? known : times.computeIfAbsent(deployment, first -> new RouteTimes());
    }

    void everySecond(Consumer<Unexplained> found) {
        times.forEach((deployment, routes) -> routes.everySecond(deployment).ifPresent(found));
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

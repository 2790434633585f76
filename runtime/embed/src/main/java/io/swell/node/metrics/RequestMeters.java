package io.swell.node.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.swell.handle.RequestFailure.Kind;
import io.swell.handle.reports.AnsweredRequest;
import io.swell.handle.statistics.CallEvent;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Requests of this process's callers, by deployment. Counted by the threads of its handles. */
final class RequestMeters {

    /** Label for all names that the controller has not confirmed: callers can use any number of them. */
    static final String UNKNOWN = "(unknown)";

    private static final Map<String, String> EVENTS = Map.of(
            "retries", "Requests that were repeated at another replica.",
            "hedges", "Slow requests that were also sent to a second replica.",
            "refusals", "Requests, retries and hedges that were not sent to a replica.",
            "keys", "Look-ups in the keyed caches of replicas.",
            "stream.failures", "Streams that failed after their call had completed.",
            "outliers", "Times that a replica began to get fewer calls.");

    private static final List<Kind> FAILURES_OF_SERVERS = List.of(Kind.QUEUE_FULL, Kind.HANDLER_FAILED);

    /**
     * Further deployments get their counters of failures and events with the next refresh. Those take a millisecond to register, under a
     * lock that all handles share.
     */
    static final int MOST_COMPLETED_AT_ONCE = 100;

    /** The metrics of one deployment. All that can happen to it is registered beforehand, so that the first failure shows as a rise. */
    private final class Meters {
        final String deployment;
        final Map<Kind, Counter> failed = new ConcurrentHashMap<>();
        final Map<CallEvent, Counter> events = new ConcurrentHashMap<>();
        final Counter completed;
        final Counter late;
        final Counter unexplained;
        final Timer waits;
        final Timer durations;
        final AtomicBoolean isUsed = new AtomicBoolean();
        volatile boolean isComplete;

        Meters(String deployment) {
            this.deployment = deployment;
            this.completed = requests("completed");
            this.late = Counter.builder("swell.requests.late")
                    .description("Requests that waited longer than slo.wait.")
                    .tag("deployment", deployment)
                    .register(registry);
            this.unexplained = Counter.builder("swell.requests.unexplained")
                    .description("Requests that took much longer than usual, which no known wait explains.")
                    .tag("deployment", deployment)
                    .register(registry);
            this.waits = buckets.timer(
                            "swell.request.wait",
                            "How long requests waited for a slot, a CPU, connections and the garbage collector,"
                                    + " or until they were given up.",
                            deployment)
                    .register(registry);
            this.durations = buckets.timer(
                            "swell.request.duration",
                            "How long callers waited for their answer or failure.",
                            deployment)
                    .register(registry);

            if (byDeployment.size() < MOST_COMPLETED_AT_ONCE) {
                complete();
            }
        }

        Meters complete() {
            if (isServer.test(deployment)) {
                FAILURES_OF_SERVERS.forEach(this::of);
            } else {
                List.of(Kind.values()).forEach(this::of);
                List.of(CallEvent.values()).forEach(this::of);
            }
            isComplete = true;
            return this;
        }

        Stream<Meter> all() {
            return Stream.concat(
                    Stream.of(completed, late, unexplained, waits, durations),
                    Stream.concat(failed.values().stream(), events.values().stream()));
        }

        Counter of(RequestOutcome outcome) {
            return outcome instanceof RequestOutcome.Failure failure ? of(Kind.of(failure)) : completed;
        }

        Counter of(Kind failure) {
            return failed.computeIfAbsent(failure, kind -> requests(kind.name().toLowerCase(Locale.ROOT)));
        }

        Counter of(CallEvent happened) {
            return events.computeIfAbsent(
                    happened,
                    event -> Counter.builder("swell." + event.kind())
                            .description(EVENTS.get(event.kind()))
                            .tags("deployment", deployment, "reason", event.reason())
                            .register(registry));
        }

        private Counter requests(String outcome) {
            return Counter.builder("swell.requests")
                    .description("Requests whose callers were answered.")
                    .tags("deployment", deployment, "outcome", outcome)
                    .register(registry);
        }
    }

    private final Predicate<String> isServer;
    private final MeterRegistry registry;
    private final Buckets buckets;
    private final Map<String, Meters> byDeployment = new ConcurrentHashMap<>();

    RequestMeters(MeterRegistry registry, Buckets buckets, Predicate<String> isServer) {
        this.isServer = isServer;
        this.registry = registry;
        this.buckets = buckets;
    }

    void answered(AnsweredRequest request) {
        Meters meters = byDeployment.computeIfAbsent(
                request.isDeployed() ? request.deployment().name() : UNKNOWN, Meters::new);
        if (!meters.isUsed.get()) { // written seldom, since many threads read it
            meters.isUsed.set(true);
        }
        meters.of(request.outcome()).increment(request.count());
        if (request.isLate()) {
            meters.late.increment(request.count());
        } else if (request.isUnexplained()) {
            meters.unexplained.increment(request.count());
        }
        if (request.tookNanos() > 0) { // refused requests would make waits look short
            for (int i = 0; i < request.count(); i++) {
                meters.waits.record(request.waitedNanos(), TimeUnit.NANOSECONDS);
                meters.durations.record(request.tookNanos(), TimeUnit.NANOSECONDS);
            }
        }
    }

    void happened(DeploymentId deployment, CallEvent event) {
        Meters meters = byDeployment.computeIfAbsent(deployment.name(), Meters::new);
        meters.isUsed.set(true); // a node that only runs replicas answers no caller
        meters.of(event).increment();
    }

    /** Registers the counters that are still missing. */
    void complete() {
        byDeployment.values().stream()
                .filter(meters -> !meters.isComplete)
                .forEach(each -> byDeployment.computeIfPresent(each.deployment, (name, meters) -> meters.complete()));
    }

    List<DeploymentId> deployments() {
        return byDeployment.keySet().stream()
                .filter(name -> !name.equals(UNKNOWN))
                .map(DeploymentId::new)
                .toList();
    }

    boolean has(DeploymentId deployment) {
        return byDeployment.containsKey(deployment.name());
    }

    void forget(DeploymentId deployment) {
        // Under the map's lock, or a new request could get meters that are about to be removed.
        byDeployment.computeIfPresent(deployment.name(), (name, meters) -> {
            meters.all().forEach(registry::remove);
            return null;
        });
    }

    /** Removes the metrics of deployments without requests since the last call. */
    void forgetUnused() {
        byDeployment.values().removeIf(meters -> {
            boolean isUnused = !meters.isUsed.getAndSet(false);
            if (isUnused) {
                meters.all().forEach(registry::remove);
            }
            return isUnused;
        });
    }
}

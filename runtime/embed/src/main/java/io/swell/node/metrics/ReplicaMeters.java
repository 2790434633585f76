package io.swell.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.swell.replica.host.ReplicaListener;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Replicas of this process, by deployment: how many, for how long, and how long they work on requests. */
final class ReplicaMeters implements ReplicaListener {

    private enum State {
        STARTING("starting"),
        RUNNING("running"),
        DRAINING("draining");

        final String label;

        State(String label) {
            this.label = label;
        }

        /** Empty for a failed replica, which accepts no requests. */
        static Optional<State> of(ReplicaPhase phase) {
            return switch (phase) {
                case STARTING -> Optional.of(STARTING);
                case RUNNING -> Optional.of(RUNNING);
                case DRAINING, DRAINED -> Optional.of(DRAINING);
                case START_FAILED, CRASHED -> Optional.empty();
            };
        }
    }

    /** Replicas of one deployment. The replica host writes it; threads that read metrics read it. */
    private static final class Held {

        private final LongSupplier nanoTime;
        private final Map<State, Integer> replicas = new EnumMap<>(State.class);
        private final List<Meter> meters = new ArrayList<>();
        private boolean isUsed;
        private double seconds;
        private long countedNanos;

        Held(LongSupplier nanoTime) {
            this.nanoTime = nanoTime;
            this.countedNanos = nanoTime.getAsLong();
        }

        synchronized void add(State state, int more) {
            seconds = seconds();
            countedNanos = nanoTime.getAsLong();
            replicas.merge(state, more, Integer::sum);
            isUsed = true;
        }

        /** Whether there was a replica since this was asked last. */
        synchronized boolean wasUsed() {
            boolean was = isUsed;
            isUsed = replicas.values().stream().anyMatch(count -> count > 0);
            return was;
        }

        synchronized int count(State state) {
            return replicas.getOrDefault(state, 0);
        }

        /** Time of all replicas so far, added up. */
        synchronized double seconds() {
            int all = replicas.values().stream().mapToInt(Integer::intValue).sum();
            return seconds + all * ((nanoTime.getAsLong() - countedNanos) / 1e9);
        }
    }

    private final MeterRegistry registry;
    private final Buckets buckets;
    private final LongSupplier nanoTime;
    private final Map<ReplicaId, State> states = new HashMap<>();
    private final Map<DeploymentId, Held> held = new HashMap<>();
    private final Map<DeploymentId, Timer> services = new ConcurrentHashMap<>();

    ReplicaMeters(MeterRegistry registry, Buckets buckets, LongSupplier nanoTime) {
        this.registry = registry;
        this.buckets = buckets;
        this.nanoTime = nanoTime;
    }

    @Override
    public void served(DeploymentId deployment, long nanos) {
        services.computeIfAbsent(deployment, this::service).record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public synchronized void changed(ReplicaId replica, Optional<ReplicaPhase> phase) {
        Optional<State> now = phase.flatMap(State::of);
        Optional<State> before =
                Optional.ofNullable(now.isPresent() ? states.put(replica, now.get()) : states.remove(replica));
        if (!now.equals(before)) {
            Held its = held.computeIfAbsent(replica.deployment(), this::hold);
            before.ifPresent(state -> its.add(state, -1));
            now.ifPresent(state -> its.add(state, 1));
        }
    }

    /** A host that ends with its actor system does not report its last replicas. */
    synchronized void allEnded() {
        List.copyOf(states.keySet()).forEach(replica -> changed(replica, Optional.empty()));
    }

    synchronized List<DeploymentId> deployments() {
        return List.copyOf(held.keySet());
    }

    synchronized boolean has(DeploymentId deployment) {
        return held.containsKey(deployment);
    }

    synchronized boolean hasReplicas(DeploymentId deployment) {
        Held its = held.get(deployment);
        return its != null && Stream.of(State.values()).anyMatch(state -> its.count(state) > 0);
    }

    /** Removes the metrics of a deployment, unless it has a replica here. */
    synchronized void forget(DeploymentId deployment) {
        if (!hasReplicas(deployment)) {
            Optional.ofNullable(held.remove(deployment)).ifPresent(its -> its.meters.forEach(registry::remove));
            Optional.ofNullable(services.remove(deployment)).ifPresent(registry::remove);
        }
    }

    /** Removes the metrics of deployments that had no replica here since the last call. */
    synchronized void forgetUnused() {
        Map.copyOf(held).forEach((deployment, its) -> {
            if (!its.wasUsed()) {
                forget(deployment);
            }
        });
    }

    private Timer service(DeploymentId deployment) {
        return buckets.timer("swell.request.service", "How long user code worked on requests.", deployment.name())
                .register(registry);
    }

    private Held hold(DeploymentId deployment) {
        Held its = new Held(nanoTime);
        for (State state : State.values()) {
            its.meters.add(Gauge.builder("swell.replicas", its, some -> some.count(state))
                    .description("Replicas on this node.")
                    .tags("deployment", deployment.name(), "state", state.label)
                    .register(registry));
        }
        its.meters.add(FunctionCounter.builder("swell.replica.seconds", its, Held::seconds)
                .description("Time of all replicas on this node, added up.")
                .tag("deployment", deployment.name())
                .register(registry));
        return its;
    }
}

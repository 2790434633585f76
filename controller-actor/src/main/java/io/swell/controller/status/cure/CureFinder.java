package io.swell.controller.status.cure;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.nodes.ConnectionBudget;
import io.swell.controller.nodes.ConnectionBudget.Open;
import io.swell.controller.nodes.ConnectionBudget.Rollout;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.PoolReading;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Watches the pools and heaps of all deployments, as evidence for their diagnoses. Only the {@link ConnectionBudget} affects decisions. */
public final class CureFinder {

    /** Cycles come once a second, and some a little early. */
    private static final long STEP_MICROS = PoolReading.SECONDS * 1_000_000L - 100_000;

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final Map<DeploymentId, CaseBook> books = new LinkedHashMap<>();
    private Map<DeploymentConfig, ConnectionBudget> budgets = Map.of();
    private byte[] saved = SavedBooks.write(Map.of());
    private Function<DeploymentConfig, Rollout> rollouts = config -> Rollout.BY_PLATFORM;
    private long dueMicros = Long.MIN_VALUE;

    public CureFinder(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs) {
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
    }

    /** Sets the function that returns a deployment's kind of rollout. */
    public void setRollouts(Function<DeploymentConfig, Rollout> lookUp) {
        rollouts = lookUp;
    }

    public void take(ProcessId node, PoolReading reading, long nowMicros) {
        CaseBook book = bookOf(reading.deployment());
        book.pools.take(node, reading, nowMicros);
        Optional.ofNullable(specs.config(reading.deployment()))
                .flatMap(config -> config.autoscaling().sloWait())
                .ifPresent(goal -> book.routes
                        .judge(reading, goal.toNanos() / 1e9, autoscaler.wallMillis(nowMicros))
                        .forEach(found -> autoscaler.observeUnexplained(found, nowMicros)));
    }

    /** It has left the cluster, so its connections are closed. */
    public void nodeGone(ProcessId node) {
        books.values().forEach(book -> book.pools.forget(node));
    }

    private CaseBook bookOf(DeploymentId deployment) {
        return books.computeIfAbsent(deployment, first -> new CaseBook());
    }

    /** To be called in each cycle. */
    public void update(Function<DeploymentConfig, Situation> situations, long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + STEP_MICROS;
        fleet.uses().values().stream()
                .filter(host -> host.paused() > 0)
                .forEach(host -> host.deployments().forEach(share -> bookOf(share.deployment())));
        books.keySet().removeIf(id -> specs.config(id) == null);
        budgets = new HashMap<>();
        books.forEach((id, book) -> {
            DeploymentConfig config = Objects.requireNonNull(specs.config(id));
            book.step(situations.apply(config), rollouts.apply(config), autoscaler.wallMillis(nowMicros));
            ConnectionBudget budget = budget(config);
            autoscaler.limitNodes(id, config.isServer() ? budget.mostNodes() : Integer.MAX_VALUE);
            if (budget.limitsNodes()) {
                budgets.put(config, budget);
            }
        });
    }

    /** Of the deployments whose nodes {@code max-connections} limits. */
    public Map<DeploymentConfig, ConnectionBudget> budgets() {
        return budgets;
    }

    private ConnectionBudget budget(DeploymentConfig config) {
        CaseBook book = books.get(config.id());
        return new ConnectionBudget(
                book == null ? Open.ofEach(0) : book.connections(),
                config.autoscaling().maxConnections(),
                rollouts.apply(config));
    }

    public Findings of(DeploymentConfig config) {
        CaseBook book = books.get(config.id());
        return book == null
                ? new Findings(Optional.empty(), List.of(), budget(config), Double.POSITIVE_INFINITY)
                : new Findings(book.present(), book.ofLastDay(), budget(config), book.callsOfNode());
    }

    /** For {@link #restore}; empty if nothing has changed since the last call. */
    public Optional<byte[]> takeChanged() {
        byte[] before = saved;
        saved = SavedBooks.write(books);
        return Optional.of(saved).filter(now -> !Arrays.equals(now, before));
    }

    /** Continues from an earlier controller. Returns false if the bytes are damaged or have a later format. */
    public boolean restore(byte[] earlier) {
        try {
            books.putAll(SavedBooks.read(earlier));
            return true;
        } catch (IOException damaged) {
            return false;
        }
    }
}

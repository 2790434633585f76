package io.swell.controller.cure;

import static io.swell.controller.throughput.MeasuredText.nodes;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.account.RecentMisses;
import io.swell.controller.bottleneck.Bottleneck;
import io.swell.controller.bottleneck.ProcessorUse;
import io.swell.controller.cure.Diagnosis.Relief;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.slots.Slowdown;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.Remedies;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cheapest cure for the waits of each deployment. Status, page, doctor and verdict all take it from here, so they cannot disagree.
 * Only the {@link ConnectionBudget} affects decisions.
 */
public final class CureFinder {

    private static final byte FORMAT = 1;

    /** All are saved in one message. Further deployments begin anew under the next controller. */
    private static final int MOST_SAVED_BYTES = 64 * 1_024;

    /** Turns come once a second, and some a little early. */
    private static final long STEP_MICROS = PoolReading.SECONDS * 1_000_000L - 100_000;

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeployedSpecs specs;
    private final Map<DeploymentId, CaseBook> books = new LinkedHashMap<>();
    private Map<DeploymentConfig, ConnectionBudget> budgets = Map.of();
    private byte[] saved = {FORMAT};
    private long dueMicros = Long.MIN_VALUE;

    public CureFinder(Autoscaler autoscaler, ReplicaFleet fleet, DeployedSpecs specs) {
        this.autoscaler = autoscaler;
        this.fleet = fleet;
        this.specs = specs;
    }

    public void take(ProcessId node, PoolReading reading, long nowMicros) {
        bookOf(reading.deployment()).pools.take(node, reading, nowMicros);
    }

    private CaseBook bookOf(DeploymentId deployment) {
        return books.computeIfAbsent(deployment, first -> new CaseBook());
    }

    /** To be called in each turn. */
    public void update(long nowMicros) {
        if (nowMicros < dueMicros) {
            return;
        }
        dueMicros = nowMicros + STEP_MICROS;
        fleet.uses().values().stream().filter(host -> host.paused() > 0).forEach(host -> host.deployments()
                .forEach(share -> bookOf(share.deployment())));
        books.keySet().removeIf(id -> specs.config(id) == null);
        budgets = new HashMap<>();
        books.forEach((id, book) -> {
            DeploymentConfig config = Objects.requireNonNull(specs.config(id));
            step(config, book, nowMicros);
            ConnectionBudget budget = budget(config);
            autoscaler.limitNodes(id, config.isServer() ? budget.mostNodes() : Integer.MAX_VALUE);
            if (budget.limitsNodes()) {
                budgets.put(config, budget);
            }
        });
    }

    private void step(DeploymentConfig config, CaseBook book, long nowMicros) {
        DeploymentScaler scaler = autoscaler.of(config.id());
        DeploymentLoad load = autoscaler.load().load(config.id());
        ProcessorUse use = fleet.processors(config.id());
        AutoscalingConfig scaling = config.autoscaling();
        double late = scaler.account()
                .misses()
                .counts(nowMicros)
                .map(RecentMisses.Counts::lateShare)
                .orElse(0.0);
        int nodes = nodesOf(config);
        book.step(
                new RecentPools.Counters(nowMicros, load.ends(), load.ongoing(), load.queued()),
                new Situation(
                        scaler.account().causeOfWaits(use, late),
                        nodes,
                        config.isServer() ? Math.max(1, scaling.minReplicas()) : nodes,
                        scaling.sloWait().isEmpty() || late > scaling.slo().violations(),
                        scaler.queue().worker().jobOr("request"),
                        scaling),
                use.mostPaused(),
                autoscaler.wallMillis(nowMicros));
    }

    private int nodesOf(DeploymentConfig config) {
        return Math.max(
                1,
                config.isServer()
                        ? fleet.hostsServing(config.id())
                        : fleet.processors(config.id()).hosts());
    }

    /** Of the deployments whose nodes {@code max-connections} limits. */
    public Map<DeploymentConfig, ConnectionBudget> budgets() {
        return budgets;
    }

    public ConnectionBudget budget(DeploymentConfig config) {
        CaseBook book = books.get(config.id());
        return new ConnectionBudget(
                book == null ? 0 : book.connectionsOfNode(),
                config.autoscaling().more().maxConnections());
    }

    /** What the measurements show about the present waits; empty for nothing beyond their cause. */
    public Optional<Diagnosis> present(DeploymentConfig config) {
        LoadAccount account = autoscaler.of(config.id()).account();
        Optional<Diagnosis> measured =
                Optional.ofNullable(books.get(config.id())).flatMap(CaseBook::present);
        Optional<Diagnosis> around = account.capacity() instanceof ServerNodes server
                ? UsualCures.aroundNodes(server.summary(), nodesOf(config))
                : Optional.empty();
        boolean isFullBehind = account.slowdown() == Slowdown.FULL_BEHIND
                && Bottleneck.of(account.finding(), fleet.processors(config.id()))
                        .equals(Optional.of(Bottleneck.BEHIND_HANDLER));
        return around.or(() -> isFullBehind
                        && measured.filter(found -> found.byNodes() == Relief.UNLIKELY)
                                .isEmpty()
                ? Optional.of(UsualCures.behindHandler(config))
                : measured);
    }

    /**
     * The cure of the present waits, and then those of the last day that do not contradict it.
     *
     * @param cause of the waits that the status reports; empty if it reports none
     */
    public List<Cure> of(DeploymentConfig config, Optional<Part> cause) {
        CaseBook book = books.get(config.id());
        List<Diagnosis> ofDay = book == null ? List.of() : book.ofLastDay();
        Optional<Diagnosis> now = present(config)
                .or(() -> cause.map(part -> ofDay.stream()
                        .filter(peak -> peak.cause() == part
                                && !autoscaler.of(config.id()).account().isStalled())
                        .findFirst()
                        .orElseGet(() -> UsualCures.of(part, addNodes(config)))));
        Stream<Diagnosis> others = ofDay.stream()
                .filter(peak -> now.isEmpty()
                        || (peak.cause() != now.get().cause()
                                && (peak.byNodes() == Relief.UNLIKELY)
                                        == (now.get().byNodes() == Relief.UNLIKELY)));
        return Stream.concat(now.stream().map(each -> each.status(true)), others.map(each -> each.status(false)))
                .toList();
    }

    private String addNodes(DeploymentConfig config) {
        if (nodesOf(config) >= budget(config).mostNodes()) {
            return "raise max-connections to allow more nodes";
        }
        return autoscaler.target(config.id()) >= config.autoscaling().maxReplicas()
                ? "raise max-replicas and add nodes"
                : "add nodes";
    }

    /** The same for the status. */
    public Optional<Remedies> status(DeploymentConfig config, Optional<Part> cause) {
        return Optional.of(new Remedies(
                        of(config, cause),
                        budget(config).sentence(config.autoscaling().maxReplicas())))
                .filter(all -> !all.cures().isEmpty() || !all.connections().isEmpty());
    }

    /** For {@link #restore}; empty if nothing has changed since the last call. */
    public Optional<byte[]> takeChanged() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            for (Map.Entry<DeploymentId, CaseBook> book : books.entrySet()) {
                if (out.size() < MOST_SAVED_BYTES) {
                    out.writeUTF(book.getKey().name());
                    book.getValue().write(out);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] before = saved;
        saved = bytes.toByteArray();
        return Optional.of(saved).filter(now -> !Arrays.equals(now, before));
    }

    /** Continues from an earlier controller. Returns false if the bytes are damaged or have a later format. */
    public boolean restore(byte[] earlier) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(earlier))) {
            boolean isKnown = in.readByte() == FORMAT;
            while (isKnown && in.available() > 0) {
                books.put(new DeploymentId(in.readUTF()), CaseBook.read(in));
            }
            return isKnown;
        } catch (IOException | IllegalArgumentException damaged) {
            return false;
        }
    }
}

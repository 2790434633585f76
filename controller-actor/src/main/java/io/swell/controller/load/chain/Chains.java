package io.swell.controller.load.chain;

import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.account.ChainLoad;
import io.swell.controller.load.account.LoadAccount;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.EdgeUse;
import io.swell.shared.protocol.ChainStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Knows which deployments call which, and tells the {@link ChainLoad} of each what that means for it. About once a second, a pass visits
 * those that have requests:
 *
 * <pre>
 * ratio(A, B)   the calls from A to B for each request that A begins
 * blocked(A)    the share of A's running time in which its calls wait at their callees, or further down;
 *               at most what its requests take beyond their usual time, and all of that if they wait for a full deployment
 * held(B)       the sum over its callers A of ratio(A, B) × (queued(A) + held(A)),
 *               as far as A could pass that on with all the replicas that it may get
 * </pre>
 *
 * Edges that close a cycle are skipped. Nothing is saved: a new controller learns the edges from their next calls. One thread only.
 */
public final class Chains {

    /** A pass usually comes with a round of reports. */
    private static final long SHORTEST_STEP_MICROS = 900_000;

    private static final long LONGEST_STEP_MICROS = 1_500_000;

    /** The status lists an edge for so long after its last call. */
    private static final long LISTED_MICROS = Duration.ofHours(1).toNanos() / 1_000;

    private static final int MOST_LISTED = 20;

    /** A deployment as the autoscaler knows it. */
    public interface Member {

        DeploymentLoad load();

        LoadAccount account();

        int running();

        /** That it could get for its queue. */
        int reachableReplicas();

        Link.Limit limit();
    }

    private record Visit(Stage stage, Iterator<Edge> rest) {}

    private final Function<DeploymentId, @Nullable Member> members;
    private final Map<DeploymentId, Stage> stages = new HashMap<>();
    private Set<Stage> active = new LinkedHashSet<>();
    private long passedMicros = Long.MIN_VALUE;
    private boolean wasAtRest = true;

    /** For the deployments that this function finds. */
    public Chains(Function<DeploymentId, @Nullable Member> members) {
        this.members = members;
    }

    /** Takes in a JVM's report of an edge. Handles can call deployments that do not exist. */
    public void take(EdgeUse use, long nowMicros) {
        Member from = members.apply(use.caller());
        Member to = members.apply(use.callee());
        if (from == null || to == null) {
            return;
        }
        Stage caller = stages.computeIfAbsent(use.caller(), first -> new Stage(from, nowMicros));
        Stage callee = stages.computeIfAbsent(use.callee(), first -> new Stage(to, nowMicros));
        Edge edge = caller.callees.computeIfAbsent(callee, first -> new Edge(caller, callee, nowMicros));
        callee.callers.putIfAbsent(caller, edge);
        edge.take(use, nowMicros);
        caller.live.add(edge);
        active.add(caller);
    }

    /** Whether any deployment is known to call another. */
    public boolean exist() {
        return !stages.isEmpty();
    }

    /** A report has changed this deployment's load. */
    public void loadChanged(DeploymentId deployment) {
        Stage stage = stages.get(deployment);
        if (stage != null) {
            active.add(stage);
        }
    }

    /** Forgets a deployment and its edges. */
    public void remove(DeploymentId deployment) {
        Stage gone = stages.remove(deployment);
        if (gone != null) {
            gone.callers.keySet().forEach(caller -> caller.forgetCallee(gone));
            gone.callees.keySet().forEach(callee -> callee.callers.remove(gone));
            active.remove(gone);
        }
    }

    /** When {@link #update} is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        return active.isEmpty() ? Long.MAX_VALUE : passedMicros + LONGEST_STEP_MICROS;
    }

    /** To be called before decisions. Names the deployments whose load it has changed. */
    public void update(long nowMicros, Consumer<DeploymentId> changed) {
        if (active.isEmpty() || nowMicros < passedMicros + SHORTEST_STEP_MICROS) {
            return;
        }
        double seconds = wasAtRest ? 1 : (nowMicros - passedMicros) / 1e6;
        passedMicros = nowMicros;
        List<Stage> order = calleesFirst();
        for (Stage stage : order) {
            stage.measure(seconds, nowMicros);
            stage.findWaits(seconds, nowMicros);
        }
        active = new LinkedHashSet<>();
        Collections.reverse(order);
        for (Stage stage : order) {
            if (stage.passOn(seconds)) {
                changed.accept(stage.id());
            }
            if (!stage.isAtRest()) {
                active.add(stage);
            }
        }
        wasAtRest = active.isEmpty();
    }

    /** A depth-first search. It enters a cycle where most requests enter it. */
    private List<Stage> calleesFirst() {
        List<Stage> roots = new ArrayList<>(active);
        roots.sort(Comparator.comparingDouble(stage -> -stage.flow.outerArrivals()));
        List<Stage> order = new ArrayList<>();
        Set<Stage> seen = new HashSet<>();
        Deque<Visit> path = new ArrayDeque<>();
        Consumer<Stage> enter = stage -> {
            if (seen.add(stage)) {
                path.push(new Visit(stage, stage.live.iterator()));
            }
        };
        for (Stage root : roots) {
            enter.accept(root);
            for (Visit last = path.peek(); last != null; last = path.peek()) {
                if (last.rest().hasNext()) {
                    enter.accept(last.rest().next().callee);
                } else {
                    path.pop().stage().place = order.size();
                    order.add(last.stage());
                }
            }
        }
        return order;
    }

    /** The deployment for which this one's requests have lately waited most, at the end of its chain; empty if that is itself. */
    public Optional<Link> linkOf(DeploymentId deployment) {
        return Optional.ofNullable(stages.get(deployment)).flatMap(Stage::link);
    }

    /** Busiest first. */
    public List<ChainStatus.Edge> callersOf(DeploymentId deployment, long nowMicros) {
        Stage stage = stages.get(deployment);
        return stage == null ? List.of() : listed(stage.callers, nowMicros);
    }

    /** Busiest first. */
    public List<ChainStatus.Edge> calleesOf(DeploymentId deployment, long nowMicros) {
        Stage stage = stages.get(deployment);
        return stage == null ? List.of() : listed(stage.callees, nowMicros);
    }

    private static List<ChainStatus.Edge> listed(Map<Stage, Edge> edges, long nowMicros) {
        return edges.entrySet().stream()
                .filter(each -> nowMicros - each.getValue().calledMicros() < LISTED_MICROS)
                .map(each -> new ChainStatus.Edge(
                        each.getKey().id().name(), each.getValue().rate(nowMicros)))
                .sorted(Comparator.comparingDouble(ChainStatus.Edge::callsPerSecond)
                        .reversed()
                        .thenComparing(ChainStatus.Edge::deployment))
                .limit(MOST_LISTED)
                .toList();
    }
}

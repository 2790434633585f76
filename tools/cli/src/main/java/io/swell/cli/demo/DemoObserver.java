package io.swell.cli.demo;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.MessageCounts;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.protocol.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes between successive {@link ClusterStatus}es. Decisions are missed if a deployment has more of them in
 * between than the controller remembers.
 */
public final class DemoObserver {

    private static final MessageCounts NONE = new MessageCounts(0, 0, 0, 0, 0, 0);

    private final Map<DeploymentId, ObservedDeployment> deployments = new TreeMap<>();
    private final List<ScaleEvent> events = new ArrayList<>();
    private @Nullable Term term;
    private MessageCounts before = NONE;
    private MessageCounts latest = NONE;
    private MessageCounts earlierTerms = NONE;
    private int processes;
    private @Nullable PoolStatus pool;
    private double countedSeconds;
    private double replicaSeconds;

    /** Messages are counted from the first status. */
    public void observe(ClusterStatus status) {
        List<ScaleEvent> unseen = new ArrayList<>();
        status.deployments()
                .forEach(deployment -> unseen.addAll(deployments
                        .computeIfAbsent(deployment.deployment(), ObservedDeployment::new)
                        .observe(deployment)));
        unseen.sort(Comparator.comparingLong(ScaleEvent::atMillis));
        events.addAll(unseen);
        processes = Math.max(processes, status.processes().size());
        countMessages(status);
    }

    /**
     * Notes a change in the number of the pool's nodes, for which a status has no time.
     *
     * @param atMillis wall time of the status, milliseconds since 1970
     */
    void observeNodes(ClusterStatus status, long atMillis) {
        NodeLines.poolOf(status).ifPresent(now -> {
            int before = pool == null ? 0 : pool.count();
            if (now.count() != before) {
                String reason = now.count() > before ? "more actors are needed than fit" : "the added node is empty";
                int first = DemoNode.PROCESSES;
                events.add(new ScaleEvent("nodes", atMillis, first + before, first + now.count(), reason));
            }
            pool = now;
        });
    }

    /** Counts the replicas of this status for the time since the previous one, up to so many seconds after the beginning. */
    void countReplicas(ClusterStatus status, double seconds) {
        replicaSeconds += (seconds - countedSeconds)
                * status.deployments().stream()
                        .mapToInt(each -> each.starting() + each.running() + each.draining())
                        .sum();
        countedSeconds = seconds;
    }

    double replicaSeconds() {
        return replicaSeconds;
    }

    /** What the pool's nodes have cost; empty without a pool. */
    Optional<Usage> usage() {
        return Optional.ofNullable(pool).map(PoolStatus::usage);
    }

    /** Every change of a target or of the nodes so far, oldest first. */
    List<ScaleEvent> events() {
        return List.copyOf(events);
    }

    /** Most processes seen at a time. */
    public int processes() {
        return processes;
    }

    /** Messages to the controllers since the first status. */
    public MessageCounts messages() {
        ToLongFunction<ToLongFunction<MessageCounts>> since =
                count -> count.applyAsLong(earlierTerms) + count.applyAsLong(latest) - count.applyAsLong(before);
        return new MessageCounts(
                since.applyAsLong(MessageCounts::reports),
                since.applyAsLong(MessageCounts::heartbeats),
                since.applyAsLong(MessageCounts::urgent),
                since.applyAsLong(MessageCounts::snapshots),
                since.applyAsLong(MessageCounts::refusedEntries),
                since.applyAsLong(MessageCounts::hostReports));
    }

    /** In order of name. */
    public List<DemoSummary.DeploymentSummary> deployments() {
        return deployments.values().stream().map(ObservedDeployment::summary).toList();
    }

    private void countMessages(ClusterStatus status) {
        if (term == null) {
            before = status.messages();
        } else if (!term.equals(status.term())) {
            earlierTerms = messages();
            before = NONE;
        }
        term = status.term();
        latest = status.messages();
    }
}

package io.swell.replica.host;

import static java.util.Objects.requireNonNull;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import io.swell.replica.context.FailedStarts;
import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.life.ReplicaActor;
import io.swell.replica.routees.PoolRoutee;
import io.swell.replica.routees.RouteeFamily;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.measure.WarmUp;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.LocalPoolCounts;
import io.swell.shared.protocol.hosts.LocalPoolCounts.Actors;
import io.swell.shared.protocol.hosts.LocalPoolCounts.Sick;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.trace.ThreadContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The replicas of this node's local pools. Each pool decides when its actors start and stop, so these replicas take no orders from the
 * controller, and stay when the node leaves. The host only measures them, and reports their {@link LocalPoolCounts}. Runs on the host's thread.
 */
public final class LocalPoolReplicas {

    /** A message of a pool, or of this class to itself, which the host passes on. */
    public sealed interface Message extends HostCommand.Local, DeadLetterSuppression {}

    /** Gives an actor of a pool its replica. */
    public record Adopt(PoolRoutee routee) implements Message {}

    /**
     * Lets an actor finish its messages, for however long that takes, and then its timers, stashes and children.
     *
     * @param hasDeadline whether the latter get only {@code graceful-shutdown-timeout}
     */
    public record Drain(ReplicaId replica, boolean hasDeadline) implements Message {}

    /** The program stops an actor, so its drain ends with its messages. */
    public record Dismiss(ReplicaId replica) implements Message {}

    /** A pool has another {@link RouteeFamily#hold}, or has stayed Akka's. */
    public record Recount(DeploymentId deployment) implements Message {}

    private record Ended(ReplicaId replica) implements Message {}

    private record Start(Duration time, int poolSize) {}

    private enum Tick implements Message {
        COUNT
    }

    /** Changes within this time share one report. */
    private static final Duration GATHER = Duration.ofMillis(20);

    /** The sick actors of a deployment that a report names. */
    private static final int MOST_NAMED = 10;

    private final ActorContext<HostCommand> context;
    private final TimerScheduler<HostCommand> timers;
    private final ReplicaInventory inventory;
    private final HostGauges gauges;
    private final HostReports reports;
    private final ReplicaListener listener;
    private final FailedStarts failedStarts = new FailedStarts();
    private final Map<ReplicaId, PoolRoutee> routees = new HashMap<>();
    private final Map<DeploymentId, Start> latestStarts = new HashMap<>();
    private final Set<DeploymentId> changed = new HashSet<>();

    LocalPoolReplicas(
            ActorContext<HostCommand> context,
            TimerScheduler<HostCommand> timers,
            HostGauges gauges,
            HostReports reports,
            ReplicaListener listener) {
        this.context = context;
        this.timers = timers;
        this.inventory = gauges.ofLocalPools();
        this.gauges = gauges;
        this.reports = reports;
        this.listener = listener;
    }

    boolean has(ReplicaId replica) {
        return routees.containsKey(replica);
    }

    void receive(Message message) {
        switch (message) {
            case Adopt(PoolRoutee routee) -> adopt(routee);
            case Drain(ReplicaId replica, boolean hasDeadline) ->
                inventory
                        .find(replica)
                        .filter(HostedEntry::drainWithoutDeadline)
                        .ifPresent(entry -> {
                            if (hasDeadline) {
                                entry.ref().tell(ReplicaActor.Order.LIMIT_WAIT_FOR_ACTOR);
                            }
                            entry.ref().tell(ReplicaActor.Order.DRAIN_WITHOUT_DEADLINE);
                            changed(entry);
                        });
            case Dismiss(ReplicaId replica) ->
                inventory.find(replica).ifPresent(entry -> entry.ref().tell(ReplicaActor.Order.END_WAIT_FOR_ACTOR));
            case Recount(DeploymentId deployment) -> countSoon(deployment);
            case Ended(ReplicaId replica) -> inventory.find(replica).ifPresent(this::forget);
            case Tick _ -> {
                changed.forEach(deployment -> reports.changed(count(deployment)));
                changed.clear();
            }
        }
    }

    private void adopt(PoolRoutee routee) {
        ReplicaId replica = routee.replica();
        ReplicaSpec spec = routee.family().spec();
        routee.whenServed(nanos -> listener.served(replica.deployment(), nanos));
        Props props = ReplicaActor.props(gauges.follow(replica.deployment(), spec, routee.gauge()));
        ActorRef<ReplicaCommand> ref = ThreadContext.NONE.get(() -> context.spawn(
                ReplicaActor.create(routee, context.getSelf(), failedStarts), LateRequests.nameOf(replica, 1), props));
        context.watchWith(ref, new Ended(replica));
        HostedEntry entry =
                new HostedEntry(replica, spec, ref, routee.gauge(), new WarmUp(Duration.ZERO, Duration.ZERO));
        inventory.add(entry);
        routees.put(replica, routee);
        changed(entry);
    }

    /** For a replica that it {@link #has}. Akka replaces no routee, so news of a failure need no action. */
    void receive(ReplicaNews news) {
        HostedEntry entry = inventory.find(news.replica()).orElseThrow();
        PoolRoutee routee = requireNonNull(routees.get(news.replica()));
        if (news instanceof ReplicaNews.Started && entry.started()) {
            routee.family().listener().started(entry.replica(), entry.ref());
            latestStarts.put(
                    entry.replica().deployment(),
                    new Start(routee.age(), routee.family().size()));
            if (inventory.of(entry.replica().deployment()).stream()
                    .anyMatch(it -> it.gauge().ongoing() > 0)) {
                gauges.measureSoon();
            }
        } else if (news instanceof ReplicaNews.Drained && entry.drained()) {
            routee.family().listener().drained(entry.replica());
        } else if (news instanceof ReplicaNews.Waits waits && entry.waits(waits.why())) {
            new ReplicaLog(entry.replica().toString()).drainWaits(entry.replica(), "its pool shrinks", waits.why());
        } else if (news instanceof ReplicaNews.Condition condition) {
            entry.setSickness(condition.sickness());
        } else if (news instanceof ReplicaNews.Findings found) {
            entry.setFindings(found.findings());
        }
        changed(entry);
    }

    private void forget(HostedEntry entry) {
        entry.ended();
        inventory.forget(entry);
        requireNonNull(routees.remove(entry.replica())).family().listener().ended(entry.replica());
        changed(entry);
    }

    private void changed(HostedEntry entry) {
        listener.changed(entry.replica(), entry.isLiving() ? Optional.of(entry.phase()) : Optional.empty());
        countSoon(entry.replica().deployment());
    }

    private void countSoon(DeploymentId deployment) {
        if (changed.isEmpty()) {
            timers.startSingleTimer(Tick.COUNT, GATHER);
        }
        changed.add(deployment);
    }

    private LocalPoolCounts count(DeploymentId deployment) {
        Map<RouteeFamily, Integer> pools = new HashMap<>();
        Actors actors = Actors.NONE;
        List<Sick> sick = new ArrayList<>();
        MessageFindings findings = MessageFindings.NONE;
        for (HostedEntry entry : inventory.of(deployment)) {
            HostedReplica state = entry.toReport();
            Actors its = asCounts(state);
            pools.merge(
                    requireNonNull(routees.get(entry.replica())).family(),
                    its.starting() + its.running(),
                    Integer::sum);
            actors = actors.plus(its);
            state.sickness()
                    .filter(_ -> entry.isRunning() && sick.size() < MOST_NAMED)
                    .ifPresent(it -> sick.add(new Sick(entry.replica(), it)));
            findings = state.findings().map(findings::plus).orElse(findings);
        }
        Optional<Map.Entry<RouteeFamily, Integer>> largest =
                pools.entrySet().stream().max(Map.Entry.comparingByValue());
        Start latest = latestStarts.getOrDefault(deployment, new Start(Duration.ZERO, 0));
        return new LocalPoolCounts(
                deployment,
                pools.size(),
                largest.map(Map.Entry::getValue).orElse(0),
                largest.map(it -> it.getKey().size()).orElse(latest.poolSize()),
                pools.keySet().stream()
                        .map(RouteeFamily::hold)
                        .min(Comparator.naturalOrder())
                        .orElse(LocalPoolHold.NONE),
                actors,
                TimeUnit.MICROSECONDS.convert(latest.time()),
                sick,
                findings);
    }

    private static Actors asCounts(HostedReplica actor) {
        ServingState sickness = actor.sickness().map(Sickness::state).orElse(null);
        return switch (actor.phase()) {
            case STARTING -> new Actors(1, 0, 0, 0, 0, false);
            case RUNNING ->
                new Actors(
                        0,
                        1,
                        0,
                        sickness == ServingState.STUCK ? 1 : 0,
                        sickness == ServingState.SUSPECT ? 1 : 0,
                        actor.hasWindow());
            default -> new Actors(0, 0, 1, 0, 0, false);
        };
    }
}

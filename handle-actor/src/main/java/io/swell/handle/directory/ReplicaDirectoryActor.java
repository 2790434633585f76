package io.swell.handle.directory;

import akka.actor.ActorIdentity;
import akka.actor.Address;
import akka.actor.Identify;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.pattern.Patterns;
import io.swell.handle.directory.DirectoryNotice.ReplicaEnded;
import io.swell.handle.directory.ReachabilitySource.ReachabilityChanged;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.config.HandleSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.input.NearestKey;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.RoutingUpdate;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.routes.RoutesReader;
import io.swell.shared.removal.RemovedDeployments;
import io.swell.shared.transport.PayloadChannel;
import io.swell.shared.transport.Peer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Keeps the addresses of replicas for all handles of the process. So the controller sends each process one update, only
 * for deployments that it calls, and each replica is watched once instead of by every handle.
 */
public final class ReplicaDirectoryActor extends AbstractBehavior<DirectoryCommand> {

    private record ReplicaTerminated(ReplicaId replica) implements DirectoryCommand.Local {}

    /** The replica answers, although it was reported to have ended. */
    private record StillRuns(ReplicaId replica) implements DirectoryCommand.Local {}

    private record WatchAgain(ReplicaId replica) implements DirectoryCommand.Local {}

    /** The replica has ended, and its last answers may still be on their way. */
    private record Gone(ReplicaId replica, boolean nodeAnswers) implements DirectoryCommand.Local {}

    private record GraceOver(ReplicaId replica) implements DirectoryCommand.Local {}

    /** The controller needs the counts of calls, if the trial has not ended. */
    private record CountsDue(DeploymentId deployment) implements DirectoryCommand.Local {}

    /** The controller has neither repeated its command nor acknowledged counts in time, so the trial ends. */
    private record Unwatched(DeploymentId deployment) implements DirectoryCommand.Local {}

    /** No handle has used the deployment for a while. */
    private record Unused(DeploymentId deployment) implements DirectoryCommand.Local {}

    private record WatchRoundOver() implements DirectoryCommand.Local {}

    private record Removed(DeploymentId deployment) implements DirectoryCommand.Local {}

    private record HandleTerminated(DeploymentId deployment, ActorRef<HandleCommand> handle)
            implements DirectoryCommand.Local {}

    /** In this time, the membership of a node has spread. */
    private static final Duration UNTIL_WATCHED_AGAIN = Duration.ofSeconds(1);

    private static final Duration IDENTIFICATION = Duration.ofSeconds(5);

    /** The grace for a node that is lost, so that a fail-over does not wait. Answers that have arrived still reach their handles. */
    private static final Duration GRACE_IF_UNREACHABLE = Duration.ofMillis(250);

    /** Time from a command or an acknowledgement to the next counts of a trial. */
    private static final Duration COUNTING = Duration.ofMillis(500);

    /** Time without either after which a trial ends: longer than a fail-over in a small cluster. */
    private static final Duration UNWATCHED = Duration.ofSeconds(15);

    /**
     * How long a table that is not needed stays. Meanwhile a load report tells the controller that the process has no handle
     * of the deployment; without that it would not send the routes again for the next one.
     */
    private static final Duration KEPT_UNUSED = Duration.ofSeconds(5);

    private static final RandomGenerator RANDOM = new SplittableRandom();

    private final TimerScheduler<DirectoryCommand> timers;
    private final Duration deathGrace;
    private final ReachabilitySource reachability;
    private final NodeLoads nodeLoads = new NodeLoads();
    private final RoutingListener listener;
    private final PayloadChannel channel;
    private final RoutesReader reader;
    private final RemovedDeployments removals;
    private final PacedWatches watches;
    /** Deployments that the configuration of this process declares. */
    private final Set<String> declared;

    private final Map<DeploymentId, DeploymentTable> tables = new HashMap<>();

    /** The nodes that do not answer. */
    private final Map<Address, NodeState> silent = new HashMap<>();

    /** By deployment with a trial, the latest command. */
    private final Map<DeploymentId, TryReplicas> trials = new HashMap<>();

    private HeldRouting held = HeldRouting.NOTHING;

    /** Starts without routes. */
    public static Behavior<DirectoryCommand> create(
            HandleSettings settings, ReachabilitySource reachability, RoutingListener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            reachability.follow(context);
            return new ReplicaDirectoryActor(context, timers, settings, reachability, listener);
        }));
    }

    private ReplicaDirectoryActor(
            ActorContext<DirectoryCommand> context,
            TimerScheduler<DirectoryCommand> timers,
            HandleSettings settings,
            ReachabilitySource reachability,
            RoutingListener listener) {
        super(context);
        this.timers = timers;
        this.watches = new PacedWatches(() -> timers.startSingleTimer(new WatchRoundOver(), PacedWatches.ROUND));
        this.deathGrace = settings.deathGrace();
        this.reachability = reachability;
        this.listener = listener;
        this.channel = PayloadChannel.get(context.getSystem());
        this.reader = new RoutesReader(ActorRefResolver.get(context.getSystem()));
        this.declared = context.getSystem()
                .settings()
                .config()
                .getObject("swell.deployments")
                .keySet();
        this.removals = RemovedDeployments.get(context.getSystem());
        ActorRef<DirectoryCommand> self = context.getSelf();
        removals.onRemoved(deployment -> self.tell(new Removed(deployment)));
    }

    @Override
    public Receive<DirectoryCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(RoutingUpdate.class, this::onRoutingUpdate)
                .onMessage(TryReplicas.class, this::onTryReplicas)
                .onMessage(CanaryWatched.class, watched -> continueTrial(watched.deployment()))
                .onMessage(CountsDue.class, this::onCountsDue)
                .onMessage(Unwatched.class, this::onUnwatched)
                .onMessage(SubscribeHandle.class, this::onSubscribeHandle)
                .onMessage(ReachabilityChanged.class, this::onReachabilityChanged)
                .onMessage(ReplicaTerminated.class, this::onReplicaTerminated)
                .onMessage(StillRuns.class, this::onStillRuns)
                .onMessage(WatchAgain.class, this::onWatchAgain)
                .onMessage(Gone.class, gone -> beginGrace(gone.replica(), gone.nodeAnswers()))
                .onMessage(GraceOver.class, this::onGraceOver)
                .onMessage(HandleTerminated.class, this::onHandleTerminated)
                .onMessage(Unused.class, this::onUnused)
                .onMessage(Removed.class, this::onRemoved)
                .onMessage(WatchRoundOver.class, over -> {
                    watches.endRound();
                    return this;
                })
                .onMessage(CountReplicas.class, this::onCountReplicas)
                .build();
    }

    private Behavior<DirectoryCommand> onRoutingUpdate(RoutingUpdate update) {
        if (held.refuses(update)) {
            DirectoryLog.refused(update, held);
            return this;
        }
        held = held.inTermOf(update);
        if (held.isContinuedBy(update)) {
            follow(update);
        } else {
            DirectoryLog.gap(update, held);
        }
        listener.noteRouting(held.term(), held.version());
        return this;
    }

    /** Applies the whole update, or nothing if it cannot be decoded or an earlier one is missing. */
    private void follow(RoutingUpdate update) {
        List<DeploymentRoutes> routes;
        try {
            routes = reader.read(update);
        } catch (IllegalArgumentException e) {
            DirectoryLog.unreadable(update, e);
            return;
        }
        if (knowsTheBaseOf(update, routes)) {
            apply(update, routes);
            held = held.with(update);
            DirectoryLog.applied(update);
        } else {
            DirectoryLog.gap(update, held);
        }
    }

    private Behavior<DirectoryCommand> onTryReplicas(TryReplicas order) {
        if (order.term().isBefore(held.term())) {
            return this;
        }
        find(order.deployment()).filter(DeploymentTable::isKnown).ifPresent(table -> {
            connect(table.tryReplicas(order, RANDOM.nextDouble()));
            if (table.isUnpublished()) {
                table.publish();
            }
            if (table.trial() == null) {
                trials.remove(order.deployment());
            } else {
                trials.put(order.deployment(), order);
            }
        });
        return continueTrial(order.deployment());
    }

    private Behavior<DirectoryCommand> continueTrial(DeploymentId deployment) {
        if (trials.containsKey(deployment)) {
            timers.startSingleTimer(new Unwatched(deployment), UNWATCHED);
            if (!timers.isTimerActive(new CountsDue(deployment))) {
                timers.startSingleTimer(new CountsDue(deployment), COUNTING);
            }
        }
        return this;
    }

    /** The pusher adds the counts to its next report. */
    private Behavior<DirectoryCommand> onCountsDue(CountsDue due) {
        TryReplicas order = trials.get(due.deployment());
        CanaryTrial trial = find(due.deployment()).map(DeploymentTable::trial).orElse(null);
        if (trial != null && order != null) {
            CanaryCounts counts = new CanaryCounts(
                    getContext().getSelf(),
                    due.deployment(),
                    trial.version(),
                    CanaryTrial.calls(trial.tried()),
                    CanaryTrial.calls(trial.others()));
            getContext()
                    .getSystem()
                    .eventStream()
                    .tell(new EventStream.Publish<>(new CanaryReading(counts, order.fingerprint())));
        }
        return this;
    }

    private Behavior<DirectoryCommand> onUnwatched(Unwatched silence) {
        if (trials.remove(silence.deployment()) != null) {
            find(silence.deployment()).ifPresent(table -> {
                table.endTrial();
                table.publish();
            });
        }
        return this;
    }

    private Behavior<DirectoryCommand> onSubscribeHandle(SubscribeHandle subscribe) {
        DeploymentId deployment = subscribe.deployment();
        getContext().watchWith(subscribe.handle(), new HandleTerminated(deployment, subscribe.handle()));
        table(deployment).subscribe(subscribe.handle());
        return this;
    }

    private Behavior<DirectoryCommand> onReachabilityChanged(ReachabilityChanged changed) {
        NodeState state = changed.state();
        NodeState before = state == NodeState.SILENT || state.isLost()
                ? silent.put(changed.address(), state)
                : silent.remove(changed.address());
        if (state.isLost() || (before != null && before.isLost())) {
            DirectoryLog.reachability(changed); // a starved node is silent again and again
        }
        if (state != NodeState.REMOVED) {
            tables.values().forEach(table -> table.setNodeState(changed.address(), state));
        }
        return this;
    }

    private Behavior<DirectoryCommand> onReplicaTerminated(ReplicaTerminated terminated) {
        ReplicaId replica = terminated.replica();
        DirectoryLog.replicaEnded(replica);
        boolean nodeAnswers = find(replica.deployment())
                .flatMap(table -> table.find(replica))
                .filter(known -> known.load().isReachable())
                .isPresent();
        find(replica.deployment()).ifPresent(table -> {
            table.end(replica);
            table.publish();
        });
        Optional<KnownReplica> mayRun = find(replica.deployment())
                .flatMap(table -> table.ended(replica))
                .filter(known -> nodeAnswers);
        mayRun.ifPresent(this::askWhetherItRuns);
        return mayRun.isPresent() ? this : beginGrace(replica, nodeAnswers);
    }

    /** A node that runs answers every request, and refuses those that arrive after the replica's end. On a busy node that takes seconds. */
    private Behavior<DirectoryCommand> beginGrace(ReplicaId replica, boolean nodeAnswers) {
        Duration grace = nodeAnswers ? deathGrace : Collections.min(List.of(deathGrace, GRACE_IF_UNREACHABLE));
        getContext().scheduleOnce(grace, getContext().getSelf(), new GraceOver(replica));
        return this;
    }

    /**
     * Akka reports the end of an actor at once if its node runs at the address of a former member, and this node has not yet heard
     * that the new one is a member. The calls that the replica has are kept until it is known whether it runs.
     */
    private void askWhetherItRuns(KnownReplica replica) {
        ReplicaId id = replica.load().replica();
        getContext()
                .pipeToSelf(
                        Patterns.ask(Adapter.toClassic(replica.ref()), new Identify(id.toString()), IDENTIFICATION),
                        (answer, lost) -> answer instanceof ActorIdentity identity
                                        && identity.getActorRef().isPresent()
                                ? new StillRuns(id)
                                : new Gone(id, lost == null));
    }

    private Behavior<DirectoryCommand> onStillRuns(StillRuns message) {
        find(message.replica().deployment())
                .ifPresent(table -> table.ended(message.replica()).ifPresent(replica -> {
                    table.goOn(replica);
                    table.publish();
                    getContext()
                            .scheduleOnce(
                                    UNTIL_WATCHED_AGAIN, getContext().getSelf(), new WatchAgain(message.replica()));
                }));
        return this;
    }

    private Behavior<DirectoryCommand> onWatchAgain(WatchAgain due) {
        find(due.replica().deployment())
                .flatMap(table -> table.find(due.replica()))
                .ifPresent(replica -> getContext().watchWith(replica.ref(), new ReplicaTerminated(due.replica())));
        return this;
    }

    private Behavior<DirectoryCommand> onGraceOver(GraceOver over) {
        find(over.replica().deployment())
                .filter(table ->
                        table.find(over.replica()).map(KnownReplica::hasEnded).orElse(true))
                .ifPresent(table -> table.tellAll(new ReplicaEnded(over.replica())));
        return this;
    }

    private Behavior<DirectoryCommand> onHandleTerminated(HandleTerminated terminated) {
        find(terminated.deployment()).ifPresent(table -> {
            table.unsubscribe(terminated.handle());
            noteUse(terminated.deployment(), table);
        });
        return this;
    }

    private void noteUse(DeploymentId deployment, DeploymentTable table) {
        if (table.hasHandles() && table.exists()) {
            removals.used(deployment);
        } else if (table.hasExisted()) {
            removals.unused(deployment);
        }
        removeLaterIfUnused(deployment, table);
    }

    private Behavior<DirectoryCommand> onRemoved(Removed removed) {
        find(removed.deployment()).ifPresent(table -> {
            table.markRemoved();
            removeLaterIfUnused(removed.deployment(), table);
        });
        return this;
    }

    private void removeLaterIfUnused(DeploymentId deployment, DeploymentTable table) {
        if (!table.isNeeded()) {
            timers.startSingleTimer(new Unused(deployment), KEPT_UNUSED); // instead of an earlier one
        }
    }

    private Behavior<DirectoryCommand> onCountReplicas(CountReplicas question) {
        Map<DeploymentId, Integer> running = new HashMap<>();

        tables.forEach((deployment, table) -> {
            if (table.isKnown() && table.hasHandles()) {
                running.put(deployment, table.running());
            }
        });
        question.replyTo().tell(new CountReplicas.Counted(running));
        return this;
    }

    private Behavior<DirectoryCommand> onUnused(Unused unused) {
        find(unused.deployment())
                .filter(table -> !table.isNeeded())
                .ifPresent(table -> tables.remove(unused.deployment()));
        return this;
    }

    /** A change needs the complete list before it. */
    private boolean knowsTheBaseOf(RoutingUpdate update, List<DeploymentRoutes> deployments) {
        return update.complete()
                || deployments.stream()
                        .allMatch(routes -> routes.complete()
                                || find(routes.deployment())
                                        .filter(DeploymentTable::isKnown)
                                        .isPresent());
    }

    private void apply(RoutingUpdate update, List<DeploymentRoutes> deployments) {
        if (update.complete()) {
            forgetUnwanted(deployments);
        }
        for (DeploymentRoutes routes : deployments) {
            DeploymentTable table = table(routes.deployment());
            connect(table.apply(routes, routes.complete()));
            table.publish();
            noteUse(routes.deployment(), table);
        }
    }

    private void watch(KnownReplica replica) {
        Runnable watch = () -> getContext()
                .watchWith(replica.ref(), new ReplicaTerminated(replica.load().replica()));
        if (replica.ref().path().address().hasLocalScope()) {
            watch.run();
        } else {
            watches.add(watch);
        }
    }

    private void connect(List<KnownReplica> replicas) {
        for (KnownReplica replica : replicas) {
            watch(replica);
            Peer peer = channel.peerOf(replica.ref());
            Address node = replica.ref().path().address();
            replica.load().setNodeState(silent.getOrDefault(node, NodeState.REACHABLE));
            replica.load().balanceBy(nodeLoads);
            if (peer != null) {
                replica.load().sendWhile(peer::hasRoom);
                reachability.trafficOf(node).ifPresent(replica.load()::countAt);
            }
        }
    }

    /**
     * Removes deployments that a complete update does not contain, unless handles use them: those keep their last
     * table.
     */
    private void forgetUnwanted(List<DeploymentRoutes> listed) {
        Set<DeploymentId> wanted = new HashSet<>();
        listed.forEach(routes -> wanted.add(routes.deployment()));
        tables.entrySet()
                .removeIf(entry ->
                        !wanted.contains(entry.getKey()) && !entry.getValue().hasHandles());
    }

    private Optional<DeploymentTable> find(DeploymentId deployment) {
        return Optional.ofNullable(tables.get(deployment));
    }

    private DeploymentTable table(DeploymentId deployment) {
        return tables.computeIfAbsent(deployment, id -> new DeploymentTable(() -> hintIfUnknown(id.name())));
    }

    private String hintIfUnknown(String deployment) {
        return declared.contains(deployment)
                ? "; this process's configuration declares it, but that of the controller's node takes precedence: declare it there"
                        + " too, or run ./swell apply"
                : NearestKey.near(deployment, declared)
                        .map(nearest -> " (nearest: " + nearest + ")")
                        .orElse("");
    }
}

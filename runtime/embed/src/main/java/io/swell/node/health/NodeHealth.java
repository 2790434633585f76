package io.swell.node.health;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Terminated;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import io.swell.NodeCondition;
import io.swell.node.Rejoining;
import io.swell.replica.host.ReplicaHostActor.Sealed;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.text.Failures;
import io.swell.shared.threads.DefaultThreads;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Determines whether this process must be restarted, and whether it is ready for its work. Neither depends on the controller: without
 * one, requests continue, and a restart would only do harm.
 */
public final class NodeHealth implements Extension {

    /** Checks of the program that only probes wait for. */
    public record ProbeChecks(
            Supplier<? extends CompletionStage<Optional<String>>> whyNotAlive,
            Supplier<? extends CompletionStage<Optional<String>>> whyNotReady) {}

    private static final ExtensionId<NodeHealth> ID = new ExtensionId<>() {
        @Override
        public NodeHealth createExtension(ActorSystem<?> system) {
            return LastingNode.get(system).keep(NodeHealth.class, () -> new NodeHealth(system));
        }
    };

    private final LastingNode node;
    private final Rejoining rejoining;
    private final boolean onlyWatches;
    private final List<Supplier<Optional<String>>> conditions = new CopyOnWriteArrayList<>();
    private final List<Supplier<Optional<String>>> vitalConditions = new CopyOnWriteArrayList<>();
    private final List<ProbeChecks> probeChecks = new CopyOnWriteArrayList<>();

    /** Name of a watched actor that has ended; empty for none. */
    private volatile String ended = "";

    private volatile boolean leaving;
    private volatile boolean sealed;
    private volatile boolean servesAlone;
    private volatile boolean hasProgram;
    private volatile boolean hasBeenMember;
    private volatile boolean awaitsSuccessor;

    private NodeHealth(ActorSystem<?> system) {
        this.node = LastingNode.get(system);
        this.rejoining = Rejoining.get(system);
        this.onlyWatches = ServerDeployments.onlyWatches(system.settings().config());
    }

    public static NodeHealth get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** Whether callers should leave a node, because its pool removes it or it stops. False where Swell does not run, or only watches. */
    static boolean drains(ActorSystem<?> system) {
        if (!system.hasExtension(ID)) {
            return false;
        }
        NodeHealth health = get(system);
        return !health.onlyWatches && (health.isLeaving() ? !health.awaitsSuccessor : health.sealed);
    }

    /** Watches actors that must not end before the process leaves, since nothing restarts them. */
    public void needs(ActorSystem<?> system, Map<ActorRef<?>, String> parts) {
        ended = "";
        akka.cluster.Cluster.get(system).registerOnMemberUp((Runnable) () -> hasBeenMember = true);
        system.systemActorOf(
                Behaviors.<Sealed>setup(context -> {
                    system.eventStream().tell(new EventStream.Subscribe<>(Sealed.class, context.getSelf()));
                    parts.keySet().forEach(context::watch);
                    return Behaviors.receive(Sealed.class)
                            .onAnyMessage(event -> {
                                sealed = !event.staysReady();
                                return Behaviors.same();
                            })
                            .onSignal(Terminated.class, signal -> {
                                if (!node.replaces(system)) {
                                    ended = parts.getOrDefault(signal.getRef(), "part");
                                }
                                return Behaviors.same();
                            })
                            .build();
                }),
                "swell-health",
                DefaultThreads.props());
    }

    /** Adds a condition of the program, which returns why the node is not ready. */
    public void addCondition(Supplier<Optional<String>> whyNotReady) {
        conditions.add(whyNotReady);
    }

    /** Adds a condition that returns why the node must be restarted. */
    public void addVitalCondition(Supplier<Optional<String>> whyNotAlive) {
        vitalConditions.add(whyNotAlive);
    }

    /** Adds why a server is stuck. If Swell only watches, that shows at its own port alone. */
    public void addServerConditions(Supplier<Optional<String>> whyNotAlive, Supplier<Optional<String>> whyNotReady) {
        if (onlyWatches) {
            addProbeChecks(new ProbeChecks(
                    () -> CompletableFuture.completedFuture(whyNotAlive.get()),
                    () -> CompletableFuture.completedFuture(whyNotReady.get())));
        } else {
            addVitalCondition(whyNotAlive);
            addCondition(whyNotReady);
        }
    }

    /** For the program's own probes. If Swell only watches, they pass even when the node has failed or ended. */
    public NodeCondition forProgram() {
        return onlyWatches
                ? new NodeCondition(
                        firstOf(vitalConditions), firstOf(vitalConditions).or(() -> firstOf(conditions)))
                : new NodeCondition(whyNotAlive(), whyNotReady());
    }

    public void addProbeChecks(ProbeChecks checks) {
        probeChecks.add(checks);
    }

    /** {@link #whyNotAlive}, or else the reason that the program's checks give. */
    public CompletionStage<Optional<String>> probeAlive() {
        return probe(whyNotAlive(), checks -> checks.whyNotAlive().get());
    }

    /** The same for {@link #whyNotReady}. */
    public CompletionStage<Optional<String>> probeReady() {
        return probe(whyNotReady(), checks -> checks.whyNotReady().get());
    }

    private CompletionStage<Optional<String>> probe(
            Optional<String> own, Function<ProbeChecks, CompletionStage<Optional<String>>> ask) {
        CompletionStage<Optional<String>> first = CompletableFuture.completedFuture(own);
        for (ProbeChecks checks : probeChecks) {
            first = first.thenCompose(
                    why -> why.isPresent() ? CompletableFuture.completedFuture(why) : ask.apply(checks));
        }
        // Anyone may read a probe's answer, so it has no message.
        return first.exceptionally(e -> Optional.of("a check of the program has thrown "
                + Failures.unwrap(e).getClass().getName()));
    }

    private static Optional<String> firstOf(List<Supplier<Optional<String>>> reasons) {
        return reasons.stream().flatMap(reason -> reason.get().stream()).findFirst();
    }

    /** The node has a server of its own, which needs no cluster. So its readiness does not wait for one. */
    public void servesAlone() {
        servesAlone = true;
    }

    /** A program runs beside the node, and may have callers of its own. So the node stays ready while it rejoins. */
    public void hasProgram() {
        hasProgram = true;
    }

    /** The process leaves: from now on its actors may end. */
    public void leaves() {
        leaving = true;
    }

    /** While this is set, a node that leaves is ready all the same, since callers have no other. */
    public void awaitsSuccessor(boolean awaits) {
        awaitsSuccessor = awaits;
    }

    /** Whether its pool is about to remove it, so that callers should turn to other nodes. */
    public boolean isSealed() {
        return sealed;
    }

    /** Why the node must be restarted; empty if it works. */
    public Optional<String> whyNotAlive() {
        if (isLeaving()) {
            return Optional.empty();
        }
        String missing = ended;
        return missing.isEmpty()
                ? firstOf(vitalConditions)
                : Optional.of("the " + missing + " of this node has ended; restart the node");
    }

    /** Why the node cannot do its work now; empty if it can. */
    public Optional<String> whyNotReady() {
        if (isLeaving()) {
            return awaitsSuccessor ? Optional.empty() : Optional.of("this node is leaving");
        }
        return whyUnfit();
    }

    /** The same, apart from that it leaves. */
    public Optional<String> whyUnfit() {
        if (sealed) {
            return Optional.of("this node is empty, and its pool removes it");
        }
        return whyNotAlive().or(this::whyNotInCluster).or(() -> firstOf(conditions));
    }

    private Optional<String> whyNotInCluster() {
        if (hasProgram && hasBeenMember && rejoining.isPossible()) {
            return Optional.empty();
        }
        MemberStatus status = Cluster.get(node.system()).selfMember().status();
        if (servesAlone || status.equals(MemberStatus.up()) || status.equals(MemberStatus.weaklyUp())) {
            return Optional.empty();
        }
        if (status.equals(MemberStatus.joining())) {
            return Optional.of("this node is joining the cluster");
        }
        return Optional.of(
                status.equals(MemberStatus.removed())
                        ? "this node is in no cluster yet; it looks for its seed nodes"
                        : "the cluster regards this node as "
                                + status.toString().toLowerCase(Locale.ROOT));
    }

    public boolean isLeaving() {
        return leaving
                || (CoordinatedShutdown.get(node.system()).getShutdownReason().isPresent() && !rejoining.isPossible());
    }
}

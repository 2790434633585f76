package io.swell.controller.saved;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.ReplicatorSettings;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import akka.cluster.typed.Cluster;
import akka.japi.function.Function;
import io.swell.shared.config.ClusterSettings;
import io.swell.shared.probes.DataCenter;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.threads.DefaultThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Replicates the controller's saved state to every controller node, as maps of texts in Akka's Distributed Data. Only those processes
 * count for a majority; a program's own Distributed Data is separate. {@link StateStore} also keeps each copy on disk, for a restart
 * of all nodes.
 *
 * <p>Entries are ordered by a time of their own, not by terms: after a stop of all nodes, one that missed changes may
 * start first, and take higher terms than those that made the changes. A controller replaces only what it has read,
 * and adds one to its time; if it decides nothing, it writes nothing. If a node brings an unknown entry with another
 * order, a higher target or another configuration, the controller reads everything again.
 *
 * <p>An operator's command also takes the clock, since two parts of a cluster that do not know of each other share no
 * counter. Commands are minutes apart, clocks seconds. Automatic decisions take no clock, so that they never outrank a
 * command. Writing only with a majority of all nodes ever known would leave a lone node without a memory.
 */
public final class ControllerData implements Extension {

    /** The role of the nodes that keep this data, and may run the controller. */
    public static final String ROLE = "controller";

    private static final ExtensionId<ControllerData> ID = new ExtensionId<>() {
        @Override
        public ControllerData createExtension(ActorSystem<?> system) {
            return new ControllerData(system);
        }
    };

    /** Above the timeouts of all reads and writes: the controller fails if the replicator does not answer by then. */
    private static final Duration LONGEST_ANSWER = Duration.ofSeconds(20);

    /** With the wait for a majority, it stays below the 5 s that an operator waits by default. */
    private static final Duration LONGEST_FLUSH = Duration.ofSeconds(2);

    private final Scheduler scheduler;
    private final CompletableFuture<akka.actor.ActorRef> store = new CompletableFuture<>();
    private final ActorRef<Replicator.Command> replicator;
    private final SelfUniqueAddress self;
    private final Optional<SavedState> saved;
    private final Quorum quorum;
    private final StateHandover handover;

    private ControllerData(ActorSystem<?> system) {
        this.scheduler = system.scheduler();
        this.self = new SelfUniqueAddress(Cluster.get(system).selfMember().uniqueAddress());
        // Deltas of many maps would be sent as one message, which could exceed Artery's frame and be lost. Whole maps
        // are small, and gossip about several is split to fit.
        ReplicatorSettings settings = akka.cluster.ddata.typed.javadsl.ReplicatorSettings.create(system)
                .withRoles(ROLE, DataCenter.of(system).role())
                .withDeltaCrdtEnabled(false);
        this.saved = ClusterSettings.fromConfig(system.settings().config())
                .stateFile(system.settings().config().getInt("akka.remote.artery.canonical.port"))
                .map(file -> SavedState.of(file, Cluster.get(system)));
        ReplicatorSettings kept = saved.map(it -> settings.withDurableKeys(Set.of("*"))
                        .withDurableStoreProps(StateStore.props(it, self, store::obtrudeValue)))
                .orElse(settings);
        this.replicator =
                system.systemActorOf(Replicator.behavior(kept), "swell-controller-data", DefaultThreads.props());
        this.quorum = Quorum.start(system);
        this.handover = new StateHandover(system, replicator, quorum);
    }

    /** The replica in this process, which must have the role {@code controller}. */
    public static ControllerData get(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /**
     * Lets this node give its copy to the others when it leaves the cluster.
     *
     * @param controllerEnded completes when no controller on this node writes any more
     */
    public void handOverOnLeaving(Supplier<CompletionStage<Done>> controllerEnded) {
        handover.runOnLeaving(controllerEnded);
    }

    /** For the controller as it stops, on its own thread. It blocks until a successor can read its last writes. */
    public void awaitOwnWrites() {
        handover.awaitOwnWrites();
    }

    public ActorRef<Replicator.Command> replicator() {
        return replicator;
    }

    public SelfUniqueAddress self() {
        return self;
    }

    Quorum quorum() {
        return quorum;
    }

    /** Makes an update, and then has it written to this node's disk. Never fails. */
    CompletionStage<Durability> updateDurably(
            Function<ActorRef<Replicator.UpdateResponse<LWWMap<String, String>>>, Replicator.Command> update) {
        return AskPattern.ask(replicator, update, LONGEST_ANSWER, scheduler)
                .handle((response, failure) -> response instanceof Replicator.UpdateSuccess)
                .thenCompose(byMajority -> flush().thenApply(problem -> new Durability(byMajority, problem)));
    }

    private CompletionStage<String> flush() {
        if (saved.isEmpty()) {
            return CompletableFuture.completedFuture("");
        }
        return store.thenCompose(actor -> {
                    var flush = new StateStore.Flush(new CompletableFuture<>());
                    actor.tell(flush, akka.actor.ActorRef.noSender());
                    return flush.problem();
                })
                .completeOnTimeout(
                        "the controller's disk has not written it within " + LONGEST_FLUSH.toSeconds() + " s",
                        LONGEST_FLUSH.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /** The copy on this node's disk; empty if no state is saved. */
    Optional<SavedState> saved() {
        return saved;
    }

    /** Sends the replicator's answers to the actor as its own messages. */
    static ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> adapter(
            ActorContext<ControllerCommand> context) {
        return new ReplicatorMessageAdapter<>(context, get(context.getSystem()).replicator(), LONGEST_ANSWER);
    }
}

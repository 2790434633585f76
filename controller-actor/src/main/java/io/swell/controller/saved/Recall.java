package io.swell.controller.saved;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Reads the saved state while a controller starts, and then tells the controller of later changes.
 *
 * <p>If not all nodes answer that are asked for a map, a majority is; if none answers, it is read from this process alone.
 * Other messages to the controller are dropped meanwhile: senders repeat what is not answered.
 */
public final class Recall {

    /** All maps of a kind are read at once, and may have some megabytes together. */
    private static final Replicator.ReadConsistency FROM_MAJORITY = new Replicator.ReadMajority(Duration.ofSeconds(4));

    private static final Replicator.ReadConsistency FROM_ALL = new Replicator.ReadAll(Duration.ofSeconds(2));

    /** A map has changed; these are all its entries. */
    public record Changed(Kind kind, Map<String, String> entries) implements ControllerCommand.Local {}

    private record Read(
            String key, Replicator.ReadConsistency nodes, Replicator.GetResponse<LWWMap<String, String>> response)
            implements ControllerCommand.Local {}

    private final ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator;
    private final Quorum quorum;
    private final SavedTexts saved;
    private final Replicator.ReadConsistency nodes;
    private final Logger log;
    private final Map<String, Replicator.ReadConsistency> awaited = new HashMap<>();
    private final List<String> unreadable = new ArrayList<>();
    private int notConfirmed;

    Recall(
            ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator,
            Quorum quorum,
            SavedTexts saved,
            boolean asksAll,
            Logger log) {
        this.replicator = replicator;
        this.quorum = quorum;
        this.saved = saved;
        this.nodes = asksAll ? FROM_ALL : FROM_MAJORITY;
        this.log = log;
    }

    /**
     * Reads nothing yet.
     *
     * @param asksAll after another node has brought newer entries: it may not be among the majority
     */
    public Recall(ActorContext<ControllerCommand> context, SavedTexts saved, boolean asksAll) {
        this(
                ControllerData.adapter(context),
                ControllerData.get(context.getSystem()).quorum(),
                saved,
                asksAll,
                context.getLog());
    }

    /** Reads all shards of targets or of applied configurations, and continues with {@code next}. */
    public Behavior<ControllerCommand> shards(Kind kind, Supplier<Behavior<ControllerCommand>> next) {
        kind.keys().forEach(key -> read(key, nodes));
        return await(kind, next);
    }

    /** Reads the states of these deployments' policies, and continues with {@code next}. */
    public Behavior<ControllerCommand> policies(
            Collection<DeploymentConfig> deployed, Supplier<Behavior<ControllerCommand>> next) {
        withState(deployed)
                .forEach((key, policy) -> read(key, SavedTexts.isBuiltIn(policy) ? Replicator.readLocal() : nodes));
        return await(Kind.POLICY, next);
    }

    /** Reads what was measured of the node pools, along with the {@link #policies} that follow. */
    public void nodePools() {
        read(Kind.POLICY.key(SavedTexts.NODE_POOLS), nodes);
    }

    /** The same for the suspects of crashes. */
    public void crashes() {
        read(Kind.POLICY.key(SavedTexts.CRASHES), nodes);
    }

    /** The same for the verdicts of servers, and for cures. */
    public void verdicts() {
        read(Kind.POLICY.key(SavedTexts.VERDICTS), nodes);
        read(Kind.POLICY.key(SavedTexts.CURES), nodes);
    }

    /** Names of the policies that have a state, by the key of its map. */
    private static Map<String, String> withState(Collection<DeploymentConfig> deployed) {
        return deployed.stream()
                .filter(config -> config.measuresSlots()
                        || AutoscalingPolicy.remembers(config.autoscaling().policy()))
                .collect(Collectors.toMap(
                        config -> Kind.POLICY.key(config.id().name()),
                        config -> config.autoscaling().policy()));
    }

    /** The first controller of a cluster has nothing to read. */
    private void read(String key, Replicator.ReadConsistency from) {
        if (saved.term().number() > 1) {
            awaited.put(key, from);
            Replicator.ReadConsistency asked = from.equals(FROM_MAJORITY) ? quorum.read(from.timeout()) : from;
            replicator.askGet(
                    ask -> new Replicator.Get<>(LWWMapKey.create(key), asked, ask),
                    response -> new Read(key, from, response));
        }
    }

    private Behavior<ControllerCommand> await(Kind kind, Supplier<Behavior<ControllerCommand>> next) {
        if (awaited.isEmpty()) {
            if (notConfirmed > 0) {
                log.warn(
                        "Could not read {} from a majority of the controller nodes; using the copy of this node. Check that the other controller nodes are running. maps={}",
                        kind.inWords(),
                        notConfirmed);
            }
            if (!unreadable.isEmpty()) {
                log.warn(
                        "Ignored saved {} that this version of Swell cannot read. Upgrade this node to use them. entries={} first={}",
                        kind.inWords(),
                        unreadable.size(),
                        unreadable.stream().limit(10).toList());
            }
            notConfirmed = 0;
            unreadable.clear();
            return next.get();
        }
        return Behaviors.receiveMessage(message -> {
            if (message instanceof Read answer && awaited.remove(answer.key(), answer.nodes())) {
                take(kind, answer);
            } else if (message instanceof MajorityChanged) {
                new HashMap<>(awaited).forEach(this::askOthersAgain);
            }
            return await(kind, next);
        });
    }

    private void askOthersAgain(String key, Replicator.ReadConsistency from) {
        if (!from.equals(Replicator.readLocal())) {
            read(key, from);
        }
    }

    private void take(Kind kind, Read answer) {
        if (answer.response() instanceof Replicator.GetSuccess<LWWMap<String, String>> success) {
            saved.readNew(kind, success.dataValue().getEntries(), unreadable::add);
        } else if (answer.response() instanceof Replicator.GetFailure) {
            boolean askedAll = answer.nodes().equals(FROM_ALL);
            notConfirmed += askedAll ? 0 : 1;
            read(answer.key(), askedAll ? FROM_MAJORITY : Replicator.readLocal());
        }
    }

    /**
     * Sends the controller a {@link TermAcquisition.Heard} or a {@link Changed} for each map, and whenever one changes. A node
     * that joins may bring newer entries: after a stop of all nodes the first one to start may have old state, and a
     * controller may have begun while no majority answered. A newer state of a built-in policy is not worth a new start.
     */
    public static void watch(ActorContext<ControllerCommand> context, Collection<DeploymentConfig> deployed) {
        // One adapter for all keys: an actor has one for each class of messages.
        @SuppressWarnings("unchecked")
        var type = (Class<Replicator.SubscribeResponse<LWWMap<String, String>>>)
                (Class<?>) Replicator.SubscribeResponse.class;
        var changes = context.messageAdapter(type, Recall::message);
        Map<String, String> custom = new HashMap<>(withState(deployed));
        custom.values().removeIf(SavedTexts::isBuiltIn);
        ControllerData data = ControllerData.get(context.getSystem());
        Stream.of(List.of(TermAcquisition.KEY.id()), Kind.APPLIED.keys(), Kind.TARGET.keys(), custom.keySet())
                .flatMap(Collection::stream)
                .forEach(key -> data.replicator().tell(new Replicator.Subscribe<>(LWWMapKey.create(key), changes)));
    }

    private static ControllerCommand message(Replicator.SubscribeResponse<LWWMap<String, String>> response) {
        Kind kind = Kind.of(response.key().id());
        LWWMap<String, String> map = response instanceof Replicator.Changed<LWWMap<String, String>> changed
                ? changed.dataValue()
                : LWWMap.create();
        return kind == Kind.TERM
                ? new TermAcquisition.Heard(TermAcquisition.latest(map).orElse(Term.NONE))
                : new Changed(kind, map.getEntries());
    }
}

package io.swell.controller.saved;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.saved.file.EntryTime;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.Term;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Saves targets and manual orders for the next controller. Without them, replicas that died with this controller would
 * lower the target. They are kept in {@link ControllerData}, in a fixed number of shards that are written as a whole:
 * with 100,000 deployments a shard is still well below a frame of Artery. Each entry is a {@link GrantedTarget}.
 *
 * <p>The controller does not wait for writes. If no majority takes one, it is in the local replica at once and gossip
 * spreads it. Without a command it only replaces entries that it has read or written. Equal texts are one object, since ten thousand
 * deployments have few different targets. See docs/adr/0007-what-survives-a-handover.md.
 */
public final class TargetMemory {

    static final int SHARDS = 256;

    /** The prefix of all keys; the shard's number follows. */
    static final String PREFIX = "swell-targets-";

    private final Term term;
    /** The latest entry of another controller that this one has read. */
    private final Map<DeploymentId, GrantedTarget> read;
    /** What this controller has saved. */
    private final Map<DeploymentId, GrantedTarget> written = new HashMap<>();

    private final SelfUniqueAddress self;
    private final ActorRef<Replicator.Command> replicator;
    private final ActorRef<Replicator.UpdateResponse<LWWMap<String, String>>> ignored;
    private final Map<DeploymentId, Change> unwritten = new HashMap<>();

    /**
     * An entry to save or delete.
     *
     * @param target null to delete it
     * @param commandMillis when an operator gave the command that led to it, in milliseconds since 1970; {@link #DECIDED}
     *     for none
     * @param replaced the entry of another controller that it may replace; null for none
     */
    private record Change(@Nullable GrantedTarget target, long commandMillis, @Nullable GrantedTarget replaced) {

        static final long DECIDED = -1;

        long timeAfter(long previous) {
            return commandMillis == DECIDED
                    ? EntryTime.ofDecision(previous)
                    : EntryTime.ofCommand(previous, commandMillis);
        }
    }

    /**
     * Nothing is written yet.
     *
     * @param remembered targets that earlier controllers saved
     */
    public TargetMemory(ActorSystem<?> system, Term term, Map<DeploymentId, GrantedTarget> remembered) {
        this.term = term;
        this.read = new HashMap<>(remembered);
        this.self = ControllerData.get(system).self();
        this.replicator = ControllerData.get(system).replicator();
        this.ignored = system.ignoreRef();
    }

    static List<Key<LWWMap<String, String>>> keys() {
        return IntStream.range(0, SHARDS).mapToObj(TargetMemory::key).toList();
    }

    static Key<LWWMap<String, String>> key(int shard) {
        return LWWMapKey.create(PREFIX + shard + "-of-" + SHARDS);
    }

    /** The same in every JVM. */
    static int shardOf(String deployment) {
        return Math.floorMod(deployment.hashCode(), SHARDS);
    }

    /** The deployment's target as an earlier controller saved it; empty for none. */
    public Optional<GrantedTarget> remembered(DeploymentId deployment) {
        return Optional.ofNullable(read.get(deployment));
    }

    /**
     * Notes a target, which {@link #write} saves with the others of this turn unless it is saved already.
     *
     * @param order the manual order that holds; null for none
     */
    public void note(DeploymentId deployment, int target, @Nullable ScalingOrder order) {
        GrantedTarget granted = new GrantedTarget(term, target, order);
        Change waiting = unwritten.get(deployment);
        if (waiting != null) {
            note(deployment, granted, waiting.commandMillis());
        } else if (!granted.saysTheSameAs(written.getOrDefault(deployment, read.get(deployment)))) {
            note(deployment, granted, Change.DECIDED);
        }
    }

    /**
     * Notes a target after an operator's command.
     *
     * @param epochMillis when it was given, in milliseconds since 1970
     */
    public void noteCommand(DeploymentId deployment, int target, @Nullable ScalingOrder order, long epochMillis) {
        note(deployment, new GrantedTarget(term, target, order), epochMillis);
    }

    private void note(DeploymentId deployment, GrantedTarget granted, long commandMillis) {
        unwritten.put(deployment, new Change(granted, commandMillis, read.get(deployment)));
        written.put(deployment, granted);
    }

    /** Saves the targets of this turn: one update for each changed shard. */
    public void write() {
        unwritten.entrySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> shardOf(entry.getKey().name()),
                        Collectors.toMap(entry -> entry.getKey().name(), Map.Entry::getValue)))
                .forEach((shard, changes) -> update(shard, shardThen -> withChanges(shardThen, changes)));
        unwritten.clear();
    }

    /**
     * Reads entries that have changed, and returns those of other controllers that this one did not know. They are newer than
     * its own.
     */
    public Map<DeploymentId, GrantedTarget> readNew(Map<String, String> entries) {
        Map<DeploymentId, GrantedTarget> unknown = new HashMap<>();
        String own = term.number() + ":" + term.holder() + ":";
        entries.forEach((name, text) -> {
            if (!text.startsWith(own)) {
                try {
                    DeploymentId deployment = new DeploymentId(name);
                    GrantedTarget entry = GrantedTarget.parse(text);
                    if (!entry.equals(read.put(deployment, entry))) {
                        written.remove(deployment);
                        unknown.put(deployment, entry);
                    }
                } catch (IllegalArgumentException e) {
                    // of a later version, as the log said when this controller started
                }
            }
        });
        return unknown;
    }

    /** Deletes the entry of a removed deployment with the next {@link #write}. */
    public void forget(DeploymentId deployment) {
        unwritten.put(deployment, new Change(null, Change.DECIDED, read.get(deployment)));
        written.remove(deployment);
    }

    /** Deletes the entries of all other deployments with the next {@link #write}. */
    public void keepOnly(Set<DeploymentId> deployed) {
        read.keySet().stream().filter(known -> !deployed.contains(known)).forEach(this::forget);
    }

    private void update(int shard, UnaryOperator<LWWMap<String, String>> change) {
        replicator.tell(new Replicator.Update<>(
                key(shard), LWWMap.empty(), new Replicator.WriteMajority(TermAcquisition.TIMEOUT), ignored, change));
    }

    private LWWMap<String, String> withChanges(LWWMap<String, String> shard, Map<String, Change> changes) {
        LWWMap<String, String> result = shard;
        for (Map.Entry<String, Change> entry : changes.entrySet()) {
            Change change = entry.getValue();
            GrantedTarget target = change.target();
            if (change.commandMillis() == Change.DECIDED
                    && !mayReplace(shard.getEntries().get(entry.getKey()), change.replaced())) {
                continue; // a later change, which this controller is about to read
            }
            result = target == null
                    ? result.remove(self, entry.getKey())
                    : result.put(
                            self,
                            entry.getKey(),
                            target.text().intern(),
                            (previous, text) -> change.timeAfter(previous));
        }
        return result;
    }

    private boolean mayReplace(@Nullable String text, @Nullable GrantedTarget replaced) {
        return ControllerData.mayReplace(text, GrantedTarget::parse, GrantedTarget::term, term, replaced);
    }
}

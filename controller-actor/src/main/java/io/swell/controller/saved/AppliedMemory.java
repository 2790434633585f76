package io.swell.controller.saved;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.ControllerLog;
import io.swell.controller.deploy.applied.AppliedDeployment;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.saved.file.EntryTime;
import io.swell.shared.config.DurationText;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.protocol.ChangeAnswer;
import io.swell.shared.protocol.ChangeAnswer.Storage;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Saves applied configurations for the next controller, in {@link ControllerData} beside the targets. They are in a fixed number of
 * shards, each well below a frame of Artery with ten thousand deployments of the usual size. The controller only replaces entries that
 * it has read or written.
 */
public final class AppliedMemory {

    /** Prefix of all keys; the shard's number follows. */
    static final String PREFIX = "swell-applied-";

    /** A larger shard would exceed Artery's frame of 256 KiB and be lost. */
    private static final int MOST_CHARACTERS = 100 * 1_024;

    private static final int SHARDS = 64;

    /** The only entry that belongs to no deployment: the names of those have no dot. */
    private static final String INTERVAL = "metrics-pusher.interval";

    private final Term term;
    /** Entries of other controllers that this one has read. */
    private final Map<DeploymentId, AppliedDeployment> read;
    /** Report intervals that this controller has read or written. */
    private final Set<Duration> knownIntervals = new HashSet<>();

    private final SelfUniqueAddress self;
    private final ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator;

    /** A majority has saved the change, or has not answered in time. */
    public record Kept(ActorRef<ChangeAnswer> replyTo, ChangeAnswer answer, boolean byMajority)
            implements ControllerCommand.Local {}

    /** The result of a write for which nothing waits. */
    private enum Ignored implements ControllerCommand.Local {
        INSTANCE
    }

    /** @param recalled what earlier controllers saved */
    public AppliedMemory(ActorContext<ControllerCommand> context, Term term, Recalled recalled) {
        this.term = term;
        this.read = recalled.deployments();
        recalled.reportInterval().ifPresent(knownIntervals::add);
        this.self = ControllerData.get(context.getSystem()).self();
        this.replicator = ControllerData.adapter(context);
    }

    static List<Key<LWWMap<String, String>>> keys() {
        return IntStream.range(0, SHARDS).mapToObj(AppliedMemory::key).toList();
    }

    public static Key<LWWMap<String, String>> key(String deployment) {
        return key(shard(deployment));
    }

    private static int shard(String deployment) {
        return Math.floorMod(deployment.hashCode(), SHARDS);
    }

    private static Key<LWWMap<String, String>> key(int shard) {
        return LWWMapKey.create(PREFIX + shard + "-of-" + SHARDS);
    }

    /**
     * The saved configurations.
     *
     * @param reportInterval in place of {@code metrics-pusher.interval}; empty for none
     */
    public record Recalled(Map<DeploymentId, AppliedDeployment> deployments, Optional<Duration> reportInterval) {}

    /**
     * Reads the saved configurations and continues with {@code next}. In the first term of a cluster there are none.
     *
     * @param nodes that are asked
     */
    public static Behavior<ControllerCommand> recall(
            Term term, Replicator.ReadConsistency nodes, Function<Recalled, Behavior<ControllerCommand>> next) {
        if (term.number() <= 1) {
            return next.apply(new Recalled(Map.of(), Optional.empty()));
        }
        Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads =
                keys().stream().collect(Collectors.toMap(key -> key, key -> nodes));
        return Behaviors.setup(context -> new Recall(ControllerData.adapter(context), reads, (texts, notConfirmed) -> {
                    if (notConfirmed > 0) {
                        ControllerLog.appliedNotConfirmed(context.getLog(), notConfirmed);
                    }
                    Optional<Duration> interval =
                            Optional.ofNullable(texts.remove(INTERVAL)).flatMap(WrittenDuration::parse);
                    return next.apply(new Recalled(
                            Recall.parse(texts, AppliedDeployment::parse, "applied configurations", context.getLog()),
                            interval));
                })
                .begin());
    }

    /** Names of entries that other controllers saved and this one has not read. They are newer than its own. */
    public List<String> unread(Map<String, String> entries) {
        return entries.entrySet().stream()
                .filter(entry -> entry.getKey().equals(INTERVAL)
                        ? WrittenDuration.parse(entry.getValue())
                                .filter(interval -> !knownIntervals.contains(interval))
                                .isPresent()
                        : DeploymentId.isLegal(entry.getKey()) && !mayReplace(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Adds the room that a change takes to its answer, or refuses the change if its shard has too little. Removals are never refused.
     *
     * @param entry that the change would save
     */
    public ChangeAnswer withStorage(ChangeAnswer answer, AppliedDeployments deployments, AppliedDeployment entry) {
        DeploymentId changed = answer.deployment();
        int shard = shard(changed.name());
        int before = deployments.characters(changed::equals);
        int others = deployments.characters(other -> !other.equals(changed) && shard(other.name()) == shard);
        Storage storage = new Storage(shard, entry.text().length() - before, MOST_CHARACTERS - others - before);
        return storage.added() > storage.free() && entry.configuration().isPresent()
                ? answer.refused(changed + " needs " + storage.added() + " characters where " + storage.free() + " of "
                        + MOST_CHARACTERS + " are free for applied configurations; put large texts of handler-config"
                        + " into files")
                : answer.with(storage);
    }

    /** Saves an operator's change; the controller then gets a message. */
    public void keep(
            DeploymentId deployment, AppliedDeployment applied, ActorRef<ChangeAnswer> replyTo, ChangeAnswer answer) {
        update(
                deployment.name(),
                shard -> {
                    requireKnown(shard, deployment.name());
                    return shard.put(
                            self,
                            deployment.name(),
                            applied.text(),
                            (previous, text) -> EntryTime.ofCommand(previous, applied.atMillis()));
                },
                response -> new Kept(replyTo, answer, response instanceof Replicator.UpdateSuccess));
    }

    /** Saves the end of a trial without waiting. */
    public void keep(DeploymentId deployment, AppliedDeployment applied) {
        update(
                deployment.name(),
                shard -> {
                    requireKnown(shard, deployment.name());
                    return shard.put(
                            self,
                            deployment.name(),
                            applied.text(),
                            (previous, text) -> EntryTime.ofDecision(previous));
                },
                response -> Ignored.INSTANCE);
    }

    /**
     * Saves the interval between reports without waiting.
     *
     * @param epochMillis when an operator changed it, in milliseconds since 1970
     */
    public void keep(Duration reportInterval, long epochMillis) {
        knownIntervals.add(reportInterval);
        update(
                INTERVAL,
                shard -> shard.put(
                        self,
                        INTERVAL,
                        DurationText.of(reportInterval),
                        (previous, text) -> EntryTime.ofCommand(previous, epochMillis)),
                response -> Ignored.INSTANCE);
    }

    /** Deletes the entry of a removed deployment without waiting. */
    public void forget(DeploymentId deployment) {
        update(
                deployment.name(),
                shard -> {
                    requireKnown(shard, deployment.name());
                    return shard.remove(self, deployment.name());
                },
                response -> Ignored.INSTANCE);
    }

    private void update(
            String name,
            Function<LWWMap<String, String>, LWWMap<String, String>> change,
            Function<Replicator.UpdateResponse<LWWMap<String, String>>, ControllerCommand> then) {
        replicator.askUpdate(
                ask -> new Replicator.Update<>(
                        key(name), LWWMap.empty(), new Replicator.WriteMajority(TermAcquisition.TIMEOUT), ask, change),
                then);
    }

    /** Fails if the entry is a later change that this controller has not read. */
    private void requireKnown(LWWMap<String, String> shard, String name) {
        if (!mayReplace(name, shard.getEntries().get(name))) {
            throw new IllegalStateException("another controller has changed " + name);
        }
    }

    private boolean mayReplace(String name, @Nullable String text) {
        return ControllerData.mayReplace(
                text, AppliedDeployment::parse, AppliedDeployment::term, term, read.get(new DeploymentId(name)));
    }
}

package io.swell.controller.saved;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.decision.PolicyState;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.saved.file.EntryTime;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.protocol.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state that earlier controllers saved, and saves it for the next: targets with overrides, applied configurations, and
 * states of policies. Each is a text in {@link ControllerData} that names the term of its writer.
 *
 * <p>Only the answer to an operator's command waits for its write. If no majority takes a write, it is in the local
 * copy at once and gossip spreads it. A text that cannot be read, such as that of a later version, is ignored and may be
 * replaced. See docs/development/adr/0007-what-survives-a-handover.md.
 */
public final class SavedTexts {

    /** An applied entry that belongs to no deployment: the names of those have no dot. */
    private static final String INTERVAL = "metrics-pusher.interval";

    /** Begins the name of a pool's applied entry. */
    private static final String POOL = "node-pools.";

    /** What was measured of the node pools is saved like the state of a policy. */
    static final String NODE_POOLS = "swell-node-pools";

    /** The suspects of crashes are saved in the same way. */
    static final String CRASHES = "swell-crashes";

    /** So are the verdicts of servers. */
    static final String VERDICTS = "swell-verdicts";

    /** And the cures for the last day's peak. */
    static final String CURES = "swell-cures";

    /** In place of the time of an operator's command: the controller made the change by itself. */
    private static final long DECIDED = -1;

    private final ActorSystem<?> system;
    private final ControllerData data;
    private final Term term;

    /** By name, the latest usable texts of other controllers that this one has read. */
    private final Map<Kind, Map<String, String>> read = new EnumMap<>(Kind.class);

    /** Report intervals that this controller has written; their texts have no term. */
    private final Set<String> ownIntervals = new HashSet<>();

    private final Map<DeploymentId, GrantedTarget> ownTargets = new HashMap<>();
    private Map<DeploymentId, Change> unwrittenTargets = new HashMap<>();

    /**
     * A change of one entry. The replicator carries it out on its own thread.
     *
     * @param text null to delete the entry
     * @param commandMillis when an operator gave the command, in milliseconds since 1970; or {@link #DECIDED}
     * @param known the text of another controller that this one had read by then; null for none
     */
    private record Change(
            Kind kind,
            String name,
            @Nullable String text,
            long commandMillis,
            @Nullable String known) {

        long timeAfter(long previous) {
            return commandMillis == DECIDED
                    ? EntryTime.ofDecision(previous)
                    : EntryTime.ofCommand(previous, commandMillis);
        }
    }

    /** Reads and writes nothing yet. */
    public SavedTexts(ActorSystem<?> system, Term term) {
        this.system = system;
        this.data = ControllerData.get(system);
        this.term = term;
    }

    public Term term() {
        return term;
    }

    /**
     * Takes in entries, and returns the names of those that other controllers saved and this one had not read. They are
     * newer than its own.
     */
    public List<String> readNew(Kind kind, Map<String, String> entries) {
        return readNew(kind, entries, unreadable -> {}); // logged when this controller started
    }

    List<String> readNew(Kind kind, Map<String, String> entries, Consumer<String> unreadable) {
        List<String> newer = new ArrayList<>();
        String own = term.number() + ":" + term.holder() + ":"; // spares parsing a whole shard after each write
        entries.forEach((name, text) -> {
            if (text.startsWith(own) || text.equals(read(kind).get(name))) {
                return;
            }
            Optional<Term> writer = kind == Kind.APPLIED && name.equals(INTERVAL)
                    ? WrittenDuration.parse(text).map(_ -> ownIntervals.contains(text) ? term : Term.NONE)
                    : writer(kind, name, text).filter(_ -> isPool(kind, name) || DeploymentId.isLegal(name));
            if (writer.isEmpty()) {
                unreadable.accept(name);
            } else if (!writer.get().equals(term)) {
                read(kind).put(name, text);
                newer.add(name);
                if (kind == Kind.TARGET) {
                    ownTargets.remove(new DeploymentId(name));
                }
            }
        });
        return newer;
    }

    Map<String, String> read(Kind kind) {
        return read.computeIfAbsent(kind, first -> new HashMap<>());
    }

    /** The deployment's target as another controller saved it. */
    public Optional<GrantedTarget> target(DeploymentId deployment) {
        return Optional.ofNullable(read(Kind.TARGET).get(deployment.name())).map(GrantedTarget::parse);
    }

    /** The saved state of the deployment's present policy; empty if there is none or the policy was another. */
    public Optional<byte[]> policyState(DeploymentConfig deployment) {
        return Optional.ofNullable(read(Kind.POLICY).get(deployment.id().name()))
                .map(KeptState::parse)
                .filter(kept -> kept.policy().equals(deployment.autoscaling().policy()))
                .map(KeptState::state);
    }

    /** What another controller has measured of the node pools. */
    public Optional<byte[]> nodePools() {
        return kept(NODE_POOLS);
    }

    /** Which deployments another controller has suspected or blamed. */
    public Optional<byte[]> crashes() {
        return kept(CRASHES);
    }

    /** What other controllers have counted while they advised. */
    public Optional<byte[]> verdicts() {
        return kept(VERDICTS);
    }

    public Optional<byte[]> cures() {
        return kept(CURES);
    }

    private Optional<byte[]> kept(String name) {
        return Optional.ofNullable(read(Kind.POLICY).get(name))
                .map(KeptState::parse)
                .filter(kept -> kept.policy().equals(name))
                .map(KeptState::state);
    }

    public void saveNodePools(byte[] measured) {
        keep(NODE_POOLS, measured);
    }

    public void saveCrashes(byte[] cases) {
        keep(CRASHES, cases);
    }

    public void saveVerdicts(byte[] verdicts) {
        keep(VERDICTS, verdicts);
    }

    public void saveCures(byte[] cures) {
        keep(CURES, cures);
    }

    private void keep(String name, byte[] state) {
        write(change(Kind.POLICY, name, new KeptState(term, name, state).text(), DECIDED), toMajority());
    }

    /** The configurations that other controllers saved. */
    public Map<DeploymentId, AppliedDeployment> applied() {
        return read(Kind.APPLIED).entrySet().stream()
                .filter(entry -> DeploymentId.isLegal(entry.getKey()))
                .collect(Collectors.toMap(
                        entry -> new DeploymentId(entry.getKey()), entry -> AppliedDeployment.parse(entry.getValue())));
    }

    /** The settings and orders of pools that other controllers saved. */
    public List<SavedPool> pools() {
        return read(Kind.APPLIED).entrySet().stream()
                .filter(entry -> isPool(Kind.APPLIED, entry.getKey()))
                .map(entry -> SavedPool.parse(entry.getKey().substring(POOL.length()), entry.getValue()))
                .toList();
    }

    private static boolean isPool(Kind kind, String name) {
        return kind == Kind.APPLIED && name.startsWith(POOL);
    }

    /** What another controller saved in place of {@code metrics-pusher.interval}. */
    public Optional<Duration> reportInterval() {
        return Optional.ofNullable(read(Kind.APPLIED).get(INTERVAL)).flatMap(WrittenDuration::parse);
    }

    /**
     * Notes a target for {@link #writeTargets}, unless it is saved already.
     *
     * @param order the manual order that holds; null for none
     */
    public void noteTarget(DeploymentId deployment, int target, @Nullable ScalingOrder order) {
        Change waiting = unwrittenTargets.get(deployment);
        Optional<GrantedTarget> saved =
                Optional.ofNullable(ownTargets.get(deployment)).or(() -> target(deployment));
        if (waiting != null || !new GrantedTarget(term, target, order).saysTheSameAs(saved.orElse(null))) {
            noteTarget(deployment, target, order, waiting == null ? DECIDED : waiting.commandMillis());
        }
    }

    /**
     * Notes a target after an operator's command.
     *
     * @param commandMillis when it was given, in milliseconds since 1970
     */
    public void noteTarget(DeploymentId deployment, int target, @Nullable ScalingOrder order, long commandMillis) {
        GrantedTarget granted = new GrantedTarget(term, target, order);
        ownTargets.put(deployment, granted);
        String text = granted.text().intern(); // ten thousand deployments have few different targets
        unwrittenTargets.put(deployment, change(Kind.TARGET, deployment.name(), text, commandMillis));
    }

    /** Deletes the targets of all other deployments with the next {@link #writeTargets}. */
    public void keepTargetsOf(Set<DeploymentId> deployed) {
        read(Kind.TARGET).keySet().stream()
                .map(DeploymentId::new)
                .filter(known -> !deployed.contains(known))
                .forEach(this::forgetTarget);
    }

    private void forgetTarget(DeploymentId deployment) {
        ownTargets.remove(deployment);
        unwrittenTargets.put(deployment, change(Kind.TARGET, deployment.name(), null, DECIDED));
    }

    /** Saves the targets of this cycle: one update for each changed shard. */
    public void writeTargets() {
        if (unwrittenTargets.isEmpty()) {
            return;
        }
        unwrittenTargets.values().stream()
                .collect(Collectors.groupingBy(change -> Kind.TARGET.shard(change.name())))
                .forEach((shard, changes) -> data.replicator().tell(update(changes, toMajority(), system.ignoreRef())));
        unwrittenTargets = new HashMap<>(); // a stream reads the whole table, which the first cycle makes large
    }

    /**
     * Saves the state of a policy. That of a built-in one only improves the start, and thousands of deployments may have one:
     * it is written and read locally, and gossip spreads it. Written to a majority of 100 nodes, it would take 7 MB/s.
     */
    public void save(PolicyState state) {
        String text = new KeptState(term, state.policy(), state.bytes()).text();
        write(
                change(Kind.POLICY, state.deployment().name(), text, DECIDED),
                isBuiltIn(state.policy()) ? Replicator.writeLocal() : toMajority());
    }

    /** Saves the end of a trial. */
    public void save(DeploymentId deployment, AppliedDeployment applied) {
        write(change(Kind.APPLIED, deployment.name(), applied.text(), DECIDED), toMajority());
    }

    /** Saves an operator's change. */
    public CompletionStage<Durability> saveCommand(DeploymentId deployment, AppliedDeployment applied) {
        return writeDurably(change(Kind.APPLIED, deployment.name(), applied.text(), applied.atMillis()));
    }

    /** Saves an operator's override, which was noted with its target. */
    public CompletionStage<Durability> saveOverride(DeploymentId deployment) {
        writeTargets();
        // A cycle may have written it already, so this update only waits for the map as it is.
        return data.updateDurably(replyTo -> new Replicator.Update<>(
                LWWMapKey.create(Kind.TARGET.key(deployment.name())),
                LWWMap.empty(),
                toMajority(),
                replyTo,
                unchanged -> unchanged));
    }

    /** Saves the progress of a roll or a drain. */
    public void save(SavedPool pool) {
        write(change(Kind.APPLIED, POOL + pool.orders().pool(), pool.text(), DECIDED), toMajority());
    }

    /**
     * Saves an operator's change of a pool, or an order for its nodes.
     *
     * @param commandMillis when it was given, in milliseconds since 1970
     */
    public CompletionStage<Durability> saveCommand(SavedPool pool, long commandMillis) {
        return writeDurably(change(Kind.APPLIED, POOL + pool.orders().pool(), pool.text(), commandMillis));
    }

    private CompletionStage<Durability> writeDurably(Change change) {
        return data.updateDurably(replyTo -> update(List.of(change), toMajority(), replyTo));
    }

    /**
     * Saves the interval between reports.
     *
     * @param commandMillis when an operator changed it, in milliseconds since 1970
     */
    public CompletionStage<Durability> saveCommand(Duration reportInterval, long commandMillis) {
        String text = DurationText.of(reportInterval);
        ownIntervals.add(text);
        return writeDurably(change(Kind.APPLIED, INTERVAL, text, commandMillis));
    }

    /** Deletes the policy's state of a removed deployment, and its target with the next {@link #writeTargets}. */
    public void forget(DeploymentId deployment) {
        forgetTarget(deployment);
        write(change(Kind.POLICY, deployment.name(), null, DECIDED), toMajority());
    }

    /** Deletes the entry that says that a deployment was removed. */
    public void forgetRemoval(DeploymentId deployment) {
        write(change(Kind.APPLIED, deployment.name(), null, DECIDED), toMajority());
    }

    private Replicator.WriteConsistency toMajority() {
        return data.quorum().write();
    }

    private Change change(Kind kind, String name, @Nullable String text, long commandMillis) {
        return new Change(kind, name, text, commandMillis, read(kind).get(name));
    }

    private void write(Change change, Replicator.WriteConsistency nodes) {
        data.replicator().tell(update(List.of(change), nodes, system.ignoreRef()));
    }

    /**
     * An update that fails if it changes nothing. So an operator hears that a change was not saved, and Distributed Data
     * keeps no empty map for each name that was ever removed.
     *
     * @param changes of one map
     */
    private Replicator.Update<LWWMap<String, String>> update(
            List<Change> changes,
            Replicator.WriteConsistency nodes,
            ActorRef<Replicator.UpdateResponse<LWWMap<String, String>>> replyTo) {
        String key = changes.getFirst().kind().key(changes.getFirst().name());
        return new Replicator.Update<>(LWWMapKey.create(key), LWWMap.empty(), nodes, replyTo, map -> {
            Map<String, String> present = map.getEntries();
            List<Change> allowed = changes.stream()
                    .filter(change -> isAllowed(change, present.get(change.name())))
                    .toList();
            if (allowed.isEmpty()) {
                throw new NoSuchElementException("nothing to change in " + key);
            }
            LWWMap<String, String> changed = map;
            for (Change change : allowed) {
                changed = change.text() == null
                        ? changed.remove(data.self(), change.name())
                        : changed.put(
                                data.self(),
                                change.name(),
                                change.text(),
                                (previous, text) -> change.timeAfter(previous));
            }
            return changed.resetDelta(); // deltas are not sent, but the replicator would keep them
        });
    }

    /**
     * A controller replaces what it has written or read: another text is a later change that reached this node a moment
     * ago. A manual order replaces any target. States of policies are not all watched, so the term decides for them.
     */
    private boolean isAllowed(Change change, @Nullable String present) {
        if (present == null) {
            return change.text() != null;
        }
        Term writer = writer(change.kind(), change.name(), present).orElse(term);
        if (change.kind() == Kind.POLICY) {
            return term.mayReplace(writer);
        }
        boolean isOrder = change.kind() == Kind.TARGET && change.commandMillis() != DECIDED;
        return isOrder || writer.equals(term) || present.equals(change.known());
    }

    /** The term of the controller that saved a text; empty if the text has none that can be read. */
    private static Optional<Term> writer(Kind kind, String name, String text) {
        try {
            return Optional.of(
                    switch (kind) {
                        case TERM -> TermAcquisition.parse(text);
                        case TARGET -> GrantedTarget.parse(text).term();
                        case APPLIED ->
                            isPool(kind, name)
                                    ? SavedPool.parse(name, text).term()
                                    : AppliedDeployment.parse(text).term();
                        case POLICY -> KeptState.parse(text).term();
                    });
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static boolean isBuiltIn(String policy) {
        return AutoscalingPolicy.names().contains(policy);
    }
}

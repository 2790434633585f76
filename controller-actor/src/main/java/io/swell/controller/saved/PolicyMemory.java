package io.swell.controller.saved;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.LWWMapKey;
import akka.cluster.ddata.SelfUniqueAddress;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.decision.PolicyState;
import io.swell.controller.saved.file.EntryTime;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Saves the state of policies for the next controller, in {@link ControllerData} beside the targets. Each deployment
 * has its own entry, a {@link KeptState}: some have kilobytes, most have none.
 *
 * <p>The state of custom policies is written to a majority and read from one. That of {@code adaptive} only improves the
 * start, and thousands of deployments may have one: it is written and read locally, and gossip spreads it. Written to a
 * majority of 100 nodes, it would take 7 MB/s.
 *
 * <p>The controller does not wait for writes, and never replaces an entry of a higher term. If another node brings a newer
 * state of a custom policy, it reads everything again; a newer one of {@code adaptive} alone is not worth that.
 */
public final class PolicyMemory {

    /** Prefix of all keys; the deployment's name follows. */
    static final String PREFIX = "swell-policy-";

    private final Term term;
    private final Map<DeploymentId, KeptState> remembered;
    private final SelfUniqueAddress self;
    private final ActorRef<Replicator.Command> replicator;
    private final ActorRef<Replicator.UpdateResponse<LWWMap<String, String>>> ignored;

    /** @param remembered states that earlier controllers saved */
    public PolicyMemory(ActorSystem<?> system, Term term, Map<DeploymentId, KeptState> remembered) {
        this.term = term;
        this.remembered = Map.copyOf(remembered);
        this.self = ControllerData.get(system).self();
        this.replicator = ControllerData.get(system).replicator();
        this.ignored = system.ignoreRef();
    }

    public static Key<LWWMap<String, String>> key(DeploymentId deployment) {
        return LWWMapKey.create(PREFIX + deployment.name());
    }

    /** The saved state of the deployment's present policy; empty if there is none or the policy was another. */
    public Optional<byte[]> remembered(DeploymentConfig deployment) {
        return Optional.ofNullable(remembered.get(deployment.id()))
                .filter(kept -> kept.policy().equals(deployment.autoscaling().policy()))
                .map(KeptState::state);
    }

    /**
     * From where the state of that policy is read.
     *
     * @param nodes that are asked for states written to a majority
     */
    static Replicator.ReadConsistency reading(String policy, Replicator.ReadConsistency nodes) {
        return isBuiltIn(policy) ? Replicator.readLocal() : nodes;
    }

    private static Replicator.WriteConsistency writing(String policy) {
        return isBuiltIn(policy) ? Replicator.writeLocal() : new Replicator.WriteMajority(TermAcquisition.TIMEOUT);
    }

    private static boolean isBuiltIn(String policy) {
        return AutoscalingPolicy.names().contains(policy);
    }

    /** Whether the deployment's policy is custom and has a state. */
    static boolean isCustom(DeploymentConfig deployment) {
        String policy = deployment.autoscaling().policy();
        return AutoscalingPolicy.remembers(policy) && !isBuiltIn(policy);
    }

    /** Names of entries that other controllers saved and this one has not read. They are newer than its own. */
    public List<String> unread(Map<String, String> entries) {
        String own = term.number() + ":" + term.holder() + ":";
        return entries.entrySet().stream()
                .filter(entry -> !entry.getValue().startsWith(own) && !isRead(entry.getKey(), entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isRead(String deployment, String text) {
        KeptState known = remembered.get(new DeploymentId(deployment));
        try {
            return known != null && known.text().equals(KeptState.parse(text).text());
        } catch (IllegalArgumentException e) {
            return true; // of a later version; it cannot be used
        }
    }

    public void write(PolicyState state) {
        KeptState kept = new KeptState(term, state.policy(), state.bytes());
        String name = state.deployment().name();
        update(
                state.deployment(),
                writing(state.policy()),
                map -> map.put(self, name, kept.text(), (previous, text) -> EntryTime.ofDecision(previous)));
    }

    /**
     * The deployment was removed. If it has no saved state, the update fails on purpose, which stores nothing: Distributed
     * Data would keep an empty map for each name that was ever removed.
     */
    public void forget(DeploymentId deployment) {
        String name = deployment.name();
        update(deployment, new Replicator.WriteMajority(TermAcquisition.TIMEOUT), map -> {
            if (!map.contains(name)) {
                throw new NoSuchElementException("no saved state of " + name);
            }
            return map.remove(self, name);
        });
    }

    private void update(
            DeploymentId deployment,
            Replicator.WriteConsistency consistency,
            UnaryOperator<LWWMap<String, String>> change) {
        replicator.tell(new Replicator.Update<>(
                key(deployment),
                LWWMap.empty(),
                consistency,
                ignored,
                map -> mayReplace(map.getEntries().get(deployment.name())) ? change.apply(map) : map));
    }

    private boolean mayReplace(@Nullable String text) {
        try {
            return text == null || term.mayReplace(KeptState.parse(text).term());
        } catch (IllegalArgumentException e) {
            return true; // of a later version; no controller of this one can use it
        }
    }
}

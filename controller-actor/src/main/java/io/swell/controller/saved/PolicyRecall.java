package io.swell.controller.saved;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.controller.ControllerLog;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Third phase of a controller that starts: reads the saved state of policies, if any has one. */
public final class PolicyRecall {

    private PolicyRecall() {}

    /**
     * Reads the states and continues with {@code next}. The first controller of a cluster has none to read.
     *
     * @param nodes that are asked
     */
    public static Behavior<ControllerCommand> then(
            Term term,
            Collection<DeploymentConfig> deployments,
            Replicator.ReadConsistency nodes,
            Function<Map<DeploymentId, KeptState>, Behavior<ControllerCommand>> next) {
        Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads =
                term.number() <= 1 ? Map.of() : reads(deployments, nodes);
        if (reads.isEmpty()) {
            return next.apply(Map.of());
        }
        return Behaviors.setup(context -> new Recall(
                        ControllerData.adapter(context),
                        reads,
                        (texts, notConfirmed) -> next.apply(read(context, texts, notConfirmed)))
                .begin());
    }

    private static Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads(
            Collection<DeploymentConfig> deployments, Replicator.ReadConsistency nodes) {
        Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads = new HashMap<>();
        for (DeploymentConfig deployment : deployments) {
            String policy = deployment.autoscaling().policy();
            if (AutoscalingPolicy.remembers(policy)) {
                reads.put(PolicyMemory.key(deployment.id()), PolicyMemory.reading(policy, nodes));
            }
        }
        return reads;
    }

    private static Map<DeploymentId, KeptState> read(
            ActorContext<ControllerCommand> context, Map<String, String> texts, int notConfirmed) {
        if (notConfirmed > 0) {
            ControllerLog.policyStatesNotConfirmed(context.getLog(), notConfirmed);
        }
        return Recall.parse(texts, KeptState::parse, "policies", context.getLog());
    }
}

package io.swell.controller.saved;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.typed.javadsl.Replicator;
import akka.cluster.ddata.typed.javadsl.ReplicatorMessageAdapter;
import io.swell.controller.ControllerLog;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Second phase of a controller that starts: reads the saved targets. Where no majority answers, the observed replicas
 * make up for it.
 */
public final class TargetRecall {

    private TargetRecall() {}

    /**
     * Reads the targets and continues with {@code next}. The first controller of a cluster has none to read.
     *
     * @param nodes that are asked
     */
    public static Behavior<ControllerCommand> then(
            Term term,
            Replicator.ReadConsistency nodes,
            Function<Map<DeploymentId, GrantedTarget>, Behavior<ControllerCommand>> next) {
        if (term.number() <= 1) {
            return next.apply(Map.of());
        }
        return Behaviors.setup(context -> read(context, ControllerData.adapter(context), nodes, next));
    }

    static Behavior<ControllerCommand> read(
            ActorContext<ControllerCommand> context,
            ReplicatorMessageAdapter<ControllerCommand, LWWMap<String, String>> replicator,
            Replicator.ReadConsistency nodes,
            Function<Map<DeploymentId, GrantedTarget>, Behavior<ControllerCommand>> next) {
        Map<Key<LWWMap<String, String>>, Replicator.ReadConsistency> reads =
                TargetMemory.keys().stream().collect(Collectors.toMap(key -> key, key -> nodes));
        return new Recall(replicator, reads, (texts, notConfirmed) -> {
                    if (notConfirmed > 0) {
                        ControllerLog.targetsNotConfirmed(context.getLog(), notConfirmed);
                    }
                    return next.apply(Recall.parse(texts, GrantedTarget::parse, "targets", context.getLog()));
                })
                .begin();
    }
}

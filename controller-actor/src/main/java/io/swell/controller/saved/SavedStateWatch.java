package io.swell.controller.saved;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.cluster.ddata.Key;
import akka.cluster.ddata.LWWMap;
import akka.cluster.ddata.typed.javadsl.Replicator;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.util.Collection;
import java.util.Map;

/**
 * Tells a controller when saved entries change. Another node may bring newer ones when it joins: after a stop of all nodes
 * the first one to start may have old state, and a controller may have begun while no majority answered.
 */
public final class SavedStateWatch {

    /** Targets and manual orders have changed; these are all entries of their shard. */
    public record TargetsChanged(Map<String, String> entries) implements ControllerCommand.Local {}

    /** Applied configurations have changed; these are all entries of their shard. */
    public record AppliedChanged(Map<String, String> entries) implements ControllerCommand.Local {}

    /** The state of a custom policy has changed; this is its only entry. */
    public record PolicyChanged(Map<String, String> entries) implements ControllerCommand.Local {}

    private SavedStateWatch() {}

    /**
     * Sends the actor a {@link TermAcquisition.Heard} or one of the messages above for each map, and whenever one changes.
     *
     * @param deployed whose custom policies are watched
     */
    public static void begin(ActorContext<ControllerCommand> context, Collection<DeploymentConfig> deployed) {
        // One adapter for all keys: an actor has one for each class of messages.
        @SuppressWarnings("unchecked")
        Class<Replicator.SubscribeResponse<LWWMap<String, String>>> type =
                (Class<Replicator.SubscribeResponse<LWWMap<String, String>>>)
                        (Class<?>) Replicator.SubscribeResponse.class;
        ActorRef<Replicator.SubscribeResponse<LWWMap<String, String>>> changes =
                context.messageAdapter(type, SavedStateWatch::message);
        ActorRef<Replicator.Command> replicator =
                ControllerData.get(context.getSystem()).replicator();
        replicator.tell(new Replicator.Subscribe<>(TermAcquisition.KEY, changes));
        AppliedMemory.keys().forEach(key -> replicator.tell(new Replicator.Subscribe<>(key, changes)));
        TargetMemory.keys().forEach(key -> replicator.tell(new Replicator.Subscribe<>(key, changes)));
        deployed.stream()
                .filter(PolicyMemory::isCustom)
                .map(DeploymentConfig::id)
                .forEach(id -> replicator.tell(new Replicator.Subscribe<>(PolicyMemory.key(id), changes)));
    }

    private static ControllerCommand message(Replicator.SubscribeResponse<LWWMap<String, String>> response) {
        Key<LWWMap<String, String>> key = response.key();
        LWWMap<String, String> data = response instanceof Replicator.Changed<LWWMap<String, String>> changed
                ? changed.get(key)
                : LWWMap.create();
        if (key.equals(TermAcquisition.KEY)) {
            return new TermAcquisition.Heard(TermAcquisition.latest(data).orElse(Term.NONE));
        }
        if (key.id().startsWith(AppliedMemory.PREFIX)) {
            return new AppliedChanged(data.getEntries());
        }
        return key.id().startsWith(PolicyMemory.PREFIX)
                ? new PolicyChanged(data.getEntries())
                : new TargetsChanged(data.getEntries());
    }
}

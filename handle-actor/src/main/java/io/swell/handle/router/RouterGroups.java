package io.swell.handle.router;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.RouterOptions;
import io.swell.handle.actor.RouterTraits;
import io.swell.handle.replicas.Nanos;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome.HandlerFailed;
import io.swell.shared.trace.NestedCalls;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives a node's routers and streams one handle for each deployment, options and owning replica, and closes it after its last user. Thread-safe. */
public final class RouterGroups {

    private final LastingNode node;
    private final Function<DeploymentId, ActorRef<HandleCommand>> newHandle;
    private final Map<RouterTraits, RouterGroup> groups = new HashMap<>();

    /** The function spawns a {@code HandleActor} in the node's current system. */
    public RouterGroups(LastingNode node, Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        this.node = node;
        this.newHandle = newHandle;
    }

    synchronized RouterGroup join(ActorRef<?> router, DeploymentId deployment, RouterOptions options) {
        RouterGroup group = groupOf(deployment, options, router);
        group.routers.add(Adapter.toClassic(router));
        return group;
    }

    /** @param creator the replica whose code has made the stream's stage; null for none */
    synchronized RouterGroup joinAsStream(DeploymentId deployment, @Nullable ActorRef<?> creator) {
        RouterGroup group = groupOf(deployment, RouterOptions.defaults(), creator);
        group.streams++;
        return group;
    }

    private RouterGroup groupOf(DeploymentId deployment, RouterOptions options, @Nullable ActorRef<?> user) {
        RouterTraits traits = new RouterTraits(
                deployment,
                Nanos.of(Objects.requireNonNullElse(options.timeout, ChronoUnit.FOREVER.getDuration())),
                options.key,
                user == null ? null : NestedCalls.of(node.system()).registerHandle(user));
        return groups.computeIfAbsent(traits, first -> new RouterGroup(first, node, newHandle));
    }

    /** A reply of this deployment has arrived, and cannot be read. */
    public synchronized void countUnreadableReply(DeploymentId deployment, String why) {
        groups.values().stream()
                .filter(group -> group.traits.deployment().equals(deployment))
                .findFirst()
                .ifPresent(group -> group.countFailure(HandlerFailed.RESPONSE_UNREADABLE, why));
    }

    synchronized void leave(ActorRef<?> router, RouterGroup group) {
        if (group.routers.remove(Adapter.toClassic(router))) {
            closeIfUnused(group);
        }
    }

    synchronized void leaveAsStream(RouterGroup group) {
        group.streams--;
        closeIfUnused(group);
    }

    private void closeIfUnused(RouterGroup group) {
        if (group.routers.isEmpty() && group.streams == 0) {
            groups.remove(group.traits);
            group.link.close();
        }
    }
}

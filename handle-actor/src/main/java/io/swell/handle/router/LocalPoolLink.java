package io.swell.handle.router;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import io.swell.handle.actor.LocalPoolHandle;
import io.swell.handle.actor.LocalPoolListener;
import io.swell.handle.actor.RouterHandle;
import io.swell.handle.actor.RouterTraits;
import io.swell.handle.intake.Intake;
import io.swell.handle.replicas.Nanos;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.lasting.LastingNode;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.trace.NestedCalls;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A local pool's way to its own {@code HandleActor}, which queues its messages and gives each to a free actor. Thread-safe. */
public final class LocalPoolLink {

    private final RouterGroup group;
    private final SpawnedRouter router;
    private final AtomicBoolean hasNewActors = new AtomicBoolean();

    /** Outlives the link, since replicas end after their pool. */
    private final ActorRef<HandleCommand> handle;

    /**
     * @param limits until the controller has sent any
     * @param orderKey null unless the program has asked for an order by key
     * @param newHandle spawns what {@code HandleActor.createForPool} returns
     */
    public LocalPoolLink(
            akka.actor.ActorContext context,
            DeploymentId deployment,
            RoutingLimits limits,
            boolean isClassic,
            @Nullable Function<Object, ?> orderKey,
            LocalPoolListener listener,
            LastingNode node,
            Function<DeploymentId, ActorRef<HandleCommand>> newHandle) {
        ActorRef<?> pool = Adapter.toTyped(context.self());
        this.group = new RouterGroup(
                new RouterTraits(
                        deployment,
                        Nanos.of(ChronoUnit.FOREVER.getDuration()),
                        null,
                        NestedCalls.of(node.system()).registerHandle(pool)),
                node,
                newHandle);
        this.router = new SpawnedRouter(node.system(), pool, group, isClassic, orderKey);
        this.handle = group.link.actor();
        handle.tell(new LocalPoolHandle.Open(limits, listener));
        group.keepOrderWithHandle();
        router.guard(context, Intake::ofPools);
    }

    /** On the pool's thread, as are the next four. */
    public void send(Object message, akka.actor.ActorRef sender) {
        if (hasHashKey(message) && hasNewActors.getAndSet(false)) {
            group.keepOrderWithHandle();
        }
        router.route(message, router.senderOf(sender), false);
    }

    /** Whether {@link #send} gives it to the actor of its key, among those that have {@linkplain #started started} before. */
    public boolean hasHashKey(Object message) {
        return router.hasHashKey(message);
    }

    /** Reaches each replica that has {@linkplain #started started} before this call. */
    public void broadcast(Object message, akka.actor.ActorRef sender) {
        group.keepOrderWithHandle();
        router.route(message, router.senderOf(sender), true);
    }

    /** Makes it a dead letter. */
    public void refuse(Object message, akka.actor.ActorRef sender, String why) {
        router.refuse(message, router.senderOf(sender), why);
    }

    /** Runs the action under the handle's lock, once the messages so far have ended. */
    public void afterLastMessage(Runnable action) {
        handle.tell(new RouterHandle.Finish(router, action));
    }

    public void started(ReplicaId replica, ActorRef<ReplicaCommand> ref) {
        handle.tell(new LocalPoolHandle.Started(replica, ref));
        hasNewActors.set(true);
    }

    /** Whether the pool may add no actor, so that no message should wait for one. */
    public void setAtMaximum(boolean is) {
        handle.tell(new LocalPoolHandle.AtMaximum(is));
    }

    public void drains(ReplicaId replica) {
        handle.tell(new LocalPoolHandle.Drains(replica));
    }

    public void ended(ReplicaId replica) {
        handle.tell(new LocalPoolHandle.Ended(replica));
    }

    /** The waiting messages become dead letters, as those in the mailboxes of a stopped pool do. */
    public void close() {
        handle.tell(LocalPoolHandle.Stopped.INSTANCE);
        group.link.close();
    }
}

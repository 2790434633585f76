package io.swell.replica.routees;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.MailboxType;
import akka.dispatch.SingleConsumerOnlyUnboundedMailbox;
import akka.dispatch.UnboundedDequeBasedMailbox;
import akka.dispatch.UnboundedMailbox;
import io.swell.replica.Routee;
import io.swell.replica.context.RequestGauge;
import io.swell.replica.turns.ActorMailbox;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.hosts.LocalPoolHold;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates the actors of one local pool, and has what they share. They are children of the pool, as Akka's routees are, so they have its
 * paths, its supervisor strategy and its end. Each gets a replica, which gives it the pool's messages and measures it.
 */
public final class RouteeFamily {

    /** Follows the replicas of a pool. Its methods run on the host's thread. */
    public interface Listener {

        /** The replica takes messages. */
        void started(ReplicaId replica, ActorRef<ReplicaCommand> ref);

        /** Its actor is finished, after {@code DRAIN_WITHOUT_DEADLINE}. */
        void drained(ReplicaId replica);

        /** It has ended, since its actor has. */
        void ended(ReplicaId replica);
    }

    private static final AtomicLong ACTORS = new AtomicLong();

    private final DeploymentId deployment;
    private final ReplicaSpec spec;
    private final int size;
    private final Listener listener;
    private final RequestGauge.Shared learned = new RequestGauge.Shared();
    private volatile LocalPoolHold hold = LocalPoolHold.NONE;

    /** @param size that the program has given the pool */
    public RouteeFamily(DeploymentId deployment, ReplicaSpec spec, int size, Listener listener) {
        this.deployment = deployment;
        this.spec = spec;
        this.size = size;
        this.listener = listener;
    }

    /**
     * What the actor has that Swell's one queue would put out of effect, in words; empty if it has nothing of that kind.
     *
     * @param props with the mailbox and the dispatcher that Akka would give it
     */
    public static Optional<String> obstacleIn(akka.actor.Props props, akka.actor.ActorSystem system) {
        if (!ActorMailbox.fits(props, system)) {
            return Optional.of(
                    "its actors are routers, are remote, or have a dispatcher that needs its own kind of mailbox");
        }
        return mailboxObstacleIn(props, system);
    }

    /** The same for its mailbox alone. */
    public static Optional<String> mailboxObstacleIn(akka.actor.Props props, akka.actor.ActorSystem system) {
        MailboxType mailbox = system.mailboxes()
                .getMailboxType(
                        props,
                        system.dispatchers()
                                .lookup(props.dispatcher())
                                .configurator()
                                .config());
        return mailbox instanceof UnboundedMailbox
                        || mailbox instanceof SingleConsumerOnlyUnboundedMailbox
                        || mailbox instanceof UnboundedDequeBasedMailbox
                ? Optional.empty()
                : Optional.of(
                        "its actors have the mailbox " + mailbox.getClass().getName()
                                + ", which would not see the messages that wait in Swell's queue");
    }

    /** On the pool's thread. The props must have no {@linkplain #obstacleIn obstacle}. */
    public PoolRoutee spawn(akka.actor.ActorContext pool, akka.actor.Props props) {
        PoolRoutee routee = next(Routee.ofClassic(props), Adapter.toTyped(pool.system()));
        routee.life().startInPool(pool, props);
        return routee;
    }

    /** The same for a typed actor, whose props choose no mailbox. */
    public PoolRoutee spawn(ActorContext<?> pool, Behavior<?> behavior, Props props) {
        PoolRoutee routee = next(Routee.of(behavior.unsafeCast()), pool.getSystem());
        routee.life().startInPool(pool, props);
        return routee;
    }

    private PoolRoutee next(Routee<Object> routee, ActorSystem<?> system) {
        return new PoolRoutee(
                new ReplicaId(deployment, "pool-" + ACTORS.incrementAndGet()), this, routee, learned, system);
    }

    public ReplicaSpec spec() {
        return spec;
    }

    public int size() {
        return size;
    }

    public Listener listener() {
        return listener;
    }

    public LocalPoolHold hold() {
        return hold;
    }

    public void setHold(LocalPoolHold present) {
        hold = present;
    }
}

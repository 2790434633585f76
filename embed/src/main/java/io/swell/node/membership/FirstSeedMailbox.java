package io.swell.node.membership;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.UnboundedMailbox;
import com.typesafe.config.Config;
import scala.Option;

/**
 * Switches off Akka's rule that the first seed node forms a cluster when no other has answered for 5 seconds.
 *
 * <p>Akka starts an actor for that rule while it creates the actor system. {@link SeedNodes} replaces that actor, but on a busy machine
 * it may come too late, and no setting turns the rule off. So {@code swell-node.conf} gives Akka's actor this mailbox, which drops all
 * messages: it then waits to be replaced, however long that takes.
 */
public final class FirstSeedMailbox implements MailboxType {

    private final boolean isReplaced;

    /** Called by Akka. */
    public FirstSeedMailbox(ActorSystem.Settings settings, Config mailbox) {
        Config config = settings.config();
        this.isReplaced = SwellDowningProvider.isConfigured(config)
                && config.getStringList("akka.cluster.seed-nodes").size() > 1
                && config.getStringList("akka.actor.typed.extensions").contains(ClusterFormation.class.getName());
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return isReplaced ? new Dropping() : new UnboundedMailbox().create(owner, system);
    }

    @SuppressWarnings("serial") // Akka serializes no mailbox
    private static final class Dropping extends UnboundedMailbox.MessageQueue {
        @Override
        public void enqueue(ActorRef receiver, Envelope message) {}
    }
}

package io.swell.node.membership;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.cluster.InternalClusterAction.JoinSeedNodes;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMailbox;
import com.typesafe.config.Config;
import scala.Option;

/**
 * Switches off Akka's rule that the first seed node forms a cluster: after 5 seconds without an answer, or immediately if it is the only one.
 *
 * <p>Akka begins with that rule while it creates the actor system, before {@link SeedNodes} runs, and no setting turns it off. So {@code
 * swell-node.conf} gives Akka's cluster daemon this mailbox. It drops the command with which the daemon of the first seed node would begin.
 */
public final class FirstSeedMailbox implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {

    private final boolean isReplaced;

    /** Called by Akka. */
    public FirstSeedMailbox(ActorSystem.Settings settings, Config mailbox) {
        Config config = settings.config();
        this.isReplaced = SwellDowningProvider.isConfigured(config)
                && config.getStringList("akka.actor.typed.extensions").contains(ClusterFormation.class.getName());
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return isReplaced ? new Dropping(system.get()) : new UnboundedMailbox().create(owner, system);
    }

    @SuppressWarnings("serial") // Akka serializes no mailbox
    private static final class Dropping extends UnboundedMailbox.MessageQueue {

        private final ExtendedActorSystem system;

        Dropping(ActorSystem system) {
            this.system = (ExtendedActorSystem) system;
        }

        /** The same command from the program has another sender, and passes. */
        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            boolean wouldFormCluster = envelope.message() instanceof JoinSeedNodes join
                    && receiver.equals(envelope.sender())
                    && join.seedNodes().head().equals(system.provider().getDefaultAddress());
            if (!wouldFormCluster) {
                super.enqueue(receiver, envelope);
            }
        }
    }
}

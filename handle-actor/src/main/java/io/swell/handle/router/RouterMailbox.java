package io.swell.handle.router;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.PoisonPill;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMailbox;
import akka.routing.Broadcast;
import com.typesafe.config.Config;
import scala.Option;

/** Lets a classic router see a {@link PoisonPill}, with which Akka would stop it while its messages are still open. */
final class RouterMailbox implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {

    static final String ID = "akka.actor.mailbox.swell-router";

    @SuppressWarnings("serial") // never serialized
    private static final class PillWrapping extends UnboundedMailbox.MessageQueue {
        @Override
        public void enqueue(ActorRef router, Envelope letter) {
            super.enqueue(
                    router,
                    letter.message() instanceof PoisonPill pill
                            ? letter.copy(new Broadcast(pill), letter.sender())
                            : letter);
        }
    }

    /** Called by Akka. */
    RouterMailbox(ActorSystem.Settings unusedSettings, Config unused) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new PillWrapping();
    }
}

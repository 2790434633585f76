package io.swell.node.remoting;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.AllDeadLetters;
import akka.actor.WrappedMessage;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMailbox;
import com.typesafe.config.Config;
import scala.Option;

/**
 * The mailbox of Akka's actor that logs dead letters. It keeps out those of Swell and of Akka itself, which are normal while replicas and
 * nodes come and go. Akka logs only ten at a time, so they would hide the program's.
 */
public final class DeadLetterLogMailbox implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {

    @SuppressWarnings("serial") // Akka serializes no mailbox
    private static final class Filtering extends UnboundedMailbox.MessageQueue {
        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            if (!(envelope.message() instanceof AllDeadLetters letter) || isOfProgram(letter)) {
                super.enqueue(receiver, envelope);
            }
        }
    }

    /** Called by Akka. */
    public DeadLetterLogMailbox(ActorSystem.Settings settings, Config mailbox) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Filtering();
    }

    /** A message of one of Akka's classes is the program's if it was meant for the program's actor. */
    static boolean isOfProgram(AllDeadLetters letter) {
        String type = WrappedMessage.unwrap(letter.message()).getClass().getName();
        return !type.startsWith("io.swell.")
                && (!type.startsWith("akka.")
                        || letter.recipient().path().toStringWithoutAddress().startsWith("/user"));
    }
}

package io.swell.bench.soak;

import akka.actor.DeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.Swell;
import io.swell.bench.soak.Journal.Event;
import io.swell.bench.soak.SoakReceiver.Message;
import java.time.Instant;

/**
 * Sends one-way messages through Swell's router, and notes each message and each dead letter in the journal. It keeps none in memory, since
 * this JVM's heap is judged too.
 */
final class SoakSender {

    private final Journal journal;
    private final ActorRef<Message> router;
    private long sent;

    SoakSender(Swell swell, Journal journal) {
        this.journal = journal;
        ActorSystem<?> system = swell.system();
        ActorRef<DeadLetter> listener = system.systemActorOf(deadLetters(journal), "soak-dead-letters", Props.empty());
        // The typed event stream would subscribe later, on another thread.
        Adapter.toClassic(system).eventStream().subscribe(Adapter.toClassic(listener), DeadLetter.class);
        this.router = system.systemActorOf(
                swell.router(SoakReceiver.DEPLOYMENT, Message.class), "soak-router", Props.empty());
    }

    private static Behavior<DeadLetter> deadLetters(Journal journal) {
        return Behaviors.receiveMessage(letter -> {
            if (letter.message() instanceof Message message) {
                journal.note(Event.MESSAGE_GIVEN_UP, message.number() + " " + Instant.now());
            }
            return Behaviors.same();
        });
    }

    /** Synchronized, so that the router gets the messages in the order of their numbers. */
    synchronized void send() {
        sent++;
        journal.note(Event.MESSAGE_SENT, sent + " " + Instant.now());
        router.tell(new Message(sent));
    }
}

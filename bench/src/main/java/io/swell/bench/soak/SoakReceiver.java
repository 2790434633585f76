package io.swell.bench.soak;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.NodeBuilder;
import io.swell.bench.Rig;
import io.swell.bench.soak.Journal.Event;
import java.time.Duration;
import java.time.Instant;

/** The actor that receives the one-way messages, which knows nothing of Swell. */
final class SoakReceiver {

    static final String DEPLOYMENT = "one-way";

    private static final Duration WORK = Duration.ofMillis(30);

    /** @param number rises from message to message */
    record Message(long number) {}

    private final Journal journal;
    private long latest;

    private SoakReceiver(Journal journal) {
        this.journal = journal;
    }

    static void register(NodeBuilder node, Journal journal) {
        node.actor(DEPLOYMENT, Message.class, () -> new SoakReceiver(journal).start());
    }

    private Behavior<Message> start() {
        journal.note(Event.RECEIVER_BEGAN, Instant.now());
        return Behaviors.receive(Message.class)
                .onMessage(Message.class, this::onMessage)
                .onSignal(PostStop.class, stop -> {
                    journal.note(Event.RECEIVER_ENDED, Instant.now());
                    return Behaviors.same();
                })
                .build();
    }

    private Behavior<Message> onMessage(Message message) {
        journal.note(Event.MESSAGE_BEGAN, message.number());
        if (message.number() < latest) {
            journal.note(Event.MESSAGE_OVERTAKEN, message.number());
        }
        latest = Math.max(latest, message.number());
        Rig.sleep(WORK);
        journal.note(Event.MESSAGE_ENDED, message.number());
        return Behaviors.same();
    }
}

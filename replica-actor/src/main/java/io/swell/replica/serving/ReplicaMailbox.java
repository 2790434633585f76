package io.swell.replica.serving;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMessageQueueSemantics;
import com.typesafe.config.Config;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * The mailbox of a replica, whose handler may block the actor's thread. It notes when each message arrived, so that a deadline
 * includes the wait in here. An {@link Abandon} overtakes other messages, and is reported as soon as it arrives. Requests that
 * shared a frame become messages of their own.
 */
public final class ReplicaMailbox implements MailboxType, ProducesMessageQueue<ReplicaMailbox.Messages> {

    public static final String CONFIG_PATH = "akka.actor.mailbox.swell-replica";

    /** Connects an actor with its mailbox. The actor sends it to itself, and the mailbox keeps it. */
    static final class Link implements ReplicaCommand.Local {

        private final Consumer<Abandon> abandonArrives;
        private @Nullable Arrival current;

        /** @param abandonArrives runs on the sender's thread */
        Link(Consumer<Abandon> abandonArrives) {
            this.abandonArrives = abandonArrives;
        }

        /** When the message arrived that the actor is processing; {@code otherwise} if it has another mailbox. */
        long arrivedNanos(long otherwise) {
            return current == null ? otherwise : current.nanos();
        }
    }

    private record Arrival(Envelope envelope, long nanos) {}

    /** Called by Akka. */
    public ReplicaMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    /** The messages of one replica. */
    public static final class Messages implements MessageQueue, UnboundedMessageQueueSemantics {

        private final Queue<Envelope> abandons = new ConcurrentLinkedQueue<>();
        private final Queue<Arrival> others = new ConcurrentLinkedQueue<>();
        private volatile @Nullable Link link;

        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            Object message = envelope.message();
            if (message instanceof Abandon order) {
                abandons.add(envelope);
                Link linked = link;
                if (linked != null) {
                    linked.abandonArrives.accept(order);
                }
            } else if (message instanceof PackedCalls.Arrived several) {
                several.messages().forEach(each -> enqueue(receiver, envelope.copy(each, envelope.sender())));
            } else if (message instanceof Link first) {
                link = first;
            } else {
                others.add(new Arrival(envelope, System.nanoTime()));
            }
        }

        @Override
        public @Nullable Envelope dequeue() {
            Envelope abandon = abandons.poll();
            if (abandon != null) {
                return abandon;
            }
            Arrival next = others.poll();
            Link linked = link;
            if (linked != null) {
                linked.current = next;
            }
            return next == null ? null : next.envelope();
        }

        @Override
        public int numberOfMessages() {
            return abandons.size() + others.size();
        }

        @Override
        public boolean hasMessages() {
            return !abandons.isEmpty() || !others.isEmpty();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope left = dequeue(); left != null; left = dequeue()) {
                deadLetters.enqueue(owner, left);
            }
        }
    }
}

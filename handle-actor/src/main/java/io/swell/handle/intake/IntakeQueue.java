package io.swell.handle.intake;

import akka.actor.ActorCell;
import akka.actor.ActorContext;
import akka.dispatch.Envelope;
import akka.dispatch.Mailbox;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import akka.dispatch.UnboundedMailbox;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox of a router, a pool or a spawned handle, with an {@link Intake} before it. A {@code Behavior} cannot choose its mailbox, so the
 * running actor puts this around the queue that it has.
 *
 * <p>Such an actor only passes its messages on, which takes less time than scheduling it. So this gives it several for each that Akka's
 * {@code throughput} allows.
 */
public final class IntakeQueue implements MessageQueue {

    /** What the actor does with messages. Called on their senders' threads. */
    public interface Owner {

        /** False for what must never be refused. */
        boolean counts(Object message);

        void refuse(Object message, akka.actor.ActorRef sender);
    }

    private record Counted(Envelope letter, Runnable release) {}

    /** Null if this version of Akka lacks it. */
    private static final @Nullable Field QUEUE_OF_MAILBOX = Stream.of(Mailbox.class.getDeclaredFields())
            .filter(field -> field.getName().equals("messageQueue") && field.trySetAccessible())
            .findFirst()
            .orElse(null);

    /** The messages that the actor gets each time that Akka asks for one. */
    private static final int BURST = 16;

    private final ActorCell cell;
    private final MessageQueue inner;

    /** In the order of the inner queue. */
    private final Queue<Counted> counted = new ConcurrentLinkedQueue<>();

    private volatile Intake intake;
    private volatile Owner owner;

    /** Of the message that the actor has now. The actor's thread only. */
    private Runnable release = Intake.UNCOUNTED;

    private IntakeQueue(ActorCell cell, MessageQueue inner, Intake intake, Owner owner) {
        this.cell = cell;
        this.inner = inner;
        this.intake = intake;
        this.owner = owner;
    }

    /** Returns the actor's queue; null if the program has given it a mailbox with rules of its own. */
    public static @Nullable IntakeQueue install(ActorContext actor, Intake intake, Owner owner) {
        Mailbox mailbox = ((ActorCell) actor).mailbox();
        MessageQueue present = mailbox.messageQueue();
        if (present instanceof IntakeQueue beforeRestart) {
            beforeRestart.intake = intake;
            beforeRestart.owner = owner;
            return beforeRestart;
        }
        if (QUEUE_OF_MAILBOX == null
                || !(present instanceof UnboundedMailbox.MessageQueue || present instanceof NodeMessageQueue)) {
            return null;
        }
        IntakeQueue queue = new IntakeQueue((ActorCell) actor, present, intake, owner);
        VarHandle.releaseFence(); // senders read the field without a lock
        try {
            QUEUE_OF_MAILBOX.set(mailbox, queue);
            return queue;
        } catch (IllegalAccessException _) {
            return null; // the JVM forbids changes of final fields
        }
    }

    /** On the actor's thread: takes over the room of its present message, which is otherwise free after this turn. */
    public Runnable takeRoom() {
        Runnable taken = release;
        release = Intake.UNCOUNTED;
        return taken;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public void enqueue(akka.actor.ActorRef receiver, Envelope letter) {
        Object message = letter.message();
        Runnable room = intake.isDue() && owner.counts(message) ? intake.measure(message) : Intake.UNCOUNTED;
        if (room == Intake.UNCOUNTED) {
            inner.enqueue(receiver, letter);
        } else if (room == null) {
            owner.refuse(message, letter.sender());
        } else {
            synchronized (counted) {
                counted.add(new Counted(letter, room));
                inner.enqueue(receiver, letter);
            }
        }
    }

    @Override
    public @Nullable Envelope dequeue() {
        Envelope letter = next();
        for (int given = 1; given < BURST && letter != null && inner.hasMessages(); given++) {
            cell.invoke(letter);
            Mailbox mailbox = cell.mailbox();
            if (!mailbox.shouldProcessMessage() || mailbox.hasSystemMessages()) {
                return null;
            }
            letter = next();
        }
        return letter;
    }

    @SuppressWarnings("ReferenceEquality") // identity is meant
    private @Nullable Envelope next() {
        takeRoom().run();
        Envelope letter = inner.dequeue();
        Counted first = counted.peek();
        if (first != null && first.letter() == letter) {
            release = counted.remove().release();
        }
        return letter;
    }

    @Override
    public int numberOfMessages() {
        return inner.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
        return inner.hasMessages();
    }

    @Override
    public void cleanUp(akka.actor.ActorRef actor, MessageQueue deadLetters) {
        takeRoom().run();
        inner.cleanUp(actor, deadLetters);
        for (Counted next = counted.poll(); next != null; next = counted.poll()) {
            next.release().run();
        }
    }
}

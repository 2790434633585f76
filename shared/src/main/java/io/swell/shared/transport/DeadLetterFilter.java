package io.swell.shared.transport;

import akka.actor.AllDeadLetters;
import akka.actor.DeadLetter;
import akka.actor.InternalActorRef;
import akka.actor.SuppressedDeadLetter;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Subscribes an actor to some of the dead letters. It chooses them on the thread that publishes them: the program's large messages would
 * otherwise wait in that actor's mailbox, just when they are given up to save the heap.
 */
@SuppressWarnings("serial") // never serialized by Java
public final class DeadLetterFilter extends ForwardingRef {

    private final InternalActorRef listener;
    private final Predicate<Object> isWanted;

    private DeadLetterFilter(InternalActorRef listener, Predicate<Object> isWanted) {
        this.listener = listener;
        this.isWanted = isWanted;
    }

    /** It takes effect at once, and lasts as long as the listener. That also gets the letters that Akka does not log. */
    public static void subscribe(ActorRef<AllDeadLetters> listener, Predicate<Object> isWanted, ActorSystem<?> system) {
        DeadLetterFilter filter = new DeadLetterFilter((InternalActorRef) Adapter.toClassic(listener), isWanted);
        system.classicSystem().eventStream().subscribe(filter, DeadLetter.class);
        system.classicSystem().eventStream().subscribe(filter, SuppressedDeadLetter.class);
    }

    @Override
    public void $bang(Object event, akka.actor.@Nullable ActorRef sender) {
        if (event instanceof AllDeadLetters letter && isWanted.test(letter.message())) {
            listener.tell(letter, sender);
        }
    }

    @Override
    protected InternalActorRef target() {
        return listener;
    }
}

package io.swell.shared.protocol.runs;

import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import org.jspecify.annotations.Nullable;

/**
 * An actor of this JVM, as the handles of its routers see it. It takes their messages itself, on its own thread, so neither the handle's
 * actor nor the replica's has to run for them.
 *
 * <p>A message that it takes is either a request, with all that the two sides note for one, or <i>quick</i>: of a class whose turns have
 * been short, and have ended the work. Quick messages are only counted. One that then takes long, fails or stays open is <i>booked</i>, and
 * goes on as a request.
 *
 * <p>The lock of a handle may be held while that of a replica is taken, and never the reverse.
 */
public interface LocalActor {

    /** What an actor can take next. */
    enum Wish {
        QUICK_MESSAGE,
        REQUEST,
        /** It comes back after its other messages. */
        NOTHING
    }

    /** The actor's place at the queue of one handle. */
    interface Seat {

        /**
         * On the actor's thread, between two turns. It ends the quick message that the actor had, and applies the answers so far. Returns
         * whether the actor has {@linkplain Taker#takeQuickly taken} a further quick one. Otherwise it may have got a request.
         */
        boolean next(Wish wish, long nowNanos);

        /** On the actor's thread: its quick message has not simply ended with its turn. */
        void book(long nowNanos);

        /**
         * Takes no lock. Answers keep their order.
         *
         * @param wakesHandle false if the actor is about to call {@link #next}
         */
        void answer(HandleCommand answer, boolean wakesHandle);
    }

    /** The actor's side of a seat. The handle calls it under its own lock, apart from {@link #admit}. */
    interface Taker {

        /** The request waits for {@link #admit}. */
        void offer(Execute request);

        /** Admits or refuses the offered requests on this thread, in their order. */
        void admit();

        /** Within {@link Seat#next}. False if messages of this class are not quick. */
        boolean takeQuickly(Object message, @Nullable Object sender, long nowNanos);

        /** Makes its quick message this request. False if the replica has ended. */
        boolean adopt(Execute request);

        /** So many quick messages have ended, which took this time together. */
        void tookQuickly(int messages, long nanos);

        /** Has the actor call {@link Seat#next}. It needs no lock. */
        void wake();

        /**
         * Whether the turns for this class are so short that its requests should carry runs.
         *
         * @param isSpread whether messages may wait behind each other anyway, so that one short turn is evidence enough
         */
        boolean hasShortTurns(Class<?> message, boolean isSpread);

        /** Whether its messages end with their turns, so that it comes for the next one as soon as it is free. */
        boolean endsInTurn();

        void leave();
    }

    /** From now on, the answers for this handle go to the seat. */
    Taker join(ActorRef<HandleCommand> handle, Seat seat);
}

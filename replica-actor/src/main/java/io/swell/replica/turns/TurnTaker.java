package io.swell.replica.turns;

import org.jspecify.annotations.Nullable;

/** How an {@link ActorInbox} gives its messages to a typed or a classic actor. The actor's thread only. */
interface TurnTaker {

    /** False while Akka must first restart or stop the actor, or has other business with it. */
    boolean takesMessages();

    /** Begins the turn of a request's message. */
    void receive(Object message);

    /** Whether the turn goes on outside of {@link ActorInbox#serve}. That is then called again. */
    boolean isInTurn();

    /** Returns what the actor has thrown in the turn, also if a supervisor has handled that. */
    @Nullable
    Throwable endTurn();

    /** Whether the message of the ended turn has gone into a stash. */
    boolean hasStashed();
}

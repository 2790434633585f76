package io.swell.replica.serving;

import akka.actor.typed.ActorRef;
import io.swell.replica.pace.ReplicaState;
import io.swell.replica.turns.ActorInbox;
import io.swell.replica.turns.Puller;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.runs.LocalActor;
import io.swell.shared.protocol.runs.LocalActor.Taker;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Connects an actor's {@link Puller} and its {@link ServedCalls} with the handles of this JVM's routers. Thread-safe. */
final class LocalHandles implements LocalActor {

    private final ServedCalls calls;
    private final ActorInbox inbox;
    private final Puller puller;
    private final Map<ActorRef<HandleCommand>, Puller.Place> places = new ConcurrentHashMap<>();

    LocalHandles(ServedCalls calls, ActorInbox inbox, Puller puller) {
        this.calls = calls;
        this.inbox = inbox;
        this.puller = puller;
    }

    /** Returns whether the handle has a seat, and so has got the answer. */
    boolean answer(ActorRef<HandleCommand> handle, HandleCommand answer) {
        Puller.Place place = places.get(handle);
        if (place != null) {
            place.answer(answer);
        }
        return place != null;
    }

    void allowQuick(boolean allows) {
        puller.allowQuick(allows);
    }

    /** See {@link ActorInbox#isEndingTurn}. */
    boolean isEndingTurn() {
        return inbox.isEndingTurn();
    }

    @Override
    public Taker join(ActorRef<HandleCommand> handle, Seat seat) {
        Puller.Place place = puller.sitAt(seat);
        places.put(handle, place);
        Queue<Execute> offered = new ConcurrentLinkedQueue<>();
        return new Taker() {
            @Override
            public void offer(Execute request) {
                offered.add(request);
            }

            @Override
            public void admit() {
                calls.take(offered);
            }

            @Override
            public boolean takeQuickly(Object message, @Nullable Object sender, long nowNanos) {
                return puller.takeQuickly(message, sender, nowNanos);
            }

            @Override
            public boolean adopt(Execute request) {
                return calls.adopt(request, puller.quick());
            }

            @Override
            public void tookQuickly(int messages, long nanos) {
                calls.tookQuickly(messages, nanos);
            }

            @Override
            public void wake() {
                place.wake();
            }

            @Override
            public boolean hasShortTurns(Class<?> message, boolean isSpread) {
                return puller.hasShortTurns(message, isSpread);
            }

            @Override
            public boolean endsInTurn() {
                return inbox.read(ReplicaState::endsInTurn);
            }

            @Override
            public void leave() {
                places.remove(handle, place);
                place.leave();
            }
        };
    }
}

package io.swell.handle.routing;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.RoutedMessage;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.runs.LocalActor;
import io.swell.shared.transport.Passage;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends the messages of a handle to replicas. */
public interface ReplicaSender {

    /**
     * Sends an attempt to its replica, or returns why it cannot be sent. After a {@link RequestOutcome.Rejected} it is
     * tried again later.
     *
     * @param waitedNanos decides its place among the requests of other processes
     * @param nextWaitedNanos the same for the next request of this process; 0 if none waits
     */
    Optional<RequestOutcome.Failure> execute(Attempt attempt, long waitedNanos, long nextWaitedNanos);

    /** Encodes messages for the {@link #execute} that follows. Returns how many from the front fit into that request, at least one. */
    int pack(List<RoutedMessage> messages, ReplicaId replica);

    /** A replica in another process could not read the message. {@link #execute} should fail for the next one that is like it. */
    void wasUnreadable(RoutedMessage message, ReplicaId replica, String error);

    /** Whether a message that has not been sent would prove to be for the actors of this process. It costs as much as sending it. */
    boolean mustStay(RoutedMessage message);

    /** Reports a message that cannot reach another process, and waits for this replica. */
    void stays(RoutedMessage message, ReplicaId keeper, String why);

    /** Whether this process has registered the actor, and runs replicas. */
    boolean mayRunActorHere();

    /** Asks a replica for the pace of its actor. */
    void askForPace(ReplicaId replica);

    /** Tells the replica that no caller waits for the attempt's answer. */
    void abandon(Attempt attempt);

    /** Asks the replica what has become of a router's message. */
    void inquire(Attempt attempt);

    /** Tries the connections to the replica's process and back. Empty for this process. */
    Optional<Passage> roundTrip(ReplicaId replica);

    /** Whether it has the address of the replica, which may drain. */
    boolean reaches(ReplicaId replica);

    /** Returns a slot that the replica has reserved: this process has no request for it. */
    void declineSlot(ReplicaId replica);

    /** From now on, the replica's actor takes its requests itself. Null if it is no {@link LocalActor}. */
    default LocalActor.@Nullable Taker join(ReplicaId replica, LocalActor.Seat seat) {
        return null;
    }

    default void leave(ReplicaId replica) {}

    /**
     * Has those actors admit the requests that were sent to them. To be called after the handle's lock is released: an admission wakes a
     * thread, which may take this one's CPU while all other actors wait for the lock.
     */
    default void admitLocally() {}

    /** Has a local actor go on with its quick message as this attempt. Returns the answer in its place if its replica has ended. */
    default Optional<HandleCommand> adopt(Attempt attempt) {
        return Optional.empty();
    }

    /** Whether even a local actor gets copies, as in tests. */
    default boolean copiesLocally() {
        return false;
    }
}

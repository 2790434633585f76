package io.swell.replica.context;

import akka.actor.DeadLetterSuppression;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.Sickness;
import java.time.Duration;
import java.util.Optional;

/** Messages of a replica to its host. */
public sealed interface ReplicaNews extends HostCommand.Local {

    ReplicaId replica();

    /** Accepts requests from now on. */
    record Started(ReplicaId replica) implements ReplicaNews {}

    /**
     * Has a handler that takes new configurations. Sent before {@link Started}, and after each of them.
     *
     * @param isReconfigurable false once the handler has refused one
     */
    record Configured(ReplicaId replica, String version, boolean isReconfigurable) implements ReplicaNews {}

    /** Could not start, or failed; ends by itself. */
    record Failed(ReplicaId replica, String detail) implements ReplicaNews {}

    /** Has answered all requests and accepts no new ones; waits to be stopped. */
    record Drained(ReplicaId replica) implements ReplicaNews {}

    /**
     * Should be replaced, or has recovered. Sent from any thread.
     *
     * @param why in words; empty if it has recovered
     */
    record NeedsReplacing(ReplicaId replica, String why) implements ReplicaNews {}

    /**
     * Is limited by its handler, which blocks the replica's thread while other requests wait. Sent once.
     *
     * @param handler name of its class
     * @param perCall how long a call blocks the thread
     */
    record Blocked(ReplicaId replica, String handler, Duration perCall) implements ReplicaNews {}

    /**
     * Was full when a request of a cycle of calls arrived. Sent once.
     *
     * @param cycle as in {@code orders → stock → orders}
     */
    record InCycle(ReplicaId replica, String cycle) implements ReplicaNews {}

    /** Its actor has become stuck or suspect, or serves again. */
    record Condition(ReplicaId replica, Optional<Sickness> sickness) implements ReplicaNews {}

    /** A call from its own process would fail or differ from another one. Sent once for each method. */
    record OnlyLocal(ReplicaId replica, String method, String finding) implements ReplicaNews {}

    /** Its router's actor was registered again, and starts anew. Sent from any thread, also while the actor system ends. */
    record StartsAnew(ReplicaId replica) implements ReplicaNews, DeadLetterSuppression {}

    /**
     * Its drain waits for something that may take any time.
     *
     * @param why in words; empty if it no longer does
     */
    record Waits(ReplicaId replica, String why) implements ReplicaNews {}

    /** All that it has found so far. */
    record Findings(ReplicaId replica, MessageFindings findings) implements ReplicaNews {}

    /**
     * Has recorded its first metric. Sent from the recording thread, so perhaps after the replica has ended.
     *
     * @param metrics with all later values
     */
    record Records(ReplicaId replica, ReplicaMetrics metrics) implements ReplicaNews {}
}

package io.swell.controller.load.slots;

import io.swell.shared.id.ProcessId;
import io.swell.shared.load.EarlyRequests;
import io.swell.shared.load.Part;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How many calls a deployment's replicas can take, and how full they are. Its configuration and its hosts choose the kind. One thread only. */
public sealed interface Capacity permits FixedSlots, AutoSlots, ActorWindows, ServerNodes {

    /** Chooses the kind, and continues from the capacity of the previous configuration. */
    static Capacity of(SlotConfig config, MeasuredCalls calls, @Nullable Capacity before) {
        if (calls.haveWindows()) {
            return new ActorWindows(config, calls, before == null ? 0 : before.present());
        }
        return switch (config.kind()) {
            case FIXED -> new FixedSlots(config, calls);
            case AUTO ->
                new AutoSlots(config, calls, before == null || before instanceof ActorWindows ? 0 : before.present());
            case SERVER -> before instanceof ServerNodes ? before : new ServerNodes(calls);
        };
    }

    /** The calls that a replica takes now. */
    int present();

    /** The same without slots that are on trial. The present load gets its replicas by this number. */
    default int proven() {
        return present();
    }

    /** The calls that a replica would take if they came. The reserve for later load is planned with this number. */
    default int reach() {
        return present();
    }

    /** How full the replicas are with so many running calls. */
    Fullness fullness(double running, int replicas);

    /** What the calls have used in the last seconds. */
    CallUse use();

    /** The first cause of slow calls that replicas or trials have found. */
    Slowdown slowdown(int replicas);

    /** What the calls inside the replicas wait for. */
    Part awaited();

    /**
     * Learns from about a second.
     *
     * @param cause by the deployment's account
     * @param mayTry false while the concurrency is limited or tested in another way
     */
    default void watch(Step step, Slowdown cause, boolean mayTry) {}

    /** In place of {@link #watch}, for a second from which nothing can be learned. */
    default void interrupt() {}

    /** The time of a call, by which a stall is recognized; infinite while calls may take any time. */
    double usualSeconds();

    /** False if a new replica is known to stall too. */
    default boolean mayCureStall() {
        return true;
    }

    /** How long a replica took to start together with its JVM; 0 if replicas start in JVMs that run. */
    default double startSeconds() {
        return 0;
    }

    /** A node that has answered nothing for a while, if each replica reports by itself. */
    default Optional<ProcessId> stalledNode() {
        return Optional.empty();
    }

    /** A node has left the cluster. */
    default void nodeGone(ProcessId node) {}

    /** By address, how full each node has lately been, if each replica reports by itself. */
    default Map<String, Double> utilizations() {
        return Map.of();
    }

    /** The requests from before their first report, which nodes have named since the last call. */
    default EarlyRequests takeEarly() {
        return EarlyRequests.NONE;
    }

    /** What its queued calls wait for in the end. */
    default Part causeOfWaits() {
        return awaited() == Part.UNKNOWN ? Part.LIMIT : awaited();
    }

    /** Whether the open calls are long polls or the like, so that a time without answers is no stall. */
    default boolean areAllWaitingOnPurpose() {
        return false;
    }

    /** The calls at replicas that are stalled, if each replica reports by itself. */
    default double stalledCalls() {
        return 0;
    }

    /** The replicas to have, given those that the measured load needs. More are tried for a limit that is not measured. */
    default int withTrials(int needed) {
        return needed;
    }

    /** The fewest replicas to keep, since their measured fullness may be too low. */
    default int keptForUnknownSize() {
        return 0;
    }

    default SlotLimit limit() {
        return SlotLimit.FIXED;
    }

    /** Whether a pool, the heap or failures keep a replica from taking more calls. */
    default boolean isAtCeiling() {
        return limit() == SlotLimit.CONTENTION || limit() == SlotLimit.FAILURES || limit() == SlotLimit.HEAP;
    }

    /** The slots that hosts are told. */
    default int atHosts() {
        return present();
    }

    /** Whether more calls would only wait for each other. It stays so while failures set a lower {@link #limit}. */
    default boolean isContended() {
        return false;
    }

    default boolean isOnTrial() {
        return false;
    }

    /** Whether a queue would get further slots within seconds. */
    default boolean canGrow() {
        return false;
    }
}

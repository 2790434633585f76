package io.swell.shared.protocol.hosts;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.id.ProcessId;
import io.swell.shared.text.ShortText;
import java.util.Optional;

/**
 * What a replica host reports about its machine, such as its pool and its id there.
 *
 * @param pool empty for none
 * @param id under which the pool's provider lists the node
 * @param sealed whether the host is empty and refuses all starts
 * @param drainsWithoutDeadline whether one of its replicas may drain beyond {@code graceful-shutdown-timeout}; the controller must not end it
 * @param requestsAtRisk requests in progress that the end of the node might cut off, at its replicas or on their way through it;
 *     reported when it halves or doubles
 * @param zone empty for none
 * @param servesCallers whether calls enter the cluster through it
 * @param heap empty if it is not measured
 * @param predecessor the last process at its address, if that ended abruptly; reported until a controller knows
 * @param awaited names the replica that a closed host waits for, or the program's own work once it is sealed; it also counts as a request at risk
 * @param rejoinedFrom the host that ran in the same JVM until the cluster removed it
 * @param lacksOwnWork whether some of the program's own work has ended for a seal, and could not begin again
 */
public record HostNode(
        String pool,
        String id,
        boolean sealed,
        boolean drainsWithoutDeadline,
        int requestsAtRisk,
        String zone,
        boolean servesCallers,
        Optional<HostHeap> heap,
        Optional<AbruptEnd> predecessor,
        Optional<String> awaited,
        Optional<ProcessId> rejoinedFrom,
        boolean lacksOwnWork) {

    private static final int LONGEST_AWAITED = 300;

    /** Of a node in no pool. */
    public static final HostNode OUTSIDE = new HostNode("", "", false, false, 0, /* zone= */ "");

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public HostNode {
        awaited = awaited.map(names -> ShortText.of(names, LONGEST_AWAITED));
    }

    /** Of a node in its first actor system. */
    public HostNode(
            String pool,
            String id,
            boolean sealed,
            boolean drainsWithoutDeadline,
            int requestsAtRisk,
            String zone,
            boolean servesCallers,
            Optional<HostHeap> heap,
            Optional<AbruptEnd> predecessor,
            Optional<String> awaited) {
        this(
                pool,
                id,
                sealed,
                drainsWithoutDeadline,
                requestsAtRisk,
                zone,
                servesCallers,
                heap,
                predecessor,
                awaited,
                Optional.empty(),
                false);
    }

    /** Of a node that knows nothing of its heap or its last process. */
    public HostNode(
            String pool,
            String id,
            boolean sealed,
            boolean drainsWithoutDeadline,
            int requestsAtRisk,
            String zone,
            boolean servesCallers) {
        this(
                pool,
                id,
                sealed,
                drainsWithoutDeadline,
                requestsAtRisk,
                zone,
                servesCallers,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Of a node without callers of its own. */
    public HostNode(
            String pool, String id, boolean sealed, boolean drainsWithoutDeadline, int requestsAtRisk, String zone) {
        this(pool, id, sealed, drainsWithoutDeadline, requestsAtRisk, zone, false);
    }

    public HostNode with(Optional<HostHeap> measured, Optional<AbruptEnd> found) {
        return new HostNode(
                pool,
                id,
                sealed,
                drainsWithoutDeadline,
                requestsAtRisk,
                zone,
                servesCallers,
                measured,
                found,
                awaited,
                rejoinedFrom,
                lacksOwnWork);
    }

    public HostNode withRejoinedFrom(Optional<ProcessId> former) {
        return new HostNode(
                pool,
                id,
                sealed,
                drainsWithoutDeadline,
                requestsAtRisk,
                zone,
                servesCallers,
                heap,
                predecessor,
                awaited,
                former,
                lacksOwnWork);
    }

    public HostNode withLacksOwnWork(boolean lacks) {
        return new HostNode(
                pool,
                id,
                sealed,
                drainsWithoutDeadline,
                requestsAtRisk,
                zone,
                servesCallers,
                heap,
                predecessor,
                awaited,
                rejoinedFrom,
                lacks);
    }

    /** See {@link HostHeap#leak}. */
    public String leak() {
        return heap.map(HostHeap::leak).orElse("");
    }
}

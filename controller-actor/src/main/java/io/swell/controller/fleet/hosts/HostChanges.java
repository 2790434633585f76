package io.swell.controller.fleet.hosts;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RegisteredHandlers;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.routes.ReplicaPlace;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one host that have changed, each with its present state, so that a repeated report has no effect.
 *
 * @param base sequence of the report since which these are all changes; {@link #EVERYTHING} for an inventory, which
 *     lists all replicas
 * @param sequence above 0, grows with every change at the host
 * @param resources resources of the host for replicas
 * @param leaving whether the host leaves, so that its replicas must be replaced
 * @param changed present states of replicas that are new or changed since the base
 * @param removed replicas that ended since the base; none in an inventory
 * @param node empty stands for a host outside pools
 * @param handlers empty if they are as before, or the host does not report them
 */
public record HostChanges(
        ProcessId host,
        long base,
        long sequence,
        ResourceAmounts resources,
        boolean leaving,
        List<ObservedReplica> changed,
        List<ReplicaId> removed,
        Optional<HostNode> node,
        Optional<RegisteredHandlers> handlers) {

    /** The base of an inventory. */
    public static final long EVERYTHING = 0;

    public HostChanges {
        changed = List.copyOf(changed);
        removed = List.copyOf(removed);
    }

    public boolean isWhole() {
        return base == EVERYTHING;
    }

    /** Result of a host's report. */
    public enum Reception {
        /** It was taken in. */
        NEWS,
        /** It was ignored, because it is old or its host is gone. */
        KNOWN,
        /** It was ignored, because it builds on an earlier report that is missing: the host must send an inventory. */
        BASELESS
    }

    /**
     * One replica, as its host reports it.
     *
     * @param version of its template
     * @param detail why it failed or, while it runs, why it should be replaced; empty otherwise
     * @param place address of its actor, for handles
     * @param requestsAtRisk requests in progress that a drain might not let finish; empty if its host does not count them
     * @param blockedMillis how long each request blocks its thread while others wait; 0 if it is not limited by that
     * @param cycle deployments whose calls to each other have needed its spare slots; empty for none
     * @param isReconfigurable whether it can take another {@code handler-config}
     * @param onlyLocal why a call from its own process would fail or differ from another one; empty if none is known
     * @param isWarming whether its code is still slow, since it is new in its JVM
     * @param hasWindow whether handles send its actor as much as its pace allows
     * @param sickness empty while its actor serves
     * @param findings about its actor's messages
     * @param isOfRouters whether its actor takes the messages of routers
     */
    public record ObservedReplica(
            ReplicaId replica,
            String version,
            ReplicaPhase phase,
            String detail,
            @Nullable ReplicaPlace place,
            OptionalInt requestsAtRisk,
            long blockedMillis,
            String cycle,
            boolean isReconfigurable,
            String onlyLocal,
            boolean isWarming,
            boolean hasWindow,
            Optional<Sickness> sickness,
            MessageFindings findings,
            boolean isOfRouters,
            RouteeTraits routee) {}
}

package io.swell.shared.protocol.routes;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.routes.ReplicaPlace.Located;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The content of a {@link RoutesPiece}, with replicas in columns and without field names. Replicas of one controller
 * have a common prefix, which is sent once.
 *
 * @param sloWaitNanos negative for no promise
 * @param hedgePercentile 0 for none
 * @param batchSize 0 for none
 * @param suffixStart common prefix of the suffixes in {@code added}
 * @param added the rest of each suffix; {@code parents}, {@code names} and {@code uids} are the addresses
 * @param warming the bits of the rows that warm up
 * @param removed whole suffixes
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
public record RoutesColumns(
        DeploymentId deployment,
        Availability availability,
        String detail,
        int maxOngoingRequests,
        int maxQueuedRequests,
        long sloWaitNanos,
        int mostBusyActors,
        boolean atMaximum,
        int poolSize,
        BroadcastHold hold,
        List<LocalPoolLimits> localPools,
        boolean idempotent,
        double retryBudget,
        int hedgePercentile,
        boolean avoidOutliers,
        int batchSize,
        long batchWaitNanos,
        boolean http,
        boolean statelessBroadcasts,
        boolean complete,
        String suffixStart,
        String[] added,
        int[] parents,
        String[] names,
        int[] uids,
        byte[] warming,
        String[] removed) {

    private static final long NO_PROMISE = -1;

    public RoutesColumns {
        if (parents.length != added.length || names.length != added.length || uids.length != added.length) {
            throw new IllegalArgumentException("columns of " + deployment + " must be equally long");
        }
    }

    static RoutesColumns of(
            DeploymentId deployment,
            Availability availability,
            String detail,
            RoutingLimits limits,
            boolean complete,
            List<Located> added,
            List<ReplicaId> removed) {
        String start = commonStart(added);
        int count = added.size();
        String[] suffixes = new String[count];
        int[] parents = new int[count];
        String[] names = new String[count];
        int[] uids = new int[count];
        BitSet warming = new BitSet();
        for (int i = 0; i < count; i++) {
            ReplicaPlace place = added.get(i).place();
            suffixes[i] = added.get(i).replica().suffix().substring(start.length());
            parents[i] = place.parent().number();
            names[i] = place.name();
            uids[i] = place.uid();
            warming.set(i, added.get(i).warming());
        }
        RoutingConfig routing = limits.routing();
        return new RoutesColumns(
                deployment,
                availability,
                detail,
                limits.maxOngoingRequests(),
                limits.maxQueuedRequests(),
                limits.sloWait().map(Duration::toNanos).orElse(NO_PROMISE),
                limits.mostBusyActors(),
                limits.atMaximum(),
                limits.poolSize(),
                limits.hold(),
                limits.localPools().stream().toList(),
                routing.idempotent(),
                routing.retryBudget(),
                routing.hedgePercentile().orElse(0),
                routing.avoidOutliers(),
                routing.batch().maxSize().orElse(0),
                routing.batch().maxWait().toNanos(),
                routing.http(),
                routing.statelessBroadcasts(),
                complete,
                start,
                suffixes,
                parents,
                names,
                uids,
                warming.toByteArray(),
                removed.stream().map(ReplicaId::suffix).toArray(String[]::new));
    }

    RoutingLimits limits() {
        RoutingConfig routing = new RoutingConfig(
                idempotent,
                retryBudget,
                hedgePercentile == 0 ? OptionalInt.empty() : OptionalInt.of(hedgePercentile),
                avoidOutliers,
                batchSize == 0
                        ? BatchConfig.DEFAULT
                        : new BatchConfig(Optional.of(batchSize), Duration.ofNanos(batchWaitNanos)),
                http,
                statelessBroadcasts);
        return new RoutingLimits(
                maxOngoingRequests,
                maxQueuedRequests,
                sloWaitNanos < 0 ? Optional.empty() : Optional.of(Duration.ofNanos(sloWaitNanos)),
                routing,
                mostBusyActors,
                atMaximum,
                poolSize,
                hold,
                localPools.stream().findFirst());
    }

    ReplicaId replica(int row) {
        return new ReplicaId(deployment, suffixStart + added[row]);
    }

    private static String commonStart(List<Located> replicas) {
        if (replicas.isEmpty()) {
            return "";
        }
        String first = replicas.getFirst().replica().suffix();
        int length = first.length();
        for (Located replica : replicas) {
            String suffix = replica.replica().suffix();
            length = Math.min(length, suffix.length());
            while (!suffix.regionMatches(0, first, 0, length)) {
                length--;
            }
        }
        return first.substring(0, length);
    }
}

package io.swell.node.membership;

import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.SeedCommand.Standing;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the discovery of a second cluster with the same seed nodes: this node leaves if its own cluster {@linkplain Side#givesUpFor
 * must give up}, and otherwise logs that there are two.
 */
final class OtherClusters {

    private static final Logger LOG = LoggerFactory.getLogger(OtherClusters.class);
    private static final long BETWEEN_REPORTS_MILLIS = Duration.ofMinutes(10).toMillis();

    /**
     * A cluster, as one of its nodes describes it.
     *
     * @param founded see {@link ClusterAge}
     * @param hasMajority see {@link Majority}
     * @param isBare whether it has only controller nodes without replicas
     */
    record Side(int members, long founded, boolean hasMajority, boolean isBare) {

        static final Side NONE = new Side(0, ClusterAge.NOT_KNOWN, false, false);

        static Side of(int members, long founded, Optional<Standing> standing) {
            return new Side(
                    members,
                    founded,
                    standing.map(Standing::hasMajority).orElse(false),
                    standing.map(Standing::isBare).orElse(false));
        }

        /** The cluster with the majority stays, since the pools' machines work for it. Otherwise the older one stays, and of two parts of one cluster the larger. */
        boolean givesUpFor(Side other) {
            if (isAwaitedBy(other) || other.isAwaitedBy(this)) {
                return isAwaitedBy(other);
            }
            if (hasMajority != other.hasMajority) {
                return other.hasMajority;
            }
            return founded == other.founded
                    ? hasMajority && members <= other.members
                    : ClusterAge.givesUp(founded, other.founded);
        }

        /** Whether these are controller nodes that have missed the survivors of their old cluster, which still do all the work. */
        boolean isAwaitedBy(Side other) {
            return isBare && founded != ClusterAge.WITHOUT_CONTROLLER && other.founded == ClusterAge.WITHOUT_CONTROLLER;
        }
    }

    private final Sightings<ProcessId> sightings;
    private final boolean oneGivesUp;
    private long nextReportMillis = Long.MIN_VALUE;
    private boolean hasGivenUp;

    /**
     * @param certain how long a node must have been {@linkplain Sightings seen} in another cluster
     * @param oneGivesUp false in a cluster that is not Swell's own
     */
    OtherClusters(Duration certain, boolean oneGivesUp) {
        this.sightings = new Sightings<>(certain);
        this.oneGivesUp = oneGivesUp;
    }

    /** Notes that a node is in another cluster. Returns whether this node must end now, which is true at most once. */
    boolean givesUpFor(ProcessId other, Side there, Side here, long nowMillis) {
        if (!sightings.isCertain(other, nowMillis) || hasGivenUp) {
            return false;
        }
        if (oneGivesUp && here.givesUpFor(there)) {
            hasGivenUp = true;
            LOG.warn(
                    "Two clusters where one should be: this node's has no majority, is younger, or has no other nodes, so the node gives up its membership, to join the other. otherNode={} itsMembers={} membersHere={}",
                    other.address(),
                    there.members(),
                    here.members());
        } else if (nowMillis >= nextReportMillis) {
            nextReportMillis = nowMillis + BETWEEN_REPORTS_MILLIS;
            report(other, there, here);
        }
        return hasGivenUp;
    }

    /** The node is in this cluster, or in none. */
    void remove(ProcessId node) {
        sightings.end(node);
    }

    /** Whether a node was seen in another cluster lately. */
    boolean areAny(long nowMillis) {
        return sightings.areAny(nowMillis);
    }

    boolean hasGivenUp() {
        return hasGivenUp;
    }

    private void report(ProcessId other, Side there, Side here) {
        if (oneGivesUp && there.givesUpFor(here)) {
            LOG.info(
                    "Two clusters where one should be: the nodes of the other one leave it and join this one. otherNode={} itsMembers={} membersHere={}",
                    other.address(),
                    there.members(),
                    here.members());
            return;
        }
        LOG.warn(
                "Two clusters where one should be, each with a controller of its own. Restart the nodes of the smaller one, with the same akka.cluster.seed-nodes on all nodes. otherNode={} itsMembers={} membersHere={}",
                other.address(),
                there.members(),
                here.members());
    }
}

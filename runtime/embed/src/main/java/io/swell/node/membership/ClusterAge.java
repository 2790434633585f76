package io.swell.node.membership;

/**
 * Breaks the tie between two clusters with the same seed nodes when both or neither have a {@link Majority}: the younger cluster gives up. Both
 * compute the same, since the time at which a cluster was formed does not change, unlike its size.
 *
 * <p>A cluster without a reachable controller node counts as younger than all others.
 *
 * <p>The larger cluster would be the better one to keep, but as nodes leave, both could find themselves smaller, or
 * neither. Its nodes end, since an Akka member cannot change its cluster without a new actor system.
 */
final class ClusterAge {

    static final long NOT_KNOWN = -1;
    static final long WITHOUT_CONTROLLER = Long.MAX_VALUE;

    private ClusterAge() {}

    /** Whether the cluster that was formed at the first time gives up for the other one. */
    static boolean givesUp(long founded, long othersFounded) {
        return founded != NOT_KNOWN && othersFounded != NOT_KNOWN && founded > othersFounded;
    }
}

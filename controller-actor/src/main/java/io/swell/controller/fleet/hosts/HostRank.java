package io.swell.controller.fleet.hosts;

/**
 * Ranks the hosts that have capacity for a replica; the replica goes to the host with the lowest rank. The fleet follows it
 * with real replicas, and the node planner with those that it would add or move. The first of these that differs decides:
 *
 * <ol>
 *   <li>fewer failures: a broken host is also the emptiest one, and would be chosen for ever
 *   <li>it is not about to be retired
 *   <li>its processors are not used up
 *   <li>fewer scarce resources, such as GPUs, that the replica would keep paid for and unused
 *   <li>fewer replicas of the deployment in its zone
 *   <li>it is paid for anyway
 *   <li>it does not have all other replicas of the deployment
 *   <li>it is outside pools
 *   <li>in a pool the fullest, so that others can go; outside the one with the fewest replicas of the deployment, then the emptiest
 * </ol>
 *
 * @param failures recent failed or long starts of the deployment there, and how much a crash there would cost
 * @param takesRoom whether the replica declares resources. If not, it is spread, since all would fit on one node
 * @param replicas of the deployment on this host
 * @param room how many such replicas would fit, with a fraction
 */
public record HostRank(
        int failures,
        boolean isRetiring,
        boolean isUsedUp,
        Tenure tenure,
        boolean takesRoom,
        int unusedScarceKinds,
        int replicasInZone,
        int replicas,
        boolean hasAllReplicas,
        double room)
        implements Comparable<HostRank> {

    /** Amounts of room that differ by less than a replica divided by this are equal. */
    private static final double ROOM_STEPS = 1_024;

    /** Whether a host would be there without the replica. */
    public enum Tenure {
        /** Swell never removes it. */
        FIXED,
        /** It has other replicas, or its pool is at its minimum. */
        PAID,
        EMPTY;

        public static Tenure of(boolean isRemovable, boolean staysAnyway) {
            if (!isRemovable) {
                return FIXED;
            }
            return staysAnyway ? PAID : EMPTY;
        }
    }

    /** Written out, since a plan compares a million ranks. */
    @Override
    public int compareTo(HostRank other) {
        int order = Integer.compare(failures, other.failures);
        order = order != 0 ? order : Boolean.compare(isRetiring, other.isRetiring);
        order = order != 0 ? order : Boolean.compare(isUsedUp, other.isUsedUp);
        order = order != 0 ? order : Integer.compare(wasted(), other.wasted());
        order = order != 0 ? order : Integer.compare(replicasInZone, other.replicasInZone);
        order = order != 0 ? order : Boolean.compare(keepsEmptyNode(), other.keepsEmptyNode());
        order = order != 0 ? order : Boolean.compare(hasAllReplicas, other.hasAllReplicas);
        order = order != 0 ? order : Boolean.compare(tenure != Tenure.FIXED, other.tenure != Tenure.FIXED);
        order = order != 0 ? order : Long.compare(packedRoom(), other.packedRoom());
        order = order != 0 ? order : Integer.compare(replicas, other.replicas);
        return order != 0 ? order : Double.compare(other.room, room);
    }

    private boolean packs() {
        return takesRoom && tenure != Tenure.FIXED;
    }

    private int wasted() {
        return packs() ? unusedScarceKinds : 0;
    }

    private boolean keepsEmptyNode() {
        return takesRoom && tenure == Tenure.EMPTY;
    }

    private long packedRoom() {
        return packs() ? Math.round(room * ROOM_STEPS) : 0;
    }
}

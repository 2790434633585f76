package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import java.util.TreeMap;

/** The rule by which replicas fill nodes. {@link Placement} follows it with real replicas, and the node planner with future ones. */
public final class Packing {

    /** Amounts closer than this, relative to what the node has, are equal: ten times 0.1 fits into 1. */
    private static final double TOLERANCE = 1e-9;

    private static final int ROOM_BITS = 40;
    private static final double ROOM_STEPS = 1_024;

    private Packing() {}

    /** How many replicas fit by one resource, with a fraction. At least 1 means that one fits. */
    public static double roomFor(double need, double free, double size) {
        return (free + TOLERANCE * Math.max(1, size)) / need;
    }

    /** Such as {@code cpu 2, gpu 1}. */
    public static String words(ResourceAmounts resources) {
        return Placement.words(new TreeMap<>(resources.amounts()));
    }

    /** Resources other than processors and memory, such as GPUs. */
    public static int scarceKinds(ResourceAmounts resources) {
        int kinds = 0;
        for (String name : resources.amounts().keySet()) {
            kinds += name.equals("cpu") || name.equals("memory") ? 0 : 1;
        }
        return kinds;
    }

    /**
     * Ranks a node that Swell may remove, and that has room for a replica: the lowest rank gets it. First come nodes without scarce
     * resources that the replica would leave unused, then those that have replicas anyway, then those without the deployment's only
     * other replica, then the fullest.
     *
     * @param room how many such replicas would fit
     * @return not negative
     */
    public static long rank(int unusedScarceKinds, boolean isEmpty, boolean hasOnlyOtherReplica, double room) {
        long kind = 4L * unusedScarceKinds + (isEmpty ? 2 : 0) + (hasOnlyOtherReplica ? 1 : 0);
        return (kind << ROOM_BITS) + Math.min((1L << ROOM_BITS) - 1, (long) (Math.max(0, room) * ROOM_STEPS));
    }
}

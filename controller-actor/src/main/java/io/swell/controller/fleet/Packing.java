package io.swell.controller.fleet;

import io.swell.shared.config.ResourceAmounts;
import java.util.TreeMap;

/** Calculates how many replicas fit on a node, for {@link Placement} and for the node planner. */
public final class Packing {

    public static final String MEMORY = "memory";

    /** Amounts closer than this, relative to what the node has, are equal: ten times 0.1 fits into 1. */
    private static final double TOLERANCE = 1e-9;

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
            kinds += name.equals("cpu") || name.equals(MEMORY) ? 0 : 1;
        }
        return kinds;
    }

    static double memory(ResourceAmounts resources) {
        return resources.amounts().getOrDefault(MEMORY, 0.0);
    }
}

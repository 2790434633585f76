package io.swell.controller.fleet.hosts;

import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Calculates how many replicas fit on a node, for the fleet and for the node planner. */
public final class Packing {

    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";

    /** Amounts closer than this, relative to what the node has, are equal: ten times 0.1 fits into 1. */
    private static final double TOLERANCE = 1e-9;

    private Packing() {}

    /** How many replicas fit by one resource, with a fraction. At least 1 means that one fits. */
    public static double roomFor(double need, double free, double size) {
        return (free + TOLERANCE * Math.max(1, size)) / need;
    }

    /** Such as {@code cpu 2, memory 512 MiB}. */
    public static String words(ResourceAmounts resources) {
        return words(resources.amounts());
    }

    public static String words(Map<String, Double> amounts) {
        return new TreeMap<>(amounts)
                .entrySet().stream()
                        .map(amount -> amount.getKey() + " " + amount(amount.getKey(), amount.getValue()))
                        .collect(Collectors.joining(", "));
    }

    /** An amount of the resource with that name, with its unit. */
    public static String amount(String name, double amount) {
        return name.equals(MEMORY) ? number(Math.round(10 * amount / HostHeap.MIB) / 10.0) + " MiB" : number(amount);
    }

    private static String number(double amount) {
        double rounded = Math.round(amount * 1000) / 1000.0;
        return rounded == Math.rint(rounded) ? Long.toString((long) rounded) : Double.toString(rounded);
    }

    /** Resources other than processors and memory, such as GPUs. */
    public static int scarceKinds(ResourceAmounts resources) {
        int kinds = 0;
        for (String name : resources.amounts().keySet()) {
            kinds += name.equals(CPU) || name.equals(MEMORY) || name.equals(ResourceAmounts.SERVER) ? 0 : 1;
        }
        return kinds;
    }

    public static double memory(ResourceAmounts resources) {
        return resources.amounts().getOrDefault(MEMORY, 0.0);
    }

    public static double cpu(ResourceAmounts resources) {
        return resources.amounts().getOrDefault(CPU, 0.0);
    }
}

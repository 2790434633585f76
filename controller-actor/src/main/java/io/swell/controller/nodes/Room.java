package io.swell.controller.nodes;

import io.swell.controller.fleet.FleetSnapshot.HostState;
import io.swell.controller.fleet.Packing;
import io.swell.shared.config.ResourceAmounts;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The free resources of a present or future node during one plan. Amounts are arrays, since a plan compares them a million times. */
final class Room {

    /** Amounts of resources, by their position in {@link Shapes}. */
    static final class Shape {

        private final int[] kinds;
        private final double[] amounts;
        private final int scarceKinds;

        private Shape(int[] kinds, double[] amounts, int scarceKinds) {
            this.kinds = kinds;
            this.amounts = amounts;
            this.scarceKinds = scarceKinds;
        }

        boolean isNothing() {
            return kinds.length == 0;
        }

        int scarceKinds() {
            return scarceKinds;
        }
    }

    /** Numbers the names of resources, and keeps one shape for equal amounts. */
    static final class Shapes {

        private final Map<String, Integer> positions = new HashMap<>();
        private final Map<ResourceAmounts, Shape> known = new HashMap<>();
        /** Saves hashing the amounts again for each replica. */
        private final IdentityHashMap<ResourceAmounts, Shape> seen = new IdentityHashMap<>();

        Shape of(ResourceAmounts resources) {
            Shape shape = seen.get(resources);
            if (shape == null) {
                shape = known.computeIfAbsent(resources, this::create);
                seen.put(resources, shape);
            }
            return shape;
        }

        private Shape create(ResourceAmounts resources) {
            int[] kinds = new int[resources.amounts().size()];
            double[] amounts = new double[kinds.length];
            int next = 0;
            for (Map.Entry<String, Double> amount : resources.amounts().entrySet()) {
                kinds[next] = positions.computeIfAbsent(amount.getKey(), name -> positions.size());
                amounts[next++] = amount.getValue();
            }
            return new Shape(kinds, amounts, Packing.scarceKinds(resources));
        }
    }

    /** Null for a node that has not joined. */
    final @Nullable HostState host;

    /** Null outside pools. */
    final @Nullable Pool pool;

    /** Whether replicas start or run here, or are planned to. */
    boolean serves;

    /** Why this plan needs the room; empty if it does not. */
    String neededFor = "";

    private final Set<String> refusedVersions;
    private final int scarceKinds;
    private final double[] size;
    private final double[] free;

    Room(Shape resources, Set<String> refusedVersions, @Nullable HostState host, @Nullable Pool pool) {
        this.host = host;
        this.pool = pool;
        this.refusedVersions = refusedVersions;
        this.scarceKinds = resources.scarceKinds;
        int length = 0;
        for (int kind : resources.kinds) {
            length = Math.max(length, kind + 1);
        }
        this.size = new double[length];
        for (int i = 0; i < resources.kinds.length; i++) {
            size[resources.kinds[i]] = resources.amounts[i];
        }
        this.free = size.clone();
    }

    /** How many such replicas fit, with a fraction. */
    double roomFor(Shape need) {
        double room = Integer.MAX_VALUE;
        for (int i = 0; i < need.kinds.length; i++) {
            int kind = need.kinds[i];
            double fitting = kind < size.length ? Packing.roomFor(need.amounts[i], free[kind], size[kind]) : 0;
            if (fitting < room) {
                room = fitting;
            }
        }
        return room;
    }

    boolean refuses(String version) {
        return !refusedVersions.isEmpty() && refusedVersions.contains(version);
    }

    int unusedScarceKinds(Shape need) {
        return scarceKinds - need.scarceKinds;
    }

    /** @param count negative to give room back */
    void take(Shape need, int count) {
        for (int i = 0; i < need.kinds.length; i++) {
            if (need.kinds[i] < size.length) {
                free[need.kinds[i]] -= count * need.amounts[i];
            }
        }
    }

    /** The largest share of a resource that one such replica takes here. */
    double shareOf(Shape need) {
        double share = 0;
        for (int i = 0; i < need.kinds.length; i++) {
            int kind = need.kinds[i];
            share = kind < size.length && size[kind] > 0 ? Math.max(share, need.amounts[i] / size[kind]) : share;
        }
        return share;
    }
}

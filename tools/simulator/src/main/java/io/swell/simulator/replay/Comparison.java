package io.swell.simulator.replay;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Past load as it ran, replayed with the present settings, and replayed with others.
 *
 * @param seconds length of the load
 * @param lateAfter seconds; a request that waits longer counts as late
 * @param ranReplicaSeconds real cost; null if the load does not have it
 * @param ranLate real share of late requests; null also without {@code slo.wait}, since it was not measured
 * @param at when each period of {@link Estimate#replicas} begins, in seconds since 1970
 * @param configuration the change as HOCON
 * @param nodes whether the change frees nodes, in a sentence; empty without a node pool, or unless it has fewer replicas
 */
public record Comparison(
        double seconds,
        double lateAfter,
        @Nullable Double ranReplicaSeconds,
        @Nullable Double ranLate,
        Estimate configured,
        Estimate changed,
        List<Long> at,
        String configuration,
        Trust trust,
        String nodes) {}

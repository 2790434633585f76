package io.swell.simulator.replay;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What {@code min-replicas = 0} would do for the deployments that keep one replica although they are idle at times.
 *
 * @param pools those with such deployments, by name
 */
public record IdleAdvice(List<OfPool> pools) {

    public IdleAdvice {
        Objects.requireNonNull(pools); // absent if other software answers at that port
    }

    /**
     * The idle deployments of one pool.
     *
     * @param freesANode whether the pool needs a node fewer while all of them have no replica
     * @param nodeStart seconds, as configured
     * @param deployments the one that frees most first
     * @param configuration the change for all of them, as HOCON
     */
    public record OfPool(
            String name, boolean freesANode, double nodeStart, List<Sleeper> deployments, String configuration) {}

    /**
     * One deployment.
     *
     * @param asleep share of the time that it would have no replica
     * @param freedNodes the share of a node that this frees, on average over the time
     * @param late share of its requests, with the present settings
     * @param lateAtZero the same with {@code min-replicas = 0}
     * @param coldStart seconds that the first call after a pause would wait; null if no start was seen
     * @param keepsPromise whether {@code lateAtZero} is within {@code slo.violations}
     */
    public record Sleeper(
            String deployment,
            long requests,
            double asleep,
            double freedNodes,
            double late,
            double lateAtZero,
            @Nullable Double coldStart,
            boolean keepsPromise) {}
}

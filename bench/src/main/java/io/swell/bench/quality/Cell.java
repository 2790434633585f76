package io.swell.bench.quality;

import java.time.Duration;

/**
 * One simulated case in which contenders are compared.
 *
 * @param workload name of its load; cells with the same load form a family
 * @param coldStartSeconds from the order of a replica until it takes requests
 * @param slots requests a replica works on at a time
 * @param sloSeconds a request that waits longer is late
 * @param seed for everything random in the cell
 */
public record Cell(String workload, int coldStartSeconds, int slots, double sloSeconds, int seed) {

    public Duration slo() {
        return Duration.ofNanos(Math.round(sloSeconds * 1e9));
    }

    /** This cell with seed 0: the same for all cells that differ only in their seed. */
    Cell withoutSeed() {
        return new Cell(workload, coldStartSeconds, slots, sloSeconds, 0);
    }

    /** The {@link #place} and the seed. */
    public String name() {
        return place() + ", seed " + seed;
    }

    /** Everything but the seed, as in {@code bursty, cold start 10 s, 5 slots, slo.wait 0.5 s}. */
    String place() {
        return workload + ", cold start " + coldStartSeconds + " s, " + slots + (slots == 1 ? " slot" : " slots")
                + ", slo.wait " + FigureText.number(sloSeconds) + " s";
    }
}

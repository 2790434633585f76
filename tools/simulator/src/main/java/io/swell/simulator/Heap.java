package io.swell.simulator;

/**
 * What fills the heap of a simulated node, in shares of that heap. It limits measured slots as in a cluster; no request fails for it.
 *
 * @param taken by anything but the requests, such as a cache
 * @param perRequest what a request holds while it has a slot
 */
public record Heap(double taken, double perRequest) {

    public static final Heap UNKNOWN = new Heap(0, 0);

    public Heap {
        if (!(taken >= 0 && taken < 1 && perRequest >= 0 && perRequest < 1)) {
            throw new IllegalArgumentException(
                    "shares of the heap must be from 0 to below 1, were: " + taken + " and " + perRequest);
        }
    }

    /** With so many running requests. */
    public double fill(double requests) {
        return Math.min(1, taken + perRequest * requests);
    }
}

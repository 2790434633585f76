package io.swell.simulator;

import java.util.List;

/**
 * A simulated autoscaler whose target utilization, or other main setting, differs from its default.
 *
 * @param value of the set-point; a target is a share of a replica's slots
 */
public record SetPoint(double value, Contender contender) {

    /** The targets that are tried, as shares of a replica's slots. */
    public static final List<Double> SHARES = List.of(0.15, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9);
}

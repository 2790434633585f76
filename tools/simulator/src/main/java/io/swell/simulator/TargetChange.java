package io.swell.simulator;

/**
 * A change of the target number of replicas during a simulation.
 *
 * @param at when, in seconds
 */
public record TargetChange(double at, int from, int to) {

    boolean isUp() {
        return to > from;
    }
}

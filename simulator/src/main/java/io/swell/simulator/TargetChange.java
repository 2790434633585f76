package io.swell.simulator;

/**
 * A change of the target.
 *
 * @param at when, in seconds
 */
public record TargetChange(double at, int from, int to) {

    boolean isUp() {
        return to > from;
    }
}

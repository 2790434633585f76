package io.swell.simulator;

import java.util.ArrayList;
import java.util.List;

/** Adds up the cost of replicas, and records every change of the target. */
final class ReplicaLedger {

    private final List<TargetChange> events = new ArrayList<>();
    private double replicaSeconds;
    private int provisioned;
    private int peak;
    private double since;

    /** Sets the number of replicas, including starting and draining ones. */
    void provisioned(int replicas, double now) {
        if (replicas != provisioned) {
            replicaSeconds += provisioned * (now - since);
            since = now;
            provisioned = replicas;
            peak = Math.max(peak, replicas);
        }
    }

    void scaled(double now, int from, int to) {
        events.add(new TargetChange(now, from, to));
    }

    /** Ends the run. */
    void close(double now) {
        provisioned(0, now);
    }

    double replicaSeconds() {
        return replicaSeconds;
    }

    int peak() {
        return peak;
    }

    List<TargetChange> events() {
        return List.copyOf(events);
    }
}

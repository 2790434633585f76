package io.swell.controller.load.throughput;

/**
 * Keeps {@link Totals} that are replaced every second, as a copy. A reference to the new record would make the garbage collector scan its
 * long-lived holder each time. For thousands of deployments, such scans cost more than half as much as their decisions.
 */
public final class KeptTotals {

    private boolean isEmpty = true;
    private long atMicros;
    private long arrivals;
    private long answers;
    private long failures;
    private long waitedMicros;
    private long workedMicros;
    private int queued;
    private int working;
    private int replicas;

    public void set(Totals totals) {
        isEmpty = false;
        atMicros = totals.atMicros();
        arrivals = totals.arrivals();
        answers = totals.answers();
        failures = totals.failures();
        waitedMicros = totals.waitedMicros();
        workedMicros = totals.workedMicros();
        queued = totals.queued();
        working = totals.working();
        replicas = totals.replicas();
    }

    public boolean isEmpty() {
        return isEmpty;
    }

    /** All zero while it is empty. */
    public Totals get() {
        return new Totals(atMicros, arrivals, answers, failures, waitedMicros, workedMicros, queued, working, replicas);
    }
}

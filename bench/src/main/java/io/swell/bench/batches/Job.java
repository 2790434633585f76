package io.swell.bench.batches;

/**
 * One message or call. It holds its heap while it first computes and then waits. Times are in seconds.
 *
 * @param at when it is sent
 * @param cpu its CPU time
 * @param isSteady whether it belongs to the load beneath a batch
 */
record Job(double at, double cpu, double waits, int heapMib, boolean isSteady) {

    Job sentAt(double time) {
        return new Job(time, cpu, waits, heapMib, isSteady);
    }

    /** How long it takes on an idle node, on which jobs get so much of a processor. */
    double seconds(double usableCpu) {
        return cpu / usableCpu + waits;
    }
}

package io.swell.simulator;

/**
 * The replicas of one deployment and the requests they work on. A replica starts for some time after it was requested, then
 * runs; a removed one drains until its last request has ended. A request uses one slot of the running replica with the
 * fewest busy ones, or the oldest of them, for its whole service time, and while it waits for a {@link Backend}. Requests without a free slot wait in one queue.
 *
 * <p>A {@link Scaler} may read all of it. Means are differences of the integrals, divided by time.
 */
public final class SimulatedPool {

    private final Trace trace;
    private final int slots;
    private final double coldStart;
    private final MeasuredStarts measuredStarts;
    private final ReplicaSlots running = new ReplicaSlots();
    private final StartingReplicas starting = new StartingReplicas();
    private final DepartureHeap departures = new DepartureHeap();
    private final ReplicaLedger ledger = new ReplicaLedger();
    private final Backend.Places backend;
    private final Witness witness;
    /** Of a request that has not started, when it arrived. */
    private final double[] waits;

    private Scaler scaler = new FixedSize();
    private int nextReplica;
    private int target;
    private int draining;
    private int arrived;
    private int started;
    private int busy;
    private int changes;
    private double now;
    private double ongoing;
    private double busyTime;

    SimulatedPool(Trace trace, Conditions conditions, Witness witness) {
        this.trace = trace;
        this.slots = conditions.slots();
        this.coldStart = conditions.coldStartSeconds();
        this.measuredStarts = conditions.measuredStarts();
        this.backend = conditions.backend().places();
        this.witness = witness;
        this.waits = new double[trace.size()];
        this.target = conditions.warmReplicas();
        for (int i = 0; i < target; i++) {
            running.add(nextReplica++);
        }
        noteProvisioned();
    }

    /** The target: starting and running replicas. */
    public int target() {
        return target;
    }

    /** Replicas that take requests. */
    public int running() {
        return running.size();
    }

    /**
     * The number of a running replica, in any order; {@code index} below {@link #running}. Numbers are never used
     * again.
     */
    public int runningReplica(int index) {
        return running.replica(index);
    }

    /** Running requests of the replica. */
    public int busy(int replica) {
        return running.busy(replica);
    }

    /** Slots of each replica. */
    public int slots() {
        return slots;
    }

    /** Requests that wait. */
    public int queued() {
        return arrived - started;
    }

    /** Busy slots, including those of draining replicas. */
    public int busySlots() {
        return busy;
    }

    /** Integral of waiting and running requests over time, in request-seconds. */
    public double ongoingSeconds() {
        return ongoing;
    }

    /** Integral of busy slots over time, in slot-seconds. */
    public double busySeconds() {
        return busyTime;
    }

    /** Grows with every change of a replica. */
    public int changes() {
        return changes;
    }

    /** Sets the scaler that is told of every event. */
    void tell(Scaler decider) {
        scaler = decider;
    }

    boolean isDone() {
        return started == waits.length && departures.isEmpty() && now >= trace.horizon();
    }

    double nextHorizon() {
        return now < trace.horizon() ? trace.horizon() : Double.POSITIVE_INFINITY;
    }

    double nextDeparture() {
        return departures.nextAt();
    }

    double nextReady() {
        return starting.nextAt();
    }

    double nextArrival() {
        boolean comes = arrived < waits.length && queued() + busy < trace.callers();
        return comes ? Math.max(now, trace.arrival(arrived)) : Double.POSITIVE_INFINITY;
    }

    void advance(double to) {
        double elapsed = to - now;
        ongoing += elapsed * (queued() + busy);
        busyTime += elapsed * busy;
        now = to;
    }

    void depart() {
        int replica = departures.poll();
        running.release(replica);
        busy--;
        scaler.ended(now);
        if (running.isRunning(replica)) {
            assign();
        } else if (running.busy(replica) == 0) {
            draining--;
            noteProvisioned();
        }
    }

    void ready() {
        run(starting.pollOldest());
    }

    private void run(int replica) {
        running.add(replica);
        changes++;
        scaler.runningChanged(now);
        assign();
    }

    /** Adds a replica that was started elsewhere, and returns its number. */
    int addRunning() {
        int replica = nextReplica++;
        run(replica);
        noteProvisioned();
        return replica;
    }

    /** Lets a replica drain that was chosen elsewhere. */
    void drain(int replica) {
        stopAssigning(replica);
        noteProvisioned();
    }

    private void stopAssigning(int replica) {
        running.remove(replica);
        if (running.busy(replica) > 0) {
            draining++;
        }
    }

    void arrive() {
        waits[arrived++] = now;
        scaler.arrived(now);
        assign();
        if (queued() > 0) {
            scaler.mustWait(now);
        }
    }

    /** Orders, cancels or drains replicas until the number of starting and running ones is the target. */
    void scale(int wanted) {
        if (wanted == target) {
            return;
        }
        ledger.scaled(now, target, wanted);
        if (wanted > target) {
            order(wanted - target);
        }
        int surplus = target - wanted;
        for (; surplus > 0 && starting.size() > 0; surplus--) {
            starting.dropNewest();
        }
        target = wanted;
        if (surplus > 0) {
            takeAway(surplus);
        }
        noteProvisioned();
    }

    private void order(int count) {
        double[] seconds = measuredStarts.around(now, coldStart);
        for (int i = 0; i < count; i++) {
            starting.add(nextReplica++, now + seconds[(int) ((i + 0.5) / count * seconds.length)]);
        }
    }

    private void takeAway(int count) {
        for (int replica : running.leastBusyNewestFirst(count)) {
            stopAssigning(replica);
        }
        scaler.runningChanged(now);
    }

    /** Assigns waiting requests to free slots. */
    private void assign() {
        while (started < arrived && running.size() > 0) {
            int replica = running.leastBusy();
            if (running.busy(replica) >= slots) {
                return;
            }
            int request = started++;
            busy++;
            running.occupy(replica);
            waits[request] = now - waits[request];
            departures.add(backend.serve(now, trace.service(request)), replica);
            scaler.started(now, waits[request]);
        }
    }

    private void noteProvisioned() {
        changes++;
        int provisioned = running.size() + starting.size() + draining;
        ledger.provisioned(provisioned, now);
        witness.provisioned(now, provisioned);
    }

    /** Ends the run and returns its result. */
    Outcome outcome(String policy, double slo) {
        ledger.close(now);
        witness.ended(now, waits);
        return Outcome.of(policy, slo, new WaitQuantiles(waits), waits.length, ledger);
    }
}

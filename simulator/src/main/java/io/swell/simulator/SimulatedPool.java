package io.swell.simulator;

/**
 * The replicas of one deployment and the requests they work on. A replica starts for some time after it was requested, then
 * runs; a removed one drains until its last request has ended. A request uses one slot of the replica that its
 * {@link Routing} chooses, for its whole service time, and while it waits for a CPU or a {@link Backend}.
 * Requests without a free slot wait in one queue.
 *
 * <p>A {@link Scaler} may read all of it. Means are differences of the integrals, divided by time.
 */
public final class SimulatedPool {

    private final Trace trace;
    private final double cpuPerReplica;
    private final double coldStart;
    private final MeasuredStarts measuredStarts;
    private final ReplicaSlots running = new ReplicaSlots();
    private final StartingReplicas starting = new StartingReplicas();

    private final ReplicaLedger ledger = new ReplicaLedger();
    private final Agenda agenda;
    private final Execution execution;
    private final Router router;
    private final double sloSeconds;

    /** Replicas without a node share the processors that they reserve together. */
    private final Cores.Tenant reserved;

    private final Witness witness;
    /** Of a request that has not started, when it arrived. */
    private final double[] waits;

    private Scaler scaler = new FixedSize();
    private Runnable afterEnd = () -> {};
    private int slots;
    private int nextReplica;
    private int target;
    private int draining;
    private int arrived;
    private int started;
    private int busy;
    private int changes;
    private int late;
    private double now;
    private double ongoing;
    private double busyTime;

    SimulatedPool(Trace trace, Conditions conditions, Routing routing, Agenda agenda, Witness witness) {
        this.agenda = agenda;
        this.reserved = new Cores(1, agenda).newTenant();
        this.sloSeconds = conditions.sloSeconds();
        this.trace = trace;
        this.slots = conditions.slots();
        this.coldStart = conditions.coldStartSeconds();
        this.measuredStarts = conditions.measuredStarts();
        this.cpuPerReplica = conditions.cpu();
        this.witness = witness;
        this.waits = new double[trace.size()];
        this.execution = new Execution(trace, conditions, agenda, this::ended);
        this.router = new Router(routing, conditions.handles(), running, execution);
        this.target = conditions.warmReplicas();
        for (int i = 0; i < target; i++) {
            execution.place(nextReplica, reserved, 0);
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

    /** Gives each replica so many slots from now on. */
    public void setSlots(int each) {
        slots = each;
        assign();
    }

    /** Whether its requests have CPU times. */
    public boolean hasCpu() {
        return trace.hasCpu();
    }

    /** Integral of the CPU use over time, in seconds of one replica's processors. */
    public double cpuSeconds() {
        return execution.cpuSeconds() / cpuPerReplica;
    }

    /** What replicas without a node have used since the last call. */
    public Cores.Use takeUse() {
        return reserved.take(now);
    }

    /** The processors of those replicas. */
    public double processors() {
        return Math.max(1, Math.ceil(Math.max(trace.seenProcessors(), cpuPerReplica * (running.size() + draining))));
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

    /** Sets what is run whenever a request has ended. */
    void afterEnd(Runnable action) {
        afterEnd = action;
    }

    boolean isDone() {
        return started == waits.length && busy == 0 && now >= trace.horizon();
    }

    double nextHorizon() {
        return now < trace.horizon() ? trace.horizon() : Double.POSITIVE_INFINITY;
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

    private void ended(Execution.Call call) {
        advance(agenda.now());
        int replica = call.replica;
        router.ended(call);
        busy--;
        if (call.waitedForCpu > 0) {
            scaler.waitedForCpu(now, waits[call.request], call.waitedForCpu);
        }
        waits[call.request] += call.lost;
        late += waits[call.request] > sloSeconds ? 1 : 0;
        scaler.ended(now);
        if (running.isRunning(replica)) {
            assign();
        } else if (running.busy(replica) == 0) {
            draining--;
            noteProvisioned();
        }
        afterEnd.run();
    }

    void ready() {
        run(starting.pollOldest(), reserved, 0);
    }

    private void run(int replica, Cores.Tenant node, double warmAt) {
        execution.place(replica, node, warmAt);
        running.add(replica);
        reserved.node().resize(processors(), now);
        changes++;
        scaler.runningChanged(now);
        assign();
    }

    /** Adds a replica that was started elsewhere, and returns its number. */
    int addRunning(Cores.Tenant node, double warmAt) {
        int replica = nextReplica++;
        run(replica, node, warmAt);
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
        while (started < arrived && running.size() > 0 && running.busy(running.leastBusy()) < slots) {
            int request = started++;
            busy++;
            waits[request] = now - waits[request];
            scaler.started(now, waits[request]);
            router.send(request, slots, now);
        }
    }

    private void noteProvisioned() {
        changes++;
        reserved.node().resize(processors(), now);
        int provisioned = running.size() + starting.size() + draining;
        ledger.provisioned(provisioned, now);
        witness.provisioned(now, provisioned);
    }

    /** Requests that have ended, and were late. */
    public int late() {
        return late;
    }

    /** Requests that have not got a slot, including those that have not arrived. */
    public int unstarted() {
        return waits.length - started;
    }

    /** Ends the run and returns its result. */
    Outcome outcome(String policy) {
        ledger.close(now);
        witness.ended(now, waits);
        return Outcome.of(policy, sloSeconds, new WaitQuantiles(waits), waits.length, ledger);
    }
}

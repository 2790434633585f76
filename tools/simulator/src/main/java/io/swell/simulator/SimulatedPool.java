package io.swell.simulator;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of one deployment and the requests they work on. A replica starts for some time after it was requested, then
 * runs; a removed one drains until its last request has ended. A request uses one slot of the replica that its
 * {@link Routing} chooses, for its whole service time, and while it waits for a CPU or a {@link Backend}.
 * Requests without a free slot wait in one queue, or those of a server at their {@link ServingNode}, until their timeout.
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

    private final boolean isServer;

    /** By the number of the replica, until it has drained. */
    private final Map<Integer, ServingNode> nodes = new LinkedHashMap<>();

    private final double timeout;

    /** Due no later than the next timeout. It is not moved when requests get their slots, which most do. */
    private final Agenda.Event expiry = new Agenda.Event(Integer.MAX_VALUE - 2) {
        @Override
        void happen(double at) {
            advance(at);
            expire();
        }
    };

    /** Null unless the nodes decide which requests begin. */
    private @Nullable GatedReplicas gates;

    private boolean awaitsExpiry;
    private Function<ServingNode, ServingNode.Filter> filters = node -> node.filter;
    private Scaler scaler = new FixedSize();
    private Runnable afterEnd = () -> {};
    private int slots;
    private int nextReplica;
    private int target;
    private int draining;
    private int arrived;

    /** The first request that is still in the common queue. */
    private int head;

    private int started;
    private int timedOut;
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
        this.isServer = conditions.isServer();
        this.timeout = conditions.callers().timeoutSeconds();
        this.waits = new double[trace.size()];
        this.execution = new Execution(trace, conditions, agenda, this::ended);
        this.router =
                new Router(conditions.callers().balancer().orElse(routing), conditions.handles(), running, execution);
        this.target = conditions.warmReplicas();
        for (int i = 0; i < target; i++) {
            place(nextReplica++, coresOfNewReplica(), 0);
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

    /** Running requests of the replica, and those that wait at a server's node. */
    public int busy(int replica) {
        return running.busy(replica);
    }

    /** Slots of each replica. */
    public int slots() {
        return slots;
    }

    /** Gives each replica so many slots from now on. A server keeps its threads, whatever scales it. */
    public void setSlots(int each) {
        if (!isServer) {
            slots = each;
            assign();
        }
    }

    /** Gives each node of a server a filter, now and when it is added. */
    public void filterWith(Function<ServingNode, ServingNode.Filter> factory) {
        filters = factory;
        nodes.values().forEach(node -> node.filter = factory.apply(node));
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
        return arrived - started - timedOut;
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
        return unstarted() == 0 && busy == 0 && now >= trace.horizon();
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
        ServingNode node = isServer ? nodes.get(replica) : null;
        if (node == null) {
            router.ended(call, now);
            if (gates != null) {
                gates.of(replica).end(call.request);
            }
        } else {
            running.release(replica);
            node.running--;
            node.filter.end(
                    call.request, waits[call.request] + call.waitedForCpu + call.waitedForConnection, false, now);
        }
        busy--;
        if (call.waitedForCpu > 0) {
            scaler.waitedForCpu(now, waits[call.request], call.waitedForCpu);
        }
        waits[call.request] += call.lost;
        late += waits[call.request] > sloSeconds ? 1 : 0;
        scaler.served(replica, now - call.begunAt - (isServer ? call.waitedForCpu + call.waitedForConnection : 0));
        scaler.ended(now);
        if (node != null) {
            admit(node);
        }
        if (running.isRunning(replica)) {
            assign();
        } else if (running.busy(replica) == 0) {
            draining--;
            nodes.remove(replica);
            noteProvisioned();
        }
        afterEnd.run();
    }

    /** Fails the requests that have waited for their whole timeout. A node with a queue has running requests, so none drains by this. */
    private void expire() {
        while (head < arrived && waits[head] + timeout <= now) {
            timeOut(head++);
        }
        double oldest = head < arrived ? waits[head] : Agenda.NEVER;
        for (ServingNode node : nodes.values()) {
            while (!node.queue.isEmpty() && waits[node.queue.element()] + timeout <= now) {
                int request = node.queue.remove();
                running.release(node.replica());
                node.filter.begin(request, now);
                node.filter.end(request, timeout, true, now);
                timeOut(request);
            }
            oldest = node.queue.isEmpty() ? oldest : Math.min(oldest, waits[node.queue.element()]);
        }
        awaitsExpiry = queued() > 0;
        agenda.set(expiry, oldest + timeout);
        afterEnd.run();
    }

    private void timeOut(int request) {
        waits[request] = timeout;
        timedOut++;
        late++;
        scaler.timedOut(now);
    }

    void ready() {
        StartingReplicas.Start start = starting.pollOldest();
        scaler.replicaStarted(start.readyAt() - start.orderedAt());
        run(start.replica(), coresOfNewReplica(), 0);
    }

    private Cores.Tenant coresOfNewReplica() {
        return isServer ? new Cores(cpuPerReplica, agenda).newTenant() : reserved;
    }

    private void place(int replica, Cores.Tenant cores, double warmAt) {
        execution.place(replica, cores, warmAt);
        running.add(replica);
        if (isServer) {
            ServingNode node = new ServingNode(replica, slots, cores, execution.localBackend(replica));
            node.filter = filters.apply(node);
            nodes.put(replica, node);
        }
    }

    private void run(int replica, Cores.Tenant node, double warmAt) {
        place(replica, node, warmAt);
        reserved.node().resize(processors(), now);
        changes++;
        scaler.runningChanged(now);
        assign();
    }

    /** Adds a replica that was started elsewhere, and returns its number. */
    int addRunning(Cores.Tenant node, @Nullable Gate gate, double warmAt) {
        int replica = nextReplica++;
        if (gate != null) {
            gates = gates == null ? new GatedReplicas(running) : gates;
            gates.add(replica, gate);
        }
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
        if (isServer) {
            requireNonNull(nodes.get(replica)).isDraining = true;
        }
        if (running.busy(replica) > 0) {
            draining++;
        } else {
            nodes.remove(replica);
        }
    }

    void arrive() {
        waits[arrived++] = now;
        scaler.arrived(now);
        assign();
        if (queued() > 0) {
            scaler.mustWait(now);
            if (!awaitsExpiry) {
                awaitsExpiry = true;
                agenda.set(expiry, now + timeout);
            }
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
            starting.add(nextReplica++, now, seconds[(int) ((i + 0.5) / count * seconds.length)]);
        }
    }

    private void takeAway(int count) {
        for (int replica : running.leastBusyNewestFirst(count)) {
            stopAssigning(replica);
        }
        scaler.runningChanged(now);
    }

    /** Assigns the requests of the common queue to free slots, or to a server's nodes. */
    private void assign() {
        if (gates != null) {
            assignThrough(gates);
            return;
        }
        while (head < arrived && running.size() > 0 && (isServer || running.busy(running.leastBusy()) < slots)) {
            int request = head++;
            if (isServer) {
                ServingNode node = requireNonNull(nodes.get(router.balance(request, now)));
                node.queue.add(request);
                admit(node);
            } else {
                start(request);
                router.send(request, slots, now);
            }
        }
    }

    private void assignThrough(GatedReplicas gated) {
        while (head < arrived) {
            int replica = gated.choose(trace.cpu(head), slots);
            if (replica == GatedReplicas.NONE) {
                return;
            }
            int request = head++;
            gated.of(replica).begin(request, trace.cpu(request), now);
            start(request);
            router.send(request, replica, 0, now);
        }
    }

    /** Behind gates, only so many replicas may have requests from now on; 0 for all. Begins what that and the gates now allow. */
    public void setMostBusy(int replicas) {
        if (gates != null) {
            gates.setMostBusy(replicas);
            assign();
        }
    }

    private void admit(ServingNode node) {
        if (node.running < slots && !node.queue.isEmpty()) {
            int request = node.queue.remove();
            start(request);
            node.running++;
            node.filter.begin(request, now);
            execution.begin(request, node.replica(), 0, now);
        }
    }

    private void start(int request) {
        started++;
        busy++;
        waits[request] = now - waits[request];
        scaler.started(now, waits[request]);
    }

    private void noteProvisioned() {
        changes++;
        reserved.node().resize(processors(), now);
        int provisioned = running.size() + starting.size() + draining;
        ledger.provisioned(provisioned, now);
        witness.provisioned(now, provisioned);
    }

    /** Whether it has requests, and none of them has got a slot. */
    public boolean isUnserved() {
        return arrived > 0 && started == 0;
    }

    /** When a request has ended, which it must have. Only until the outcome is taken. */
    public double end(int request) {
        return trace.arrival(request) + waits[request] + trace.service(request);
    }

    /** Requests that have ended, and were late. */
    public int late() {
        return late;
    }

    /** Requests that wait for a slot, and those that have not arrived. */
    public int unstarted() {
        return waits.length - started - timedOut;
    }

    /** Ends the run and returns its result. */
    Outcome outcome(String policy) {
        ledger.close(now);
        witness.ended(now, waits);
        return Outcome.of(policy, sloSeconds, new WaitQuantiles(waits), waits.length, timedOut, ledger);
    }
}

package io.swell.simulator;

/** Simulates the requests of one deployment whose replicas the caller starts and drains one by one. It begins without replicas. */
public final class SteeredPool {

    private final Agenda agenda;
    private final SimulatedPool pool;

    /** At one instant, requests end before others arrive. */
    private final Agenda.Event arrival = new Agenda.Event(Integer.MAX_VALUE) {
        @Override
        void happen(double now) {
            state().arrive();
            awaitArrival();
        }
    };

    /**
     * @param agenda plays the requests
     * @param listener is told of each request, and never asked to decide
     */
    public SteeredPool(Trace trace, Conditions conditions, Routing routing, Agenda agenda, Scaler listener) {
        this.agenda = agenda;
        this.pool = new SimulatedPool(trace, conditions.withWarmReplicas(0), routing, agenda, Witness.NOBODY);
        pool.tell(listener);
        if (trace.callers() < trace.size()) {
            pool.afterEnd(this::awaitArrival);
        }
        awaitArrival();
    }

    private void awaitArrival() {
        agenda.set(arrival, pool.nextArrival());
    }

    /** A replica begins to take requests, at full speed from {@code warmAt} on. Returns its number. */
    public int add(Cores.Tenant node, double warmAt) {
        return state().addRunning(node, null, warmAt);
    }

    /** The same behind the gate of its node. Either all replicas have one, or none. */
    public int add(Cores.Tenant node, Gate gate, double warmAt) {
        return state().addRunning(node, gate, warmAt);
    }

    /** A replica takes no more requests, and finishes those that it has. */
    public void drain(int replica) {
        state().drain(replica);
    }

    /** Gives each replica so many slots from now on. */
    public void setSlots(int each) {
        state().setSlots(each);
    }

    /** The time that was played, in seconds. */
    public double now() {
        return agenda.now();
    }

    /** Its state at that time, for reading. */
    public SimulatedPool state() {
        pool.advance(agenda.now());
        return pool;
    }

    /** Running requests of a replica. */
    public int busy(int replica) {
        return pool.busy(replica);
    }

    /** Replicas that take requests. */
    public int running() {
        return pool.running();
    }

    /** Requests that wait. */
    public int queued() {
        return pool.queued();
    }

    /** Whether all requests have ended. */
    public boolean isDone() {
        return state().isDone();
    }

    /** Ends the run, which must have had a request. Its replica-seconds leave out starts, and it has no scale events. */
    public Outcome outcome(String name) {
        return state().outcome(name);
    }
}

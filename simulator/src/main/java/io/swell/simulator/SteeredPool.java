package io.swell.simulator;

/** Simulates the requests of one deployment whose replicas the caller starts and drains one by one. It begins without replicas. */
public final class SteeredPool {

    private final SimulatedPool pool;
    private final double sloSeconds;
    /** The pool's own clock stands at its latest event: most calls find nothing to play. */
    private double now;

    private double nextEvent;

    /** @param listener is told of each request, and never asked to decide */
    public SteeredPool(Trace trace, Conditions conditions, Scaler listener) {
        this.pool = new SimulatedPool(trace, conditions.withWarmReplicas(0), Witness.NOBODY);
        this.sloSeconds = conditions.sloSeconds();
        pool.tell(listener);
        findNextEvent();
    }

    /** Plays all arrivals and departures up to that time. */
    public void playUntil(double seconds) {
        now = seconds;
        while (nextEvent <= seconds) {
            pool.advance(nextEvent);
            if (nextEvent == pool.nextDeparture()) {
                pool.depart();
            } else {
                pool.arrive();
            }
            findNextEvent();
        }
    }

    private void findNextEvent() {
        nextEvent = Math.min(pool.nextDeparture(), pool.nextArrival());
    }

    /** A replica begins to take requests, at full speed from {@code warmAt} on. Returns its number. */
    public int add(Cores node, double warmAt) {
        pool.advance(now);
        int replica = pool.addRunning(node, warmAt);
        findNextEvent();
        return replica;
    }

    /** A replica takes no more requests, and finishes those that it has. */
    public void drain(int replica) {
        pool.advance(now);
        pool.drain(replica);
    }

    /** Gives each replica so many slots from now on. */
    public void setSlots(int each) {
        pool.advance(now);
        pool.setSlots(each);
        findNextEvent();
    }

    /** Sets the processors that its requests get on a node. */
    public void resize(Cores node, double processors) {
        pool.advance(now);
        pool.resize(node, processors);
        findNextEvent();
    }

    /** The time that was played, in seconds. */
    public double now() {
        return now;
    }

    /** Its state at that time, for reading. */
    public SimulatedPool state() {
        pool.advance(now);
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
        pool.advance(now);
        return pool.isDone();
    }

    /** Ends the run, which must have had a request. Its replica-seconds leave out starts, and it has no scale events. */
    public Outcome outcome(String name) {
        pool.advance(now);
        return pool.outcome(name, sloSeconds);
    }
}

package io.swell.simulator;

/** The requests of one deployment whose replicas are started and drained one by one from outside. It begins without replicas. */
public final class SteeredPool {

    private final SimulatedPool pool;
    private final double sloSeconds;

    /** @param listener is told of each request, and never asked to decide */
    public SteeredPool(Trace trace, Conditions conditions, Scaler listener) {
        this.pool = new SimulatedPool(trace, conditions.withWarmReplicas(0), Witness.NOBODY);
        this.sloSeconds = conditions.sloSeconds();
        pool.tell(listener);
    }

    /** Plays all arrivals and departures up to that time. */
    public void playUntil(double seconds) {
        while (Math.min(pool.nextDeparture(), pool.nextArrival()) <= seconds) {
            if (pool.nextDeparture() <= pool.nextArrival()) {
                pool.advance(pool.nextDeparture());
                pool.depart();
            } else {
                pool.advance(pool.nextArrival());
                pool.arrive();
            }
        }
        pool.advance(seconds);
    }

    /** A replica begins to take requests. Returns its number. */
    public int add() {
        return pool.addRunning();
    }

    /** A replica takes no more requests, and finishes those that it has. */
    public void drain(int replica) {
        pool.drain(replica);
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
        return pool.isDone();
    }

    /** Ends the run, which must have had a request. Its replica-seconds leave out starts, and it has no scale events. */
    public Outcome outcome(String name) {
        return pool.outcome(name, sloSeconds);
    }
}

package io.swell.simulator;

import java.util.function.Function;

/**
 * Simulates one load with one autoscaler, event by event, until the last request has ended and the horizon is reached. The same trace,
 * conditions and scaler always give the same result; see {@link Scaler} for the order of simultaneous events.
 */
public final class Simulation {

    private final Conditions conditions;
    private final Scaler scaler;
    private final Agenda agenda = new Agenda();
    private final SimulatedPool pool;

    private Simulation(Trace trace, Conditions conditions, Function<SimulatedPool, Scaler> decider, Witness witness) {
        this.conditions = conditions;
        this.pool = new SimulatedPool(trace, conditions, Routing.LEAST_BUSY, agenda, witness);
        this.scaler = decider.apply(pool);
        pool.tell(scaler);
    }

    /**
     * Runs it.
     *
     * @param policy name for the outcome
     * @param decider creates a scaler for the pool
     * @param witness observes the run
     * @throws IllegalStateException if requests wait and no replica will ever run
     */
    public static Outcome run(
            String policy,
            Trace trace,
            Conditions conditions,
            Function<SimulatedPool, Scaler> decider,
            Witness witness) {
        Simulation simulation = new Simulation(trace, conditions, decider, witness);
        while (!simulation.pool.isDone()) {
            simulation.step();
        }
        return simulation.pool.outcome(policy);
    }

    private void step() {
        double departure = agenda.nextAt();
        double ready = pool.nextReady();
        double arrival = pool.nextArrival();
        double decision = scaler.dueAt();
        double now = Math.min(Math.min(departure, ready), Math.min(Math.min(arrival, decision), pool.nextHorizon()));
        if (now == Double.POSITIVE_INFINITY) {
            throw new IllegalStateException("requests wait and no replica will ever run");
        }
        pool.advance(now);
        if (now == departure) {
            agenda.step();
        } else if (now == ready) {
            pool.ready();
        } else if (now == arrival) {
            pool.arrive();
        } else if (now == decision) {
            pool.scale(conditions.bounded(scaler.decide(now)));
        }
    }
}

package io.swell.simulator.peers;

import io.swell.simulator.Cadence;
import io.swell.simulator.Conditions;
import io.swell.simulator.Scaler;
import io.swell.simulator.SimulatedPool;
import java.time.Duration;

/** Lets an {@link Hpa} size a simulated pool, by a metric's mean between two syncs. */
final class HpaScaler implements Scaler {

    enum Metric {
        /** Waiting and running requests per replica. */
        EXTERNAL,
        /** CPU utilization of ready replicas; without CPU times, their share of busy slots. Neither includes waiting requests. */
        UTILIZATION
    }

    private final Cadence syncing = new Cadence(Duration.ofSeconds(Hpa.SYNC_SECONDS));
    private final Metric metric;
    private final double target;
    private final SimulatedPool pool;
    private final Hpa hpa;
    private double measured;

    HpaScaler(Metric metric, double target, Hpa.Behavior behavior, Conditions bounds, SimulatedPool pool) {
        this.metric = metric;
        this.target = target;
        this.pool = pool;
        this.hpa = new Hpa(behavior, bounds, pool.target());
        if (metric == Metric.UTILIZATION && pool.hasCpu()) {
            pool.setSlots(Conditions.POD_THREADS);
        }
    }

    @Override
    public double dueAt() {
        return syncing.dueAt();
    }

    @Override
    public int decide(double now) {
        if (!syncing.strikes(now)) {
            return pool.target();
        }
        double before = measured;
        measured = integral();
        return hpa.see(new Hpa.Sample((measured - before) / Hpa.SYNC_SECONDS, pool.running()))
                .map(seen -> metric == Metric.EXTERNAL
                        ? hpa.byAverageValue(now, seen, target, pool.target())
                        : hpa.byUtilization(now, seen, target, pool.target(), pool.running()))
                .orElse(pool.target());
    }

    private double integral() {
        if (metric == Metric.EXTERNAL) {
            return pool.ongoingSeconds();
        }
        return pool.hasCpu() ? pool.cpuSeconds() : pool.busySeconds() / pool.slots();
    }
}

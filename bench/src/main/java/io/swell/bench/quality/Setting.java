package io.swell.bench.quality;

import io.swell.bench.quality.workload.Workload;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import java.time.Duration;
import java.util.List;

/**
 * Cells that differ only in their SLO. Peers ignore the SLO, so one run of a peer counts for all these cells.
 *
 * @param slos in seconds, in ascending order
 */
public record Setting(Workload workload, int seed, int coldStartSeconds, int slots, List<Double> slos) {

    /** Most replicas that any contender may have. */
    static final int MOST_REPLICAS = 300;

    public Setting {
        slos = List.copyOf(slos);
        for (int i = 1; i < slos.size(); i++) {
            if (slos.get(i) <= slos.get(i - 1)) {
                throw new IllegalArgumentException("slos must be in ascending order, was: " + slos);
            }
        }
    }

    Cell cell(double slo) {
        return new Cell(workload.name(), coldStartSeconds, slots, slo, seed);
    }

    /** @param slo in seconds */
    Conditions conditions(Trace trace, double slo) {
        return new Conditions(
                slots,
                Duration.ofSeconds(coldStartSeconds),
                cell(slo).slo(),
                1,
                MOST_REPLICAS,
                Math.min(MOST_REPLICAS, Conditions.warmReplicas(trace, slots)));
    }
}

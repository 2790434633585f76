package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * For deployments without replicas: when the controller decided to start one, and when the first report for the
 * deployment had arrived.
 */
final class WakeTimes {

    private final Rig rig;
    private final int first;
    private final int count;

    /**
     * @param first number of the first deployment
     * @param count number of deployments
     */
    WakeTimes(Rig rig, int first, int count) {
        this.rig = rig;
        this.first = first;
        this.count = count;
    }

    /** Discards the decisions made so far. */
    static void forget(Rig rig) {
        rig.controller.ask("scalings");
    }

    /**
     * Monotonic time of the decision for each deployment; fails if one is missing. Call it once, since reading clears
     * the times, and before {@link #arrivedNanos}.
     */
    List<Long> decidedNanos() {
        Rig.sleep(Duration.ofSeconds(1));
        return nanos(rig.controller.ask("scalings"), "no decision followed the report for ");
    }

    /**
     * Monotonic time at which each deployment's first report arrived. Call it once, since reading clears the times. The
     * controller must be configured with {@link io.swell.shared.protocol.TimedReports}.
     */
    List<Long> arrivedNanos() {
        return nanos(rig.controller.ask("arrivals"), "no report arrived for ");
    }

    private List<Long> nanos(JsonNode answer, String complaint) {
        JsonNode byDeployment = answer.get("nanosByDeployment");
        List<Long> nanos = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = BenchNode.deployment(first + i).name();
            BenchFailure.unless(byDeployment.has(name), complaint + name);
            nanos.add(byDeployment.get(name).asLong());
        }
        return nanos;
    }

    /** Durations between the times at the same index. */
    static List<Long> between(List<Long> from, List<Long> to) {
        List<Long> between = new ArrayList<>();
        for (int i = 0; i < from.size(); i++) {
            BenchFailure.unless(from.get(i) <= to.get(i), "the clocks of the JVMs disagree");
            between.add(to.get(i) - from.get(i));
        }
        return between;
    }
}

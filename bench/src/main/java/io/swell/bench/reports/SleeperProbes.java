package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the time from an urgent report to the decision. The reports are sent one after another, each with the first
 * request for a deployment without replicas.
 */
final class SleeperProbes {

    private static final Duration BETWEEN = Duration.ofMillis(37);

    private final Rig rig;
    private final int process;
    private final int first;
    private final int count;
    private final List<Long> sentNanos = new ArrayList<>();

    /**
     * Has an emulated process join that sends the reports.
     *
     * @param first number of the first deployment without replicas
     * @param count number of reports, each for another deployment
     */
    SleeperProbes(Rig rig, int process, int first, int count) {
        this.rig = rig;
        this.process = process;
        this.first = first;
        this.count = count;
        rig.site.admit(process, 1);
    }

    int count() {
        return count;
    }

    /** Sends all reports. */
    void send() {
        rig.controller.ask("scalings"); // discards earlier ones
        for (int i = 0; i < count; i++) {
            sentNanos.add(rig.sender
                    .ask("probe", Map.of("process", process, "first", first, "number", i))
                    .get("sentNanos")
                    .asLong());
            Rig.sleep(BETWEEN);
        }
    }

    /** Times from the sending of each report to its decision, in nanoseconds. Fails if a decision is missing. */
    List<Long> nanosToDecision() {
        Rig.sleep(Duration.ofSeconds(1));
        JsonNode decided = rig.controller.ask("scalings").get("nanosByDeployment");
        List<Long> nanos = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = BenchNode.deployment(first + i).name();
            BenchFailure.unless(decided.has(name), "no decision followed the report for " + name);
            long took = decided.get(name).asLong() - sentNanos.get(i);
            BenchFailure.unless(took >= 0, "the clocks of the JVMs disagree");
            nanos.add(took);
        }
        return nanos;
    }

    /** Removes the process from the controller. */
    void end() {
        rig.controller.ask("gone", Map.of("first", process, "count", 1));
    }
}

package io.swell.bench.reports;

import io.swell.bench.Rig;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures the time from a regular report to the decision. Each report has the first request for a deployment without
 * replicas. Before the controller decides, it waits for the other reports of the same round.
 */
final class RoundProbes {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Rig rig;
    private int next;

    /** @param first number of the first deployment without replicas; uses this and the following ones */
    RoundProbes(Rig rig, int first) {
        this.rig = rig;
        this.next = first;
    }

    /**
     * Makes one first request in each process and interval. Returns the times from the arrival of each report to its
     * decision, in nanoseconds.
     *
     * @param processes how many processes take part, from the first that was created
     */
    List<Long> nanosToDecision(int processes, int intervals) {
        int first = next;
        WakeTimes.forget(rig);
        for (int interval = 0; interval < intervals; interval++) {
            for (int process = 0; process < processes; process++) {
                rig.sender.ask("request", Map.of("index", process, "deployment", next++));
            }
            Rig.sleep(INTERVAL);
        }
        Rig.sleep(INTERVAL);
        WakeTimes times = new WakeTimes(rig, first, next - first);
        List<Long> decided = times.decidedNanos();
        return WakeTimes.between(times.arrivedNanos(), decided);
    }
}

package io.swell.bench.reports;

import io.swell.bench.Rig;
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
        WakeTimes.forget(rig);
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
        return WakeTimes.between(sentNanos, new WakeTimes(rig, first, count).decidedNanos());
    }

    /**
     * Times to each decision, from the report's arrival in the controller's process and from its sending. The
     * controller must be configured with {@link io.swell.shared.protocol.TimedReports}.
     */
    Ways nanosByWay() {
        WakeTimes times = new WakeTimes(rig, first, count);
        List<Long> decided = times.decidedNanos();
        return new Ways(WakeTimes.between(times.arrivedNanos(), decided), WakeTimes.between(sentNanos, decided));
    }

    /** Times in nanoseconds, one for each report. */
    record Ways(List<Long> sinceArrival, List<Long> sinceSending) {}

    /** Removes the process from the controller. */
    void end() {
        rig.controller.ask("gone", Map.of("first", process, "count", 1));
    }
}

package io.swell.simulator.swell;

import static io.swell.simulator.swell.SimulatedPusher.nanos;

import io.swell.controller.decision.Autoscaler;
import io.swell.controller.load.slots.CallUse;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Makes an autoscaler a day older, by repeating the reports of a calm minute. Playing a day call by call would take hundreds of times as
 * long. The calls that are under way stand still meanwhile.
 */
final class CalmDay {

    static final int SECONDS = 86_400;

    /** Each report sums up so many seconds. */
    private static final int STEP = 5;

    private static final int RECORDED = 60;

    private record Second(
            Map<LoadMeter, LoadSnapshot> counts, Map<DeploymentId, CallUse> use, List<ServerUse> servers) {}

    private final List<Second> seconds = new ArrayList<>();

    /** To be called once a second. */
    void record(List<LoadMeter> meters, Map<DeploymentId, CallUse> use, List<ServerUse> servers, long nowNanos) {
        Map<LoadMeter, LoadSnapshot> counts = new LinkedHashMap<>();
        meters.forEach(meter -> counts.put(meter, meter.read(nowNanos)));
        seconds.add(new Second(counts, use, servers));
    }

    /** @param from the time of the last recorded second */
    void play(Autoscaler autoscaler, DeploymentId id, SimulatedPusher pusher, double from) {
        Map<LoadMeter, LoadSnapshot> present = seconds.get(seconds.size() - 1).counts();
        present.keySet().forEach(each -> each.holds(nanos(from), 0, 0, 0));
        LoadMeter meter = pusher.meter(id);
        SplittableRandom random = new SplittableRandom(0);
        for (int passed = STEP; passed <= SECONDS; passed += STEP) {
            int last = seconds.size() - 1 - random.nextInt(RECORDED - STEP);
            double now = from + passed;
            repeat(last, meter, nanos(now));
            autoscaler.observeUse(seconds.get(last).use());
            seconds.get(last).servers().forEach(use -> autoscaler.observeServer(use, nanos(now) / 1_000));
            pusher.push(now, autoscaler.load());
            autoscaler.observeRunning(id, autoscaler.target(id));
            autoscaler.decide(nanos(now) / 1_000);
        }
        present.forEach((each, was) -> each.holds(nanos(from + SECONDS), was.queued(), was.running(), 0));
    }

    /** Counts the calls of the step that ended with that second once more. One more runs for a part of it, so that their mean is exact. */
    private void repeat(int last, LoadMeter meter, long endNanos) {
        long stepMicros = STEP * 1_000_000L;
        long runningMicros = grown(last, LoadCounters.RUNNING_MICROS);
        int running = (int) (runningMicros / stepMicros);
        int queued = (int) (grown(last, LoadCounters.QUEUED_MICROS) / stepMicros);
        long failed = grown(last, LoadCounters.FAILURES);
        long ended = failed + grown(last, LoadCounters.COMPLETIONS);
        long late = grown(last, LoadCounters.LATE_WAITS);
        meter.holds(endNanos - 1_000 * stepMicros, queued, running, ended);
        meter.holds(endNanos - 1_000 * (runningMicros % stepMicros), queued, running + 1, 0);
        for (int call = 0; call < ended; call++) {
            meter.served(endNanos, call < failed, call < late);
        }
    }

    private long grown(int last, int counter) {
        Map<LoadMeter, LoadSnapshot> before = seconds.get(last - STEP).counts();
        long sum = 0;
        for (Map.Entry<LoadMeter, LoadSnapshot> each :
                seconds.get(last).counts().entrySet()) {
            sum += each.getValue().get(counter)
                    - before.getOrDefault(each.getKey(), LoadSnapshot.ZERO).get(counter);
        }
        return sum;
    }
}

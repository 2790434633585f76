package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Rig.Measured;
import io.swell.bench.jvm.ChildJvm;
import java.time.Duration;
import java.util.List;

/**
 * Judges how a controller returns to its steady state. Reports are on time when, for five seconds, nine tenths of the usual number are
 * acknowledged, and 99 % of those within a second, or as fast as usual.
 */
record Recovery(ChildJvm sender, Measured steady, double usualHeapBytes) {

    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final int LIMIT_SECONDS = 60;

    /** Waits until reports are on time, or the limit has clearly passed. The peak of the heap is that since it is watched. */
    List<Must> after(String event, long sinceNanos, ChildJvm controller) {
        double seconds;
        do {
            seconds = (System.nanoTime() - sinceNanos) / 1e9;
        } while (!areOnTime() && seconds <= LIMIT_SECONDS);
        double peak = controller.ask("peakHeap").get("heapBytes").asDouble();
        return List.of(
                Must.atMost(event + ": time until reports are on time", "s", LIMIT_SECONDS, seconds),
                Must.atMost(event + ": the controller's heap, of the usual", "%", 200, 100 * peak / usualHeapBytes));
    }

    private boolean areOnTime() {
        long before = sender.ask("traffic").get("acknowledged").asLong();
        Rig.sleep(WINDOW);
        JsonNode after = sender.ask("traffic");
        double usualPerSecond = (steady.messages() - steady.lost()) / steady.seconds();
        double usualMillis = steady.traffic().get("ageMillisP99").asDouble();
        return after.get("acknowledged").asLong() - before >= 0.9 * usualPerSecond * WINDOW.toSeconds()
                && after.get("ageMillisP99").asDouble() <= Math.max(1_000, usualMillis);
    }
}

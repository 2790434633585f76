package io.swell.shared.report;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.CanaryReading;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The counts of a process's canaries, which are repeated until the controller has them. */
final class PendingCanaries {

    /** A canary is counted again soon after each acknowledgement, so one without counts for this time has ended. */
    private static final long ENDED_NANOS = Duration.ofSeconds(5).toNanos();

    private record Counted(long failed, long nanos) {}

    private final Map<DeploymentId, CanaryReading> unconfirmed = new LinkedHashMap<>();
    private final Map<DeploymentId, Counted> running = new HashMap<>();

    /** Returns whether the reading is urgent: it is the canary's first, or has new failures. */
    boolean note(CanaryReading reading, long nowNanos) {
        DeploymentId deployment = reading.counts().deployment();
        long failed = reading.counts().tried().failed();
        unconfirmed.put(deployment, reading);
        Counted before = running.put(deployment, new Counted(failed, nowNanos));
        return before == null || failed > before.failed();
    }

    boolean areAny() {
        return !(running.isEmpty() && unconfirmed.isEmpty());
    }

    void forgetEnded(long nowNanos) {
        running.values().removeIf(counted -> nowNanos - counted.nanos() > ENDED_NANOS);
    }

    /** Those that have waited longest come first. */
    List<CanaryReading> first(int most) {
        return unconfirmed.values().stream().limit(most).toList();
    }

    void confirm(List<CanaryReading> sent) {
        sent.forEach(reading -> unconfirmed.remove(reading.counts().deployment(), reading));
    }
}

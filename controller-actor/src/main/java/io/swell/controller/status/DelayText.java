package io.swell.controller.status;

import static io.swell.controller.load.throughput.MeasuredText.number;
import static io.swell.controller.load.throughput.MeasuredText.time;

import io.swell.controller.status.diagnosis.Cause;
import io.swell.controller.status.diagnosis.Diagnosis;
import io.swell.controller.status.diagnosis.Symptoms;
import io.swell.shared.input.DurationText;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import java.util.Optional;

/** Tells operators why a deployment's delays degrade it. */
public final class DelayText {

    static final String PILE_UP = "they pile up at a constant throughput, although nothing that Swell measures is full";

    private DelayText() {}

    /**
     * Empty unless they do.
     *
     * @param unit {@code request}, {@code message} or {@code job}
     */
    public static String of(Diagnosis diagnosis, String unit) {
        Symptoms seen = diagnosis.evidence();
        Optional<String> stalledNode = seen.server().flatMap(Symptoms.Server::stalled);
        if (!diagnosis.isDelayed()) {
            return "";
        } else if (seen.waits().silentSeconds() > 0) {
            return "no " + unit + " has succeeded for "
                    + Math.round(seen.waits().silentSeconds()) + " s" + awaited(diagnosis);
        } else if (stalledNode.isPresent()) {
            return "no request succeeds at " + stalledNode.get() + awaited(diagnosis);
        } else if (seen.pilesUp()) {
            return (diagnosis.cause() == Cause.PILE_UP ? "requests are slow: " + PILE_UP : "requests pile up")
                    + awaited(diagnosis);
        } else if (seen.longWaitSeconds().isPresent()) {
            return "requests wait " + number(seen.longWaitSeconds().getAsDouble()) + " s on average for "
                    + ChainText.awaited(diagnosis, diagnosis.awaited()) + ", and slo.wait is "
                    + DurationText.of(seen.config().autoscaling().sloWait().orElseThrow());
        }
        return LatenessText.of(diagnosis, unit)
                .map(Lateness::sentence)
                .orElseGet(() -> seen.hasOldQueue()
                        ? unit + "s are queued, the oldest for "
                                + time(seen.vitals().waiting().oldestSeconds())
                        : unit + "s wait longer than they run, at max-replicas");
    }

    private static String awaited(Diagnosis diagnosis) {
        Part part = diagnosis.part();
        return "; they wait for "
                + (part == Part.UNKNOWN
                        ? "a lock, another service or the like, which a thread dump shows"
                        : ChainText.awaited(diagnosis, part));
    }
}

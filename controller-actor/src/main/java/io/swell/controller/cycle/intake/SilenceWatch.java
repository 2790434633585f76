package io.swell.controller.cycle.intake;

import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.load.pace.ReportPace;
import java.time.Duration;
import org.slf4j.Logger;

/**
 * Tells whether reports are missing because a process is silent, or because the controller itself is late. A process without a report
 * for too long counts as missing; after a pause of the controller, or with a full mailbox, reports are older than they seem. See
 * docs/development/adr/0012-missing-reporters-damp.md.
 */
public final class SilenceWatch {

    private final Autoscaler autoscaler;
    private final ReportPace pace;
    private final Duration reportExpiry;
    private final Logger log;
    private long pausedUntilMicros = Long.MIN_VALUE;

    /** @param reportExpiry how long a process that reports at the configured interval may be silent */
    public SilenceWatch(ControllerState state, Duration reportExpiry, Logger log) {
        this.autoscaler = state.autoscaler();
        this.pace = state.pace();
        this.reportExpiry = reportExpiry;
        this.log = log;
    }

    /**
     * Marks processes that have been silent for too long.
     *
     * @param lateMicros how much later than planned the controller runs this
     */
    public void check(long lateMicros, long nowMicros) {
        long expiryMicros = expiryMicros();
        if (lateMicros > expiryMicros) {
            log.warn(
                    "Controller was paused; downscaling waits until all processes have reported. If this recurs, check this node for long GC pauses or a saturated CPU. paused={}ms",
                    lateMicros / 1_000);
            pausedUntilMicros = nowMicros;
            distrust();
        }
        autoscaler.load().markSilent(nowMicros, expiryMicros);
    }

    /** Notes how long a message has waited in the controller's mailbox. */
    public void waited(long waitMicros, long nowMicros) {
        pace.waited(waitMicros, nowMicros);
        distrust();
    }

    /** While messages wait for too long, no report is as recent as it seems. */
    private void distrust() {
        autoscaler.distrustReportsBefore(pace.isLagging() ? Long.MAX_VALUE : pausedUntilMicros);
    }

    /** When the next process may have been silent for too long. */
    public long dueMicros() {
        return autoscaler.load().silenceMicros(expiryMicros());
    }

    private long expiryMicros() {
        return pace.expiryMicros(reportExpiry);
    }
}

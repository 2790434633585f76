package io.swell.shared.report;

import io.swell.shared.config.MetricsPusherSettings;
import java.time.Duration;

/**
 * Decides when the next report is sent: an interval after the last one, as the controller set it. An urgent report is
 * sent earlier, but not sooner than {@code urgent-interval} after another urgent one. While a report is in flight, none
 * is sent before its acknowledgement or timeout.
 *
 * <p>A <i>short</i> report has only the deployments whose messages wait for actors, and does not move the next full one. Some may follow
 * each other closely, but on average they keep {@code urgent-interval} too.
 *
 * <p>The timeout grows while acknowledgements come late. A controller that is behind would only have to decode more reports.
 */
final class PushSchedule {

    private static final int MOST_TIMEOUTS = 8;

    /** Enough to follow a batch to a few hundred actors. */
    private static final int SHORT_IN_A_ROW = 20;

    private final long ackTimeoutNanos;
    private final long urgentNanos;
    private long intervalNanos;
    private long lastNanos;
    private long lastUrgentNanos;
    private boolean urgent;

    /** Of any report. */
    private long sentNanos;

    /** When the latest short report would have been sent, had each kept the interval. */
    private long pacedShortNanos;

    private boolean wantsShort;
    /** The report in flight counts as lost after so many times {@code ack-timeout}. */
    private int timeouts = 1;

    private boolean isBehind;

    /**
     * Starts the schedule.
     *
     * @param firstNanos when the first report is due, with a random part, so that many processes do not report at once
     */
    PushSchedule(MetricsPusherSettings settings, long firstNanos) {
        this.ackTimeoutNanos = settings.ackTimeout().toNanos();
        this.urgentNanos = settings.urgentInterval().toNanos();
        this.intervalNanos = settings.interval().toNanos();
        this.lastNanos = firstNanos - intervalNanos;
        this.sentNanos = lastNanos;
        this.lastUrgentNanos = firstNanos - intervalNanos - urgentNanos;
        this.pacedShortNanos = lastNanos - SHORT_IN_A_ROW * urgentNanos;
    }

    void want() {
        urgent = true;
    }

    /** Makes a full report due now, even if one is in flight. */
    void skipWait(long nowNanos) {
        lastNanos = nowNanos - intervalNanos;
        sentNanos = nowNanos - MOST_TIMEOUTS * ackTimeoutNanos;
    }

    void wantShort() {
        wantsShort = true;
    }

    boolean isFullDue(long nowNanos) {
        return nextNanos() - nowNanos <= 0;
    }

    boolean isUrgent() {
        return urgent;
    }

    void grant(Duration interval) {
        intervalNanos = interval.toNanos();
    }

    /** The controller is behind, or is about to be. */
    void waitLonger() {
        timeouts = Math.min(MOST_TIMEOUTS, 2 * timeouts);
        isBehind = true;
    }

    void sentShort(long nowNanos) {
        long earliest = nowNanos - (SHORT_IN_A_ROW - 1) * urgentNanos;
        pacedShortNanos = pacedShortNanos + urgentNanos - earliest > 0 ? pacedShortNanos + urgentNanos : earliest;
        sentNanos = nowNanos;
        wantsShort = false;
    }

    void sent(long nowNanos) {
        timeouts = isBehind ? timeouts : Math.max(1, timeouts / 2);
        isBehind = false;
        lastNanos = nowNanos;
        sentNanos = nowNanos;
        wantsShort = false;
        if (urgent) {
            lastUrgentNanos = nowNanos;
            urgent = false;
        }
    }

    /**
     * When the next report is due, or the one in flight counts as lost if that is later. A missing acknowledgement
     * never makes reports more frequent, since the controller may be overloaded.
     */
    long dueNanos(boolean inFlight) {
        long next = nextNanos();
        if (wantsShort && !inFlight && pacedShortNanos + urgentNanos - next < 0) {
            return pacedShortNanos + urgentNanos;
        }
        long patience = sentNanos + timeouts * ackTimeoutNanos;
        return inFlight && patience - next > 0 ? patience : next;
    }

    private long nextNanos() {
        long regular = lastNanos + intervalNanos;
        if (!urgent) {
            return regular;
        }
        long edge = lastUrgentNanos + urgentNanos;
        return edge - regular < 0 ? edge : regular;
    }
}

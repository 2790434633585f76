package io.swell.shared.report;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.LoadSum;

/** The last reported values of one deployment of this process. */
final class ReportedRow {

    private final DeploymentId id;
    private int number;
    private LoadSnapshot load = LoadSnapshot.ZERO;
    private int lastSentOngoing;
    private int handles = -1;
    private long sentMicros;
    private long sentSequence;

    ReportedRow(DeploymentId id, int number) {
        this.id = id;
        this.number = number;
    }

    DeploymentId id() {
        return id;
    }

    int number() {
        return number;
    }

    void number(int place) {
        number = place;
    }

    LoadSnapshot load() {
        return load;
    }

    int handles() {
        return handles;
    }

    int lastSentOngoing() {
        return lastSentOngoing;
    }

    /**
     * Whether a controller that has {@code base}, or a later report, needs this row to be up to date. Values that were
     * sent with the base or before are extrapolated.
     */
    boolean mustBeSent(LoadSum current, int currentHandles, long nowMicros, long base) {
        return !isPartOf(base) || handles != currentHandles || !current.continues(load, nowMicros - sentMicros);
    }

    /** Whether a controller that has {@code base} stays up to date for as long as nothing is counted. */
    boolean isAtRest(long base) {
        return isPartOf(base) && lastSentOngoing == 0;
    }

    private boolean isPartOf(long base) {
        return sentSequence != 0 && sentSequence <= base;
    }

    void sent(LoadSnapshot current, int currentHandles, long nowMicros, long sequence) {
        load = current;
        lastSentOngoing = current.ongoing();
        handles = currentHandles;
        sentMicros = nowMicros;
        sentSequence = sequence;
    }
}

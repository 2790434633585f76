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

    /** The first report with its name since the last snapshot, or that snapshot; 0 for none. */
    private long namedSequence;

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

    /** A snapshot empties the controller's dictionary, even if its other parts are lost. So no earlier report vouches for the name. */
    void nameAnew() {
        namedSequence = 0;
    }

    boolean isNamedIn(long base) {
        return namedSequence != 0 && namedSequence <= base;
    }

    void sendAgain() {
        sentSequence = 0;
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
        namedSequence = namedSequence == 0 ? sequence : namedSequence;
    }
}

package io.swell.node.membership;

/** Lists the platform's hosts less often the longer a fault lasts. In a list of Kubernetes each pod takes some kB, and all pods may ask. */
final class ListPace {

    private final int ageToPause;
    private final long longestPauseMillis;
    private long beganMillis = Long.MAX_VALUE;
    private long dueMillis = Long.MIN_VALUE;

    /** @param ageToPause each pause is the fault's age divided by this */
    ListPace(int ageToPause, long longestPauseMillis) {
        this.ageToPause = ageToPause;
        this.longestPauseMillis = longestPauseMillis;
    }

    /** The fault is over, or something has changed. */
    void reset() {
        beganMillis = Long.MAX_VALUE;
        dueMillis = Long.MIN_VALUE;
    }

    /** Whether to list now; if so, the next pause begins. */
    boolean tryAcquire(long nowMillis) {
        if (nowMillis < dueMillis) {
            return false;
        }
        beganMillis = Math.min(beganMillis, nowMillis);
        dueMillis = nowMillis + Math.min(longestPauseMillis, (nowMillis - beganMillis) / ageToPause);
        return true;
    }
}

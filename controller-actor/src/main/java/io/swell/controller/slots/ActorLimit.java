package io.swell.controller.slots;

import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.ActorUse.Kind;

/**
 * The slots that keep a replica's actor busy, as its hosts have measured them. Within a limit that was inferred from replies, no reply can
 * show that it is wrong. So it is doubled for a moment now and then, each time after a longer pause.
 */
final class ActorLimit {

    /** Hosts report at different times, and not all of them have seen the limit. */
    private static final double UNCONFIRMED_SECONDS = 5;

    private static final double TEST_SECONDS = 5;
    private static final double FIRST_PAUSE_SECONDS = 60;
    private static final double LONGEST_PAUSE_SECONDS = 3_600;

    private int slots = Integer.MAX_VALUE;
    private double unconfirmedSeconds;
    private double pauseSeconds = FIRST_PAUSE_SECONDS;
    private double untestedSeconds;
    private double testSeconds;

    /**
     * Takes in about a second in which hosts have reported calls.
     *
     * @param isCostly whether calls wait or further replicas run, which a wrong limit would be the cause of
     */
    void observe(ActorUse use, double seconds, boolean isCostly) {
        unconfirmedSeconds = use.slots() > 0 ? 0 : unconfirmedSeconds + seconds;
        if (use.slots() > 0) {
            slots = use.slots();
        } else if (isOnTest() || use.kind() == Kind.MANY || unconfirmedSeconds > UNCONFIRMED_SECONDS) {
            slots = Integer.MAX_VALUE;
            pauseSeconds = FIRST_PAUSE_SECONDS;
        }
        boolean isInferred = use.kind() == Kind.INNER_QUEUE;
        testSeconds = isInferred ? testSeconds - seconds : 0;
        untestedSeconds = isInferred ? untestedSeconds + seconds : 0;
        if (untestedSeconds >= pauseSeconds && isCostly) {
            untestedSeconds = 0;
            testSeconds = TEST_SECONDS;
            pauseSeconds = Math.min(LONGEST_PAUSE_SECONDS, 4 * pauseSeconds);
        }
    }

    private boolean isOnTest() {
        return testSeconds > 0;
    }

    /** {@link Integer#MAX_VALUE} for no limit. */
    int slots() {
        return isOnTest() ? 2 * slots : slots;
    }
}

package io.swell.controller.status.verdict;

/** The times of the HPA that follows Swell's number, as examples/beside-an-hpa has it. The verdict and the simulator both price it. */
public final class FollowingHpa {

    /** Between two decisions of any HPA. */
    public static final int SYNC_SECONDS = 15;

    /** The age of the number when the HPA reads it: the gauge is renewed every 10 s, and scraped every 15 s. */
    public static final int LAG_SECONDS = 15;

    /** {@code scaleDown.stabilizationWindowSeconds}. */
    public static final int WINDOW_SECONDS = 60;

    private FollowingHpa() {}
}

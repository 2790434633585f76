package io.swell.shared.load;

/**
 * How long a router's message may wait before a further actor starts. Handles ask by it, and the controller decides by it.
 *
 * <pre>
 * tolerated wait = a tenth of the goal, or an actor's start if that is longer, + 0.6 × the goal / the number of actors
 * </pre>
 *
 * The second term lets a few actors use more of the goal, since one more would be a large step for them.
 *
 * @param goalSeconds {@code slo.wait}
 * @param startSeconds of an actor; 0 if that is not known
 */
public record Patience(double goalSeconds, double startSeconds) {

    private static final double SHARE_OF_MANY = 0.1;

    /** Leaves three tenths of the goal for the report, the decision and the start. */
    private static final double SHARE_OF_ONE = 0.6;

    /** The tolerated wait with so many actors. */
    public double seconds(int actors) {
        return ofMany() + SHARE_OF_ONE * goalSeconds / Math.max(1, actors);
    }

    private double ofMany() {
        return Math.max(SHARE_OF_MANY * goalSeconds, startSeconds);
    }

    /**
     * The actors with which the last of the open messages begins within the tolerated wait. The next one to end counts half.
     *
     * @param messageSeconds for which a message keeps a whole actor busy
     * @param lanes messages that an actor works on at a time
     */
    public double actorsFor(double open, double messageSeconds, int lanes) {
        double work = (open - 0.5) * messageSeconds - SHARE_OF_ONE * goalSeconds;
        return work <= 0 ? 0 : work / (lanes * messageSeconds + ofMany());
    }
}

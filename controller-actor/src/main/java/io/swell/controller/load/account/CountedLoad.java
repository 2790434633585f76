package io.swell.controller.load.account;

/**
 * Takes stalled calls out of the integral of the ongoing requests, so that no policy remembers them after the stall. For actors with
 * windows, a level that follows their time can take the place of the requests.
 */
final class CountedLoad {

    /** No level. */
    static final double MEASURED = -1;

    private final Stall stall;
    private long omittedMicros;

    /** The last instant before a stall, and the counted integral then. */
    private long healthyAtMicros;

    private long healthyIntegral;
    private double level = MEASURED;
    private long levelAtMicros;
    private long levelIntegral;

    CountedLoad(Stall stall) {
        this.stall = stall;
    }

    /** In a stall the load stays what it was. */
    long integralMicros(long measured, long nowMicros) {
        if (hasLevel()) {
            return levelIntegral + Math.round(level * (double) (nowMicros - levelAtMicros));
        }
        long counted = measured - omittedMicros;
        return stall.isOn()
                ? Math.min(
                        counted,
                        healthyIntegral + Math.round(stall.usualOngoing() * (double) (nowMicros - healthyAtMicros)))
                : counted;
    }

    /** From now on so many requests count, or the {@link #MEASURED} ones. A level stays while a stall is possible. */
    void setLevel(double requests, long measured, long nowMicros) {
        if (hasLevel() || requests != MEASURED) {
            levelIntegral = integralMicros(measured, nowMicros);
            levelAtMicros = nowMicros;
            omittedMicros = measured - levelIntegral;
            level = hasLevel() && requests != MEASURED && stall.isPossible() ? level : requests;
        }
    }

    boolean hasLevel() {
        return level != MEASURED;
    }

    /** Lets the integral go on from the counted value. */
    void continueFrom(long counted, long measured, long nowMicros) {
        omittedMicros = measured - counted;
        if (!stall.isPossible()) {
            healthyAtMicros = nowMicros;
            healthyIntegral = counted;
        }
    }
}

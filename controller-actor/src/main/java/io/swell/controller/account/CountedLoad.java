package io.swell.controller.account;

/** Takes stalled calls out of the integral of the ongoing requests, so that no policy remembers them after the stall. */
final class CountedLoad {

    private final Stall stall;
    private long omittedMicros;

    /** The last instant before a stall, and the counted integral then. */
    private long healthyAtMicros;

    private long healthyIntegral;

    CountedLoad(Stall stall) {
        this.stall = stall;
    }

    /** In a stall the load stays what it was. */
    long integralMicros(long measured, long nowMicros) {
        long counted = measured - omittedMicros;
        return stall.isOn()
                ? Math.min(
                        counted,
                        healthyIntegral + Math.round(stall.usualOngoing() * (double) (nowMicros - healthyAtMicros)))
                : counted;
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

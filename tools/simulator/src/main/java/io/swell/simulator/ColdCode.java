package io.swell.simulator;

/** How many times as long code computes in a new JVM. */
enum ColdCode {

    /** An assumption. */
    OF_SERVICE(5, 1),

    /** Fitted to Spring MVC with JPA, as {@code bench/web/run warm-up} measures it. */
    OF_SERVER(8, 1.5);

    private final double atFirst;
    private final double steepness;

    ColdCode(double atFirst, double steepness) {
        this.atFirst = atFirst;
        this.steepness = steepness;
    }

    /** @param left the share of the warm-up that is still to come */
    double slowness(double left) {
        return Math.pow(atFirst, Math.pow(left, steepness));
    }
}

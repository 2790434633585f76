package io.swell.simulator;

/** The simulated baseline without autoscaling: a constant number of replicas. */
public final class FixedSize implements Scaler {

    @Override
    public double dueAt() {
        return Double.POSITIVE_INFINITY;
    }

    @Override
    public int decide(double now) {
        throw new IllegalStateException("a fixed size is never evaluated");
    }
}

package io.swell.controller.nodes.accounting;

/**
 * How many requests of a deployment would run at a time if none had to wait: arrivals per second times the service time. Unlike running
 * or ongoing requests, it does not depend on how many replicas there were.
 */
public final class OfferedConcurrency {

    /** Counters of a deployment, which never fall, and its requests at replicas now. */
    public record Sample(long arrivals, long ends, long workedMicros, int running) {}

    private final ServiceTime serviceTime = new ServiceTime();
    private Sample before;
    private double concurrency;

    public OfferedConcurrency(Sample first) {
        this.before = first;
        this.concurrency = first.running();
    }

    /**
     * Returns the load at the end of a window.
     *
     * @param patienceSeconds how long work may wait; a shorter burst is spread over that time
     */
    public double after(double seconds, Sample sample, double patienceSeconds) {
        serviceTime.add(
                Math.max(0, sample.workedMicros() - before.workedMicros()) / 1e6,
                Math.max(0, sample.ends() - before.ends()));
        double rate = Math.max(0, sample.arrivals() - before.arrivals()) / seconds;
        before = sample;
        if (!serviceTime.restsOn(Math.max(1, sample.running()))) {
            // Most of the time worked belongs to requests that have not ended.
            concurrency = sample.running();
        } else {
            double service = serviceTime.seconds();
            double fading = Math.exp(-seconds / Math.max(service, patienceSeconds));
            concurrency = fading * concurrency + (1 - fading) * rate * service;
        }
        return concurrency;
    }
}

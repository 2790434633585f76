package io.swell.controller.nodes.accounting;

/** The mean service time of a deployment's latest requests, by Little's law: time worked, divided by the requests that ended. */
public final class ServiceTime {

    private static final double REMEMBERED_REQUESTS = 200;

    private double workedSeconds;
    private double ends;

    /** Since the last call, requests have run for so long together, and so many have ended. */
    public void add(double seconds, long ended) {
        double kept = Math.exp(-ended / REMEMBERED_REQUESTS);
        workedSeconds = kept * workedSeconds + seconds;
        ends = kept * ends + ended;
    }

    public boolean restsOn(int requests) {
        return ends >= requests;
    }

    /** Only if it rests on a request. */
    public double seconds() {
        return workedSeconds / ends;
    }
}

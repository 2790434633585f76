package io.swell.controller.load.chain;

import io.swell.controller.load.DeploymentLoad;

/** The requests of one deployment in the last seconds, taken at the same steps as its edges so that both can be compared. */
final class Flow {

    /** Evens out that a step has no report of a JVM, or two. */
    private static final double MEMORY_SECONDS = 2;

    /** The ratios of its edges cover at least this time and so many requests. */
    private static final double RATIO_SECONDS = 5;

    private static final double RATIO_REQUESTS = 30;

    private record Counters(
            long arrivals,
            long ends,
            long failures,
            long begun,
            long waitedMicros,
            long workedMicros,
            long integralMicros) {
        static Counters of(DeploymentLoad load, long nowMicros) {
            return new Counters(
                    load.arrivals(),
                    load.ends(),
                    load.ends() - load.answers(),
                    load.ends() + load.ongoing() - load.queued(),
                    load.waitedMicros(),
                    load.workedMicros(),
                    load.integralMicros(nowMicros));
        }
    }

    private final DeploymentLoad load;
    private final FadingSum seconds = new FadingSum();
    private final FadingSum arrivals = new FadingSum();
    private final FadingSum nestedArrivals = new FadingSum();
    private final FadingSum begun = new FadingSum();
    private final FadingSum ends = new FadingSum();
    private final FadingSum runningSeconds = new FadingSum();
    private final FadingSum requests = new FadingSum();
    private final FadingSum endedRequests = new FadingSum();
    private final FadingSum failures = new FadingSum();

    private Counters before;
    private double age;
    private double requestAge;
    private double latestOngoing;
    private double latestArrivals;
    private double queuedShare;
    private int idleSteps;
    private boolean hasLanes;

    Flow(DeploymentLoad load, long nowMicros) {
        this.load = load;
        this.age = nowMicros / 1e6 / MEMORY_SECONDS;
        this.before = Counters.of(load, nowMicros);
    }

    /**
     * Takes in the time since the last step.
     *
     * @param firstCalls in the first step, the calls of its busiest edge. Their requests may have been counted before this object existed
     * @param lanes the requests that its actors work on at a time, while further ones queue in them; 0 for no such limit
     */
    void step(double stepSeconds, long firstCalls, int lanes, long nowMicros) {
        Counters now = Counters.of(load, nowMicros);
        long counted = now.begun() - before.begun();
        double began = (double) (firstCalls > 0 ? Math.max(Math.min(firstCalls, now.begun()), counted) : counted);
        double waited = (double) (now.waitedMicros() - before.waitedMicros());
        double worked = (double) (now.workedMicros() - before.workedMicros());
        // Requests that neither begin nor end cause no report.
        queuedShare =
                waited + worked > 0 ? waited / (waited + worked) : (double) load.queued() / Math.max(1, load.ongoing());
        latestOngoing = Math.max(0, now.integralMicros() - before.integralMicros()) / 1e6 / stepSeconds;
        hasLanes = lanes > 0;
        queuedShare = hasLanes && latestRunning() > lanes ? 1 - lanes / latestOngoing : queuedShare;
        idleSteps = began > 0 || worked > 0 || load.ongoing() > 0 ? 0 : Math.min(2, idleSteps + 1);

        age = nowMicros / 1e6 / MEMORY_SECONDS;
        seconds.add(stepSeconds, age);
        latestArrivals = (double) (now.arrivals() - before.arrivals());
        arrivals.add(latestArrivals, age);
        begun.add(began, age);
        ends.add((double) (now.ends() - before.ends()), age);
        runningSeconds.add(latestRunning() * stepSeconds, age);
        requestAge += Math.min(stepSeconds / RATIO_SECONDS, Math.max(0, began) / RATIO_REQUESTS);
        requests.add(began, requestAge);
        endedRequests.add((double) (now.ends() - before.ends()), requestAge);
        failures.add((double) (now.failures() - before.failures()), requestAge);
        before = now;
    }

    /** In this step or the one before it. */
    boolean hasRequests() {
        return idleSteps < 2;
    }

    /** For sums that fade with time. */
    double age() {
        return age;
    }

    double perSecond(FadingSum sum) {
        return Math.max(0, sum.at(age)) / seconds.at(age);
    }

    /** For sums that fade with the {@link #requests}. */
    double requestAge() {
        return requestAge;
    }

    /** That have left the queue. Reports do not say which of the failed ones had begun. */
    double requests() {
        return requests.at(requestAge);
    }

    /** A request that queues in an actor has made no call yet, so there only the ended ones count. */
    double requestsWithoutFailures() {
        return (hasLanes ? endedRequests.at(requestAge) : requests()) - failures.at(requestAge);
    }

    double failedShare() {
        return failures.at(requestAge) / Math.max(1, endedRequests.at(requestAge));
    }

    double arrivalRate() {
        return perSecond(arrivals);
    }

    void calledByDeployment(long calls) {
        nestedArrivals.add((double) calls, age);
    }

    /** Its recent requests that no deployment has made. */
    double outerArrivals() {
        return arrivals.at(age) - nestedArrivals.at(age);
    }

    double begunRate() {
        return perSecond(begun);
    }

    double endRate() {
        return perSecond(ends);
    }

    /** Requests at replicas, on average. */
    double running() {
        return perSecond(runningSeconds);
    }

    /** The same in the latest step alone. */
    double latestRunning() {
        return (1 - queuedShare) * latestOngoing;
    }

    double latestArrivals() {
        return latestArrivals;
    }

    double latestQueued() {
        return queuedShare * latestOngoing;
    }

    /** Of the requests' time in the latest step. */
    double queuedShare() {
        return queuedShare;
    }
}

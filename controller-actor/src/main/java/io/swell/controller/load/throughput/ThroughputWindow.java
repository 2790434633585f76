package io.swell.controller.load.throughput;

import java.util.List;

/**
 * The throughput, concurrency and response time of one deployment during some seconds. Means follow from Little's law, so no request
 * is timed.
 *
 * @param waitedSeconds of all requests together, as is {@code workedSeconds}
 * @param isSaturated whether many requests waited all the time
 */
public record ThroughputWindow(
        double seconds,
        long arrivals,
        long answers,
        long failures,
        double waitedSeconds,
        double workedSeconds,
        boolean isSaturated) {

    public static final ThroughputWindow EMPTY = new ThroughputWindow(0, 0, 0, 0, 0, 0, true);

    public static ThroughputWindow between(Totals from, Totals to, boolean isSaturated) {
        return new ThroughputWindow(
                (to.atMicros() - from.atMicros()) / 1e6,
                to.arrivals() - from.arrivals(),
                to.answers() - from.answers(),
                to.failures() - from.failures(),
                (to.waitedMicros() - from.waitedMicros()) / 1e6,
                (to.workedMicros() - from.workedMicros()) / 1e6,
                isSaturated);
    }

    public ThroughputWindow plus(ThroughputWindow other) {
        return new ThroughputWindow(
                seconds + other.seconds,
                arrivals + other.arrivals,
                answers + other.answers,
                failures + other.failures,
                waitedSeconds + other.waitedSeconds,
                workedSeconds + other.workedSeconds,
                isSaturated && other.isSaturated);
    }

    public static ThroughputWindow sum(List<ThroughputWindow> windows) {
        return windows.stream().reduce(EMPTY, ThroughputWindow::plus);
    }

    public long ended() {
        return answers + failures;
    }

    /** Answers per second. */
    public double rate() {
        return answers / seconds;
    }

    /** Requests at replicas, on average. */
    public double atOnce() {
        return workedSeconds / seconds;
    }

    /** Seconds at a replica for each answer. */
    public double work() {
        return workedSeconds / answers;
    }

    /** Seconds at a replica for each request that has ended in any way. Those that have only begun are taken to be half done. */
    public double turn() {
        return workedSeconds / ((double) ended() + 0.5);
    }

    /** Some seconds of all requests, for each that ended with or without an answer; 0 if none did. */
    public double perRequest(double allSeconds) {
        return ended() == 0 ? 0 : allSeconds / (double) ended();
    }

    public double ongoing() {
        return (waitedSeconds + workedSeconds) / seconds;
    }

    /** Whether more slots would have been used. */
    public boolean hasQueue() {
        return waitedSeconds > 0.1 * workedSeconds;
    }

    /** Whether requests spent most of their time in the queue of full slots. */
    public boolean hasLongQueue() {
        return isSaturated && waitedSeconds > 3 * workedSeconds;
    }

    /** By how many the ongoing requests have grown. */
    public long unfinished() {
        return arrivals - answers - failures;
    }

    /** By how many its answers may differ by chance: three standard deviations. */
    public double chance() {
        return 3 * Math.sqrt((double) answers);
    }

    /** Whether it is long enough, also compared with its requests: answers lag behind a change by their duration. */
    public boolean has(double leastSeconds, int leastAnswers) {
        return answers >= leastAnswers && seconds >= Math.max(leastSeconds, 4 * work());
    }

    /** Whether it has so many answers, and one for each request at the replicas. With fewer, {@link #work} says little. */
    public boolean hasTurnedOver(int leastAnswers) {
        return answers >= leastAnswers && answers >= atOnce();
    }

    /** The relative standard error of a ratio of both windows' rates, if answers come at random. */
    public double noise(ThroughputWindow other) {
        return Math.sqrt(1.0 / Math.max(1, answers) + 1.0 / Math.max(1, other.answers));
    }

    /** Whether throughput has followed the rise of concurrency since the other window, and not by chance. */
    public boolean gainedOver(ThroughputWindow other) {
        double possible = Math.max(1.1, atOnce() / other.atOnce());
        return rate() >= Math.max(Math.sqrt(possible), 1 + 2.5 * noise(other)) * other.rate();
    }

    /** Whether one of the two rates is lower than the other by a fifth, and not by chance. */
    public boolean differsFrom(ThroughputWindow other) {
        return fellBelow(0.8, other) || other.fellBelow(0.8, this);
    }

    /** Whether it has fewer than a share of the answers that the other's rate gives in its time, and not by chance. */
    public boolean fellBelow(double share, ThroughputWindow other) {
        double expected = other.rate() * seconds;
        double variance = expected * (1 + seconds / other.seconds);
        return answers < Math.min(share * expected, expected - 3 * Math.sqrt(variance));
    }
}

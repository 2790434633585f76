package io.swell.controller.load.pace;

import java.time.Duration;

/**
 * Schedules load reports in rounds. Waking for each of ten reports a second costs the controller more than reading
 * them; reports that arrive together share one wake-up, and a deployment in all of them is decided once.
 *
 * <p>An interval has enough rounds to limit each to some {@link #PROCESSES_PER_ROUND} processes; the identity of a
 * process determines its round. Rounds follow the controller's clock; a process is told how long to wait.
 *
 * <p>A wake-up costs 50 to 150 µs. The price of rounds is that a report may wait 10 ms for the others; urgent ones do
 * not. A single round would bring hundreds of reports at once, and polling would need one more message per report.
 */
public final class ReportRounds {

    static final int PROCESSES_PER_ROUND = 16;

    /** How long a round waits for missing reports after its first one. */
    public static final Duration SPREAD = Duration.ofMillis(10);

    /** Rounds must be farther apart than the reports of one round. */
    private static final long SHORTEST_MICROS = 20_000;

    private ReportRounds() {}

    /**
     * How long a process must wait after a report: the interval if it reported in its round, else from a quarter to
     * five quarters of it.
     *
     * @param process a number that identifies the process
     * @param processes number of reporting processes
     */
    public static Duration untilNext(int process, int processes, long intervalMicros, long nowMicros) {
        long wait = intervalMicros - sinceRound(process, count(processes, intervalMicros), intervalMicros, nowMicros);
        return Duration.ofNanos(1_000 * (wait < intervalMicros / 4 ? wait + intervalMicros : wait));
    }

    /** Number of rounds in an interval. */
    public static int count(int processes, long intervalMicros) {
        return (int) Math.max(1, Math.min(ceilDiv(processes, PROCESSES_PER_ROUND), intervalMicros / SHORTEST_MICROS));
    }

    /** The round of a process. */
    static int of(int process, int rounds) {
        return Math.floorMod(mixed(process), rounds);
    }

    /**
     * Whether a report that arrives now belongs to its process's round, so that decisions can wait for the others: it
     * is within an eighth of the interval of it.
     *
     * @param process a number that identifies the process
     * @param processes number of reporting processes
     */
    public static boolean isInRound(int process, int processes, long intervalMicros, long nowMicros) {
        long since = sinceRound(process, count(processes, intervalMicros), intervalMicros, nowMicros);
        return Math.min(since, intervalMicros - since) <= intervalMicros / 8;
    }

    private static long sinceRound(int process, int rounds, long intervalMicros, long nowMicros) {
        long offset = of(process, rounds) * (intervalMicros / rounds);
        return Math.floorMod(nowMicros - offset, intervalMicros);
    }

    private static long ceilDiv(int dividend, int divisor) {
        return (dividend + divisor - 1L) / divisor;
    }

    /** Spreads neighbouring numbers, since identities of processes may have a pattern. */
    private static int mixed(int number) {
        int mixed = number * 0x9E3779B9;
        return mixed ^ (mixed >>> 16);
    }
}

package io.swell.cli.table;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Determines which period an access log covers completely. A server writes a line when a request has ended, so a log has all requests
 * that ended after its first line. Of the time before, it has only those that lasted long enough, such as WebSockets: that time is
 * unknown, not idle.
 */
final class LoggedTime {

    private static final double SECOND = 1e9;

    /** So much time before the first line, and at most so much of the log's length, hardly changes a result. */
    private static final double HARMLESS_LEAD = 60 * SECOND;

    private static final double HARMLESS_SHARE = 0.05;

    /** A pause is reported if it is this long, this many times the mean of the others, and this share of the log. */
    private static final double LONG_PAUSE = 600 * SECOND;

    private static final double TIMES_USUAL_PAUSE = 1_000;
    private static final double PAUSE_SHARE = 0.2;

    private static final int SAMPLED_DURATIONS = 10_000;

    private LoggedTime() {}

    /**
     * When the first line was written.
     *
     * @param requests arrivals and durations
     */
    static double firstEnd(TimedNumbers requests) {
        return IntStream.range(0, requests.size())
                .mapToDouble(i -> requests.nanos(i) + requests.number(i) * SECOND)
                .min()
                .orElse(0);
    }

    /**
     * The same for a log without durations: a line that is older than both of its neighbours was written between them.
     *
     * @param lines in the order of the file
     */
    static double firstWritten(TimedNumbers lines) {
        int last = lines.size() - 1;
        return IntStream.rangeClosed(0, last)
                .mapToDouble(i -> Math.max(
                        lines.nanos(i), Math.min(lines.nanos(Math.max(0, i - 1)), lines.nanos(Math.min(last, i + 1)))))
                .min()
                .orElse(0);
    }

    /**
     * Lets requests that began long before the first line begin with the log, for the rest of their duration.
     *
     * @param requests arrivals and durations, sorted
     */
    static void cutBefore(double firstLine, TimedNumbers requests, Consumer<String> warnings) {
        double length = requests.nanos(requests.size() - 1) - firstLine;
        double lead = Math.max(2 * medianDuration(requests), Math.min(HARMLESS_LEAD, HARMLESS_SHARE * length));
        int early = 0;
        while (requests.nanos(early) < firstLine - lead && early < requests.size() - 1) {
            early++;
        }
        if (early > 0) {
            double begin = Math.min(firstLine, requests.nanos(early));
            warnings.accept(String.format(
                    Locale.ROOT,
                    "%,d %s up to %,.0f s before the first line; the log does not cover that time, so it is not simulated",
                    early,
                    early == 1 ? "request began" : "requests began",
                    (firstLine - requests.nanos(0)) / SECOND));
            for (int i = 0; i < early; i++) {
                requests.set(i, begin, Math.max(0, requests.number(i) - (begin - requests.nanos(i)) / SECOND));
            }
        }
    }

    /** A missing file among rotated ones looks like a quiet night, so only the user can tell. */
    static void warnOfPause(TimedNumbers requests, Consumer<String> warnings) {
        int last = requests.size() - 1;
        int before = 0;
        double pause = 0;
        for (int i = 0; i < last; i++) {
            if (requests.nanos(i + 1) - requests.nanos(i) > pause) {
                pause = requests.nanos(i + 1) - requests.nanos(i);
                before = i;
            }
        }
        double length = requests.nanos(last) - requests.nanos(0);
        double usual = last > 1 ? (length - pause) / (last - 1) : length;
        if (pause >= Math.max(LONG_PAUSE, Math.max(TIMES_USUAL_PAUSE * usual, PAUSE_SHARE * length))) {
            warnings.accept("no request from " + time(requests, before) + " to " + time(requests, before + 1)
                    + ", which is simulated as idle; if lines are missing there, simulate each part alone");
        }
    }

    private static Instant time(TimedNumbers requests, int index) {
        return Instant.ofEpochMilli(requests.epochMillis(requests.nanos(index))).truncatedTo(ChronoUnit.SECONDS);
    }

    private static double medianDuration(TimedNumbers requests) {
        int step = 1 + requests.size() / SAMPLED_DURATIONS;
        double[] sample = IntStream.iterate(0, i -> i < requests.size(), i -> i + step)
                .mapToDouble(requests::number)
                .sorted()
                .toArray();
        return sample[(sample.length - 1) / 2] * SECOND;
    }
}

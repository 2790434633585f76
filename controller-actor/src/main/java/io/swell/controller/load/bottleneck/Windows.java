package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.KeptTotals;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides a deployment's recent load into the {@link ThroughputWindow}s that bottleneck detection compares. A window ends after some seconds,
 * and when the number of replicas or the saturation changes. It never ends because of the requests at once: long requests raise that
 * number, so windows chosen by it would show a bottleneck in any load.
 */
final class Windows {

    private static final int MOST = 48;
    private static final int USUAL_ANSWERS = 30;
    private static final long LONGEST_MICROS = 30_000_000;

    /** Newest first. */
    private final List<ThroughputWindow> closed = new ArrayList<>(0);

    private final KeptTotals latest = new KeptTotals();
    private @Nullable Totals start;
    private boolean isSaturated;

    /** How many windows have closed since replicas were last added. */
    private int sinceGrowth = MOST;

    /**
     * Takes in the present totals, and returns how many windows they closed.
     *
     * @param usualMicros length of a window that has enough answers
     */
    int add(Totals now, long usualMicros) {
        if (start == null) {
            noteGrowth(now);
            begin(now);
            return 0;
        }
        Totals last = latest.get();
        boolean isIdle = now.queued() + now.working() == 0;
        if (now.atMicros() == last.atMicros() || !(isIdle || now.hasNewsSince(last))) {
            return 0;
        }
        int ended = 0;
        boolean changed = now.replicas() != last.replicas() || now.isSaturated() != last.isSaturated();
        if (changed && last.atMicros() > start.atMicros()) {
            close(start, last);
            ended++;
        }
        noteGrowth(now);
        isSaturated &= now.isSaturated();
        latest.set(now);
        long micros = now.atMicros() - start.atMicros();
        boolean hasAnswers = now.answers() - start.answers() >= USUAL_ANSWERS;
        if (changed || micros >= (hasAnswers ? usualMicros : LONGEST_MICROS)) {
            close(start, now);
            ended++;
        }
        return ended;
    }

    private void noteGrowth(Totals now) {
        if (!latest.isEmpty() && now.replicas() > latest.get().replicas()) {
            sinceGrowth = 0;
        }
    }

    private void begin(Totals at) {
        start = at;
        latest.set(at);
        isSaturated = at.isSaturated();
    }

    private void close(Totals from, Totals to) {
        closed.add(0, ThroughputWindow.between(from, to, isSaturated));
        sinceGrowth = Math.min(MOST, sinceGrowth + 1);
        if (closed.size() > MOST) {
            closed.remove(MOST);
        }
        begin(to);
    }

    /** Drops the open window, whose counts are incomplete. */
    void interrupt() {
        start = null;
    }

    /** Leaves nothing to compare with, but still something to show. */
    void keepNewest() {
        closed.subList(Math.min(1, closed.size()), closed.size()).clear();
    }

    void clear() {
        closed.clear();
    }

    /** The newest windows. */
    List<ThroughputWindow> newest(int count) {
        return closed.subList(0, Math.min(count, closed.size()));
    }

    /** The newest windows that together have so many seconds and answers; none if all of them do not. */
    List<ThroughputWindow> newest(double seconds, int answers) {
        ThroughputWindow sum = ThroughputWindow.EMPTY;
        for (int age = 0; age < closed.size(); age++) {
            sum = sum.plus(closed.get(age));
            if (sum.has(seconds, answers)) {
                return newest(age + 1);
            }
        }
        return List.of();
    }

    /** The windows from an age on that last so long together, or all of them. The newest has the age 0. */
    List<ThroughputWindow> lasting(int age, double seconds) {
        int end = age;
        for (double sum = 0; end < closed.size() && sum < seconds; end++) {
            sum += closed.get(end).seconds();
        }
        return closed.subList(age, end);
    }

    /** The last 20 s or more. */
    ThroughputWindow recent() {
        return ThroughputWindow.sum(lasting(0, UsualTime.RECENT_SECONDS));
    }

    /** The windows of so long a time that are from before the latest replicas were added. */
    Stream<ThroughputWindow> beforeGrowth(double seconds) {
        return lasting(0, seconds).stream().skip(sinceGrowth);
    }
}

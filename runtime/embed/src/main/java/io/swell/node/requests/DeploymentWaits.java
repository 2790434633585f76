package io.swell.node.requests;

import io.swell.shared.load.WaitHistogram;
import io.swell.shared.protocol.NotableRequests.Waits;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The waits of one deployment's requests in the last hour, in steps of 20 s, and of a minute for those older than five
 * minutes. Any thread may {@link #count}; all other methods need the caller's lock.
 *
 * <p>Takes at most 29 KB, and 5 KB if requests wait less than 1 ms.
 */
final class DeploymentWaits {

    static final int STEP_MILLIS = 20_000;

    private static final int MINUTE_MILLIS = 60_000;
    private static final int SHORT_STEPS_MILLIS = 5 * MINUTE_MILLIS;
    private static final int MEMORY_MILLIS = 60 * MINUTE_MILLIS;

    /** Counts of the present step. */
    private final AtomicIntegerArray counts = new AtomicIntegerArray(WaitHistogram.BUCKETS);

    private final Deque<Waits> steps = new ArrayDeque<>();
    private final Deque<Waits> minutes = new ArrayDeque<>();
    private long startMillis;

    DeploymentWaits(long nowMillis) {
        startMillis = nowMillis - nowMillis % STEP_MILLIS;
    }

    void count(long waitedNanos, int requests) {
        counts.addAndGet(WaitHistogram.bucket(waitedNanos), requests);
    }

    /** Begins the step that this time is in. */
    void turnStep(long nowMillis) {
        takeCounts();
        startMillis = nowMillis - nowMillis % STEP_MILLIS;
        // After the clock was set back, later steps would keep all others from being removed.
        steps.removeIf(step -> step.startMillis() > nowMillis);
        minutes.removeIf(minute -> minute.startMillis() > nowMillis);
        while (!steps.isEmpty() && steps.element().startMillis() < nowMillis - SHORT_STEPS_MILLIS) {
            Waits old = steps.remove();
            add(minutes, new Waits(old.startMillis() - old.startMillis() % MINUTE_MILLIS, MINUTE_MILLIS, old.counts()));
        }
        while (!minutes.isEmpty() && minutes.element().startMillis() < nowMillis - MEMORY_MILLIS) {
            minutes.remove();
        }
    }

    /** Oldest first, up to now. */
    List<Waits> all() {
        takeCounts();
        return Stream.concat(minutes.stream(), steps.stream()).toList();
    }

    private void takeCounts() {
        int[] taken = new int[WaitHistogram.BUCKETS];
        int length = 0;
        for (int i = 0; i < taken.length; i++) {
            if (counts.get(i) > 0) {
                taken[i] = counts.getAndSet(i, 0);
                length = i + 1;
            }
        }
        if (length > 0) {
            add(steps, new Waits(startMillis, STEP_MILLIS, Arrays.copyOf(taken, length)));
        }
    }

    /** Adds counts to the last step if they are of the same time, or else as a new step. */
    private static void add(Deque<Waits> steps, Waits more) {
        @Nullable Waits last = steps.peekLast();
        if (last == null || last.startMillis() != more.startMillis()) {
            steps.add(more);
            return;
        }
        int[] sum = Arrays.copyOf(last.counts(), Math.max(last.counts().length, more.counts().length));
        for (int i = 0; i < more.counts().length; i++) {
            sum[i] += more.counts()[i];
        }
        steps.removeLast();
        steps.add(new Waits(last.startMillis(), last.stepMillis(), sum));
    }
}

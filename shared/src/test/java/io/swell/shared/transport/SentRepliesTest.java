package io.swell.shared.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SentRepliesTest implements SentReplies.Receiver {

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Map<Long, Long> counters = new HashMap<>();
    private final List<Long> reports = new ArrayList<>();
    private final Outlet outlet = new Outlet(
            new Outlet.Limits(1_000, 1_000), it -> tasks.add(() -> it.confirmed(it.sent())), new AtomicLong());
    private final SentReplies sent = new SentReplies(outlet, this);
    private int silences;
    private boolean isGone;

    @Override
    public CompletionStage<Long> arrived(long counter) {
        return silences-- > 0
                ? CompletableFuture.failedFuture(new TimeoutException())
                : CompletableFuture.completedFuture(counters.getOrDefault(counter, 0L));
    }

    @Override
    public boolean isGone() {
        return isGone;
    }

    @Override
    public void later(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void missed(long replies) {
        reports.add(replies);
    }

    private void send(int arriving, int lost) {
        for (int i = 0; i < arriving + lost; i++) {
            counters.merge(sent.count("reply").counter(), i < arriving ? 1L : 0L, Long::sum);
        }
    }

    private void settle() {
        for (int i = 0; i < 100 && !tasks.isEmpty(); i++) {
            tasks.remove().run();
        }
        assertThat(tasks).isEmpty();
    }

    @Test
    void eachLossIsReportedOnceAlthoughQuestionsAreLost() {
        silences = 2;
        send(5, 3);
        tasks.remove().run();
        send(7, 2);
        settle();
        send(4, 0);
        settle();
        send(0, 1);
        settle();

        assertThat(reports).containsExactly(3L, 2L, 1L);
    }

    @Test
    void aRemovedProcessIsNotAskedForEver() {
        silences = Integer.MAX_VALUE;
        send(1, 1);
        isGone = true;
        settle();

        assertThat(reports).isEmpty();
    }
}

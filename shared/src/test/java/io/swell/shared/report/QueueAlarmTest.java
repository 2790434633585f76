package io.swell.shared.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.report.QueueAlarm.Queue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With a goal of 500 ms, and a queue that began at time 0. */
final class QueueAlarmTest {

    private static final long MILLI = 1_000_000;

    private final QueueAlarm alarm = new QueueAlarm();

    private List<Long> rings(Queue queue, long fromMillis, long toMillis) {
        List<Long> millis = new ArrayList<>();
        for (long now = fromMillis; now < toMillis; now++) {
            if (alarm.rings(queue, 500 * MILLI, now * MILLI)) {
                millis.add(now);
            }
        }
        return millis;
    }

    @Test
    void ringsSoonForABatchAndEverMoreSeldomWhileNoActorComes() {
        Queue batch = new Queue(1, 100, 200 * MILLI, 0);

        assertThat(rings(batch, 0, 1_000)).startsWith(10L, 30L, 60L).hasSizeLessThan(10);
        assertThat(rings(batch, 1_000, 60_000)).hasSizeBetween(11, 17);
    }

    @Test
    void ringsAgainAtOnceWhenActorsHaveComeOrTheQueueHasGrown() {
        rings(new Queue(1, 100, 200 * MILLI, 0), 0, 30_000);
        assertThat(rings(new Queue(8, 100, 200 * MILLI, 0), 30_000, 30_015)).hasSize(1);

        rings(new Queue(8, 100, 200 * MILLI, 0), 30_015, 60_000);
        assertThat(rings(new Queue(8, 200, 200 * MILLI, 0), 60_000, 60_015)).hasSize(1);
    }

    @Test
    void aShortQueueRingsOnlyOnceItsFirstMessageHasWaitedForHalfTheToleratedTime() {
        assertThat(rings(new Queue(1, 3, 20 * MILLI, 0), 0, 400)).containsExactly(175L, 350L);
    }
}

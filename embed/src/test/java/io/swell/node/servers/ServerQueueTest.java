package io.swell.node.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.server.ServerLoad.Usage;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ServerQueueTest {

    private static final long MILLIS = 1_000_000;

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private long now;
    private final ServerQueue queue = new ServerQueue(tasks::add, () -> now);

    private Usage sampleFor(long millis) {
        Usage latest = new Usage(0, 0, 0);
        for (long end = now + millis * MILLIS; now < end; now += 50 * MILLIS) {
            latest = queue.sample(now, 0.05);
        }
        return latest;
    }

    @Test
    void aRequestHasWaitedAboutAsLongAsTheTasksBeforeAndBehindIt() {
        queue.readWith(() -> new Usage(10, 10, 30 + tasks.size()));

        assertThat(sampleFor(800).waiting()).isEqualTo(30);
        tasks.remove().run();

        assertThat(queue.left(now)).isEqualTo(775 * MILLIS);
    }

    @Test
    void anExecutorWithoutAQueueGetsNoTaskAndCausesNoWait() {
        queue.readWith(() -> new Usage(10, 9, 0));

        sampleFor(1_000);

        assertThat(tasks).isEmpty();
        assertThat(queue.left(now)).isZero();
    }

    @Test
    void aStalledExecutorGetsFewTasks() {
        queue.readWith(() -> new Usage(10, 10, 1_000));

        sampleFor(3_600_000);

        assertThat(tasks).hasSizeLessThan(200);
    }

    @Test
    void theLengthOfAQueueThatCannotBeReadFollowsFromItsWait() {
        Usage latest = new Usage(0, 0, 0);
        for (int tick = 0; tick < 100; tick++) {
            if (tasks.size() == 8) { // after 0.4 s
                tasks.remove().run();
            }
            for (int request = 0; request < 5; request++) { // 100 a second
                queue.left(now);
            }
            latest = sampleFor(50);
        }

        assertThat(latest.waiting()).isBetween(36, 42);
    }
}

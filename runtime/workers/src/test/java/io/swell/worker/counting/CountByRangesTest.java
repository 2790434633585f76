package io.swell.worker.counting;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import io.swell.worker.counting.CountByRanges.Part;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class CountByRangesTest {

    /** A queue whose keys are the set bits. */
    private static final class Queue {
        final BitSet jobs = new BitSet();
        final CountByRanges<Integer> counter = new CountByRanges<>();
        final int part;
        int read;

        Queue(int part) {
            this.part = part;
        }

        long count() {
            read = 0;
            return counter.count((after, upTo) -> {
                int[] keys = jobs.stream()
                        .dropWhile(key -> after != null && key <= after)
                        .takeWhile(key -> upTo == null || key <= upTo)
                        .limit(part)
                        .toArray();
                read += keys.length;
                return new Part<>(keys.length, keys.length == part ? keys[part - 1] : null);
            });
        }
    }

    @Test
    void isExactWhileJobsLeaveAtTheFrontAndArriveAtTheEnd() {
        Seeds.check(50, random -> {
            Queue queue = new Queue(Seeds.between(random, 5, 50));
            queue.jobs.set(0); // nobody can take this one
            int front = 1;
            int end = 1;
            for (int step = 0; step < 30; step++) {
                int added = Seeds.between(random, 0, 200);
                queue.jobs.set(end, end + added);
                end += added;
                int taken = Math.min(end - front, Seeds.between(random, 0, 150));
                queue.jobs.clear(front, front + taken);
                front += taken;

                assertThat(queue.count()).isEqualTo(queue.jobs.cardinality());
            }
        });
    }

    @Test
    void readsLittleOfALongQueue() {
        Queue queue = new Queue(50);
        queue.jobs.set(0, 10_000);
        queue.count();
        queue.jobs.clear(0, 20);
        queue.jobs.set(10_000, 10_030);

        assertThat(queue.count()).isEqualTo(10_010);
        assertThat(queue.read).isLessThanOrEqualTo(5 * 50);
    }

    @Test
    void findsChangesInTheMiddleWithinOneTurn() {
        Seeds.check(50, random -> {
            Queue queue = new Queue(20);
            random.ints(300, 0, 1_000).forEach(queue.jobs::set);
            queue.count();
            random.ints(Seeds.between(random, 1, 100), 0, 1_000).forEach(queue.jobs::flip);
            for (int i = 0; i < 30; i++) {
                queue.count();
            }

            assertThat(queue.count()).isEqualTo(queue.jobs.cardinality());
        });
    }

    @Test
    void seesAPurgeAtOnce() {
        Queue queue = new Queue(50);
        queue.jobs.set(0, 5_000);
        queue.count();
        queue.jobs.clear();

        assertThat(queue.count()).isZero();
    }

    @Test
    void spreadsAVeryLongCountOverSeveral() {
        Queue queue = new Queue(2);
        queue.jobs.set(0, 1_500);

        assertThat(queue.count()).isEqualTo(1_000);
        assertThat(queue.count()).isEqualTo(1_500);
    }
}

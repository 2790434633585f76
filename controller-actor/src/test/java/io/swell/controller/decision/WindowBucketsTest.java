package io.swell.controller.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowBucketsTest {

    private static final long[] EDGES = {
        Long.MIN_VALUE,
        Integer.MIN_VALUE - 1L,
        Integer.MIN_VALUE,
        Integer.MAX_VALUE,
        Integer.MAX_VALUE + 1L,
        Long.MAX_VALUE
    };

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void keepsValuesOfAnySizeInOrder(long seed) {
        Random random = new Random(seed);
        WindowBuckets buckets = new WindowBuckets();
        List<List<Long>> expected = new ArrayList<>();
        for (int step = 0; step < 3_000; step++) {
            boolean fills = step / 300 % 2 == 0;
            if (expected.isEmpty()
                    || (expected.size() < WindowBuckets.CAPACITY && random.nextInt(4) < (fills ? 3 : 1))) {
                List<Long> bucket = List.of(draw(random), draw(random));
                buckets.add(bucket.get(0), bucket.get(1));
                expected.add(bucket);
            } else {
                buckets.removeOldest();
                expected.remove(0);
            }
            assertThat(content(buckets)).isEqualTo(expected);
        }
    }

    private static long draw(Random random) {
        return random.nextInt(30) == 0 ? EDGES[random.nextInt(EDGES.length)] : random.nextInt();
    }

    private static List<List<Long>> content(WindowBuckets buckets) {
        List<List<Long>> all = new ArrayList<>();
        for (int i = 0; i < buckets.size(); i++) {
            all.add(List.of(buckets.micros(i), buckets.growth(i)));
        }
        return all;
    }
}

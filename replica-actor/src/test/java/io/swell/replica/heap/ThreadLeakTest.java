package io.swell.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ThreadLeakTest {

    private final ThreadLeak leak = new ThreadLeak("shop", 1_000);

    private String after(IntStream counts, String name) {
        return counts.mapToObj(count -> leak.check(
                        IntStream.range(0, count).mapToObj(i -> name + i).toList()))
                .reduce("", (earlier, later) -> later);
    }

    @Test
    void namesThreadsThatKeepGrowing() {
        assertThat(after(IntStream.of(700, 760, 790, 820), "Timer-")).endsWith("at 820, most named Timer-N");
    }

    @Test
    void aLargePoolIsNoLeak() {
        assertThat(after(IntStream.of(10, 900, 900, 905, 900), "pool-")).isEmpty();
    }

    @Test
    void threadsOfBlockingCallsAreNoLeak() {
        assertThat(after(IntStream.of(700, 760, 790, 820), "shop-user-code-")).isEmpty();
    }
}

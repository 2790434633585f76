package io.swell.spring.listeners;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FailingMessagesTest {

    private static final long SECOND = 1_000_000_000;

    private final FailingMessages failing = new FailingMessages();

    private void redeliver(int times, int prefetch) {
        for (int i = 0; i < times; i++) {
            failing.delivered("a", true, prefetch, 0);
        }
    }

    @Test
    void doublesThePrefetchOnlyWhileOtherMessagesCannotPass() {
        redeliver(100, 1);
        assertThat(failing.neededPrefetch(false, 0, 0)).isOne();
        redeliver(1, 1);
        assertThat(failing.neededPrefetch(true, 0, 0)).isEqualTo(2);
        redeliver(1, 2);
        failing.delivered("a", false, 2, 0);
        assertThat(failing.neededPrefetch(true, 0, 0)).isEqualTo(2);
        redeliver(3, 2);
        assertThat(failing.neededPrefetch(true, 0, 0)).isEqualTo(4);
    }

    @Test
    void endsWithTheFailures() {
        redeliver(2, 1);
        assertThat(failing.neededPrefetch(true, SECOND, 6 * SECOND)).isEqualTo(2);
        assertThat(failing.neededPrefetch(true, SECOND, 8 * SECOND)).isOne();
        assertThat(failing.areFailing()).isFalse();
    }

    @Test
    void redeliveriesThatSucceedAreNoFailures() {
        for (int i = 0; i < 10; i++) {
            redeliver(1, 1);
            failing.succeeded("a");
        }

        assertThat(failing.neededPrefetch(true, 0, 0)).isOne();
    }
}

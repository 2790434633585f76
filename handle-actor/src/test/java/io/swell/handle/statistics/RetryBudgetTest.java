package io.swell.handle.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetryBudgetTest {

    private static final long SECOND = 1_000_000_000;

    private final RetryBudget budget = new RetryBudget();

    private int withdrawAll(double share, long now) {
        int retries = 0;
        while (budget.withdraw(share, now)) {
            retries++;
        }
        return retries;
    }

    @Test
    void allowsAShareOfTheCallsAndTenASecond() {
        int retries = 0;
        for (long now = -55 * SECOND; now < 55 * SECOND; now += SECOND / 100) {
            budget.deposit(now);
            retries += withdrawAll(0.2, now);
        }

        assertThat(retries).isBetween(11_000 / 5 + 900, 11_000 / 5 + 1_100);
    }

    @Test
    void forgetsOldCalls() {
        for (int i = 0; i < 1_000; i++) {
            budget.deposit(0);
        }

        assertThat(withdrawAll(0.2, 11 * SECOND)).isEqualTo(100);
    }

    @Test
    void aShareOfZeroAllowsNothing() {
        assertThat(withdrawAll(0, 0)).isZero();
    }
}

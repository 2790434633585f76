package io.swell.postgres;

import static io.swell.postgres.Jobs.job;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class LookaheadTest {

    private final Lookahead lookahead = new Lookahead();

    @Test
    void takesNothingAheadOfJobsOfMoreThanTenMilliseconds() {
        Seeds.check(20, random -> {
            long now = random.nextLong();
            for (int job = 0; job < 100; job++) {
                now += MILLISECONDS.toNanos(Seeds.between(random, 0, 1_000));
                lookahead.ended(now - MILLISECONDS.toNanos(Seeds.between(random, 11, 60_000)), now);

                assertThat(lookahead.wanted(now)).isZero();
            }
        });
    }

    @Test
    void growsWithShortJobsAndEndsWithAPause() {
        for (int job = 0; job < 100; job++) {
            lookahead.ended(0, 1);
        }
        assertThat(lookahead.wanted(1)).isEqualTo(32);

        lookahead.ended(0, MILLISECONDS.toNanos(20));
        assertThat(lookahead.wanted(MILLISECONDS.toNanos(20))).isEqualTo(16);
        assertThat(lookahead.wanted(MILLISECONDS.toNanos(600))).isZero();
    }

    @Test
    void givesBackWhatHasNotBegunSoon() {
        lookahead.addAll(List.of(job(1, 1), job(2, 1)), 0);

        assertThat(lookahead.remove(1)).containsExactly(job(1, 1));
        assertThat(lookahead.removeStale(MILLISECONDS.toNanos(400))).isEmpty();
        assertThat(lookahead.removeStale(MILLISECONDS.toNanos(600))).containsExactly(job(2, 1));
        assertThat(lookahead.remove(1)).isEmpty();
    }
}

package io.swell.handle.actor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TakerLinkTest {

    private static final long SECOND = 1_000_000_000;

    private final TakerLink<String> link = new TakerLink<>(0);

    TakerLinkTest() {
        link.sent("first", 10, 0);
        link.sent("second", 10, 0);
    }

    @Test
    void aTakerThatLeavesGetsNoMoreAndIsReplacedOnceItsMessagesHaveEnded() {
        assertThat(link.takesMore(0)).isTrue();
        link.leaves();

        assertThat(link.confirmed(2, 1, SECOND)).containsExactly("first", "second");
        assertThat(link.takesMore(SECOND)).isFalse();
        assertThat(link.isSpent(SECOND)).isFalse();

        assertThat(link.confirmed(2, 2, SECOND)).isEmpty();
        assertThat(link.isSpent(SECOND)).isTrue();
    }

    @Test
    void aTakerThatHasLeftIsNotAwaited() {
        link.confirmed(1, 0, 0);
        link.leaves();

        assertThat(link.isSpent(2 * SECOND)).isTrue();
        assertThat(link.unconfirmed()).containsExactly("second");
    }

    @Test
    void withoutReceiptsNoFurtherPieceIsPutAtRisk() {
        link.confirmed(2, 0, 0);

        assertThat(link.takesMore(2 * SECOND)).isFalse();
        assertThat(link.isSpent(9 * SECOND)).isFalse();
        assertThat(link.isSpent(11 * SECOND)).isTrue();
    }

    @Test
    void aSilentTakerWithoutMessagesIsReplacedAtOnceAndOneThatAnswersStays() {
        link.confirmed(2, 2, 0);
        assertThat(link.isSpent(2 * SECOND)).isTrue();

        link.confirmed(2, 2, 2 * SECOND);
        assertThat(link.isSpent(2 * SECOND)).isFalse();
        assertThat(link.takesMore(2 * SECOND)).isTrue();
    }

    @Test
    void piecesThatNeverArriveAreRepeatedAndThenGivenUp() {
        int repeats = 0;
        for (long now = SECOND; now <= 10 * SECOND; now += SECOND) {
            link.confirmed(0, 0, now);
            repeats += link.repeat(now).size();
            assertThat(link.isSpent(now)).isFalse();
        }

        assertThat(repeats).isEqualTo(3 * 2);
        link.confirmed(0, 0, 11 * SECOND);
        assertThat(link.isSpent(11 * SECOND)).isTrue();
    }
}

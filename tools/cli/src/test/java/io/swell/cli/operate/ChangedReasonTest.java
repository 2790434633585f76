package io.swell.cli.operate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChangedReasonTest {

    private static final String FIRST = "scaled 1 → 4: sized for 20 requests; a replica starts in 2 s; 0.0 % were late";

    @Test
    void leavesOutTheClausesOfThePreviousReason() {
        assertThat(ChangedReason.of(
                        FIRST, "scaled 4 → 9: sized for 45 requests; a replica starts in 2 s; 0.0 % were late"))
                .isEqualTo("scaled 4 → 9: sized for 45 requests; …");
        assertThat(ChangedReason.of(FIRST, "holds 4: sized for 20 requests; a replica starts in 3 s; 0.0 % were late"))
                .isEqualTo("holds 4: …; a replica starts in 3 s; …");
    }

    @Test
    void keepsParenthesesInPairs() {
        String previous = "holds 2: wants 2 (sized for 8; 0.0 % were late)";

        assertThat(ChangedReason.of(previous, "scaled 2 → 3: wants 3 (sized for 12; 0.0 % were late)"))
                .isEqualTo("scaled 2 → 3: wants 3 (sized for 12; …)");
        assertThat(ChangedReason.of(previous, "holds 2: wants 2 (sized for 8; 0.4 % were late)"))
                .isEqualTo("holds 2: …; 0.4 % were late");
    }

    @Test
    void aReasonRepeatsIfOnlyItsHeadlineIsNew() {
        assertThat(ChangedReason.repeats(FIRST, FIRST.replace("scaled 1 → 4", "holds 4")))
                .isTrue();
        assertThat(ChangedReason.repeats(FIRST, FIRST.replace("2 s", "3 s"))).isFalse();
        assertThat(ChangedReason.repeats("", FIRST)).isFalse();
    }

    @Test
    void keepsAReasonThatIsAllNew() {
        assertThat(ChangedReason.of("", FIRST)).isEqualTo(FIRST);
        assertThat(ChangedReason.of(FIRST, "holds 4: paused manually")).isEqualTo("holds 4: paused manually");
        assertThat(ChangedReason.of(FIRST, "no decision yet")).isEqualTo("no decision yet");
    }
}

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
    void keepsAReasonThatIsAllNew() {
        assertThat(ChangedReason.of("", FIRST)).isEqualTo(FIRST);
        assertThat(ChangedReason.of(FIRST, "holds 4: paused manually")).isEqualTo("holds 4: paused manually");
        assertThat(ChangedReason.of(FIRST, "no decision yet")).isEqualTo("no decision yet");
    }
}

package io.swell.handle.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ControllerAbsenceTest {

    private static final Instant BEGINNING = Instant.parse("2026-03-01T12:00:00Z");

    private Instant now = BEGINNING;
    private final ControllerAbsence absence = new ControllerAbsence(() -> now);

    @Test
    void beginsWithTheFirstUnansweredReportAndEndsWithAnAnswer() {
        report(1);
        absence.reportAnswered();
        report(60);

        assertThat(absence.length()).isEqualTo(Duration.ofSeconds(60));
        assertThat(absence.inWords().orElseThrow()).contains("since 2026-03-01T12:00:01Z", "calls and jobs go on");

        absence.reportAnswered();
        assertThat(absence.since()).isEmpty();
        assertThat(absence.length()).isZero();
    }

    @Test
    void aPauseOfThisNodeIsNoAbsence() {
        report(1);
        now = now.plusSeconds(600);
        report(1);

        assertThat(absence.since()).isEmpty();
    }

    private void report(int times) {
        for (int report = 0; report < times; report++) {
            absence.reportSent();
            now = now.plusSeconds(1);
        }
    }
}

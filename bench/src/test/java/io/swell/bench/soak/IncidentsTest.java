package io.swell.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.bench.soak.SoakLoad.Failure;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class IncidentsTest {

    private final Incidents incidents = new Incidents();

    private static Failure failure(String kind, int beganSecond, int endedSecond) {
        return new Failure(kind, 1, Instant.ofEpochSecond(beganSecond), Instant.ofEpochSecond(endedSecond), "");
    }

    @Test
    void aKillExcusesOnlyCallsThatBeganBeforeItCouldBeNoticed() {
        incidents.killed(7, Instant.ofEpochSecond(100));

        assertThat(incidents.wasOnItsWayTo(7, failure("waiting", 101, 110))).isTrue();
        assertThat(incidents.wasOnItsWayTo(7, failure("waiting", 103, 110))).isFalse();
        assertThat(incidents.wasOnItsWayTo(8, failure("waiting", 101, 110))).isFalse();
    }

    @Test
    void aStallExcusesOnlyTimeoutsOfTheCallsThatItHeldUp() {
        incidents.delayed(Instant.ofEpochSecond(100), Instant.ofEpochSecond(140), "web"::equals);

        assertThat(incidents.outlasted(failure("web", 105, 135))).isTrue();
        assertThat(incidents.outlasted(failure("web", 105, 106))).isFalse();
        assertThat(incidents.outlasted(failure("web", 141, 201))).isFalse();
        assertThat(incidents.outlasted(failure("web", 30, 90))).isFalse();
        assertThat(incidents.outlasted(failure("waiting", 105, 135))).isFalse();
    }
}

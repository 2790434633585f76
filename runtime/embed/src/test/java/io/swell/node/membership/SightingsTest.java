package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SightingsTest {

    private final Sightings<String> sightings = new Sightings<>(Duration.ofSeconds(25));

    @Test
    void aNodeCountsOnceItHasBeenSeenLongEnough() {
        assertThat(sightings.isCertain("n", 0)).isFalse();
        assertThat(sightings.isCertain("n", 24_999)).isFalse();
        assertThat(sightings.isCertain("n", 25_000)).isTrue();
    }

    @Test
    void aNodeThatWasSilentOrAMemberIsSeenForTheFirstTimeAgain() {
        sightings.isCertain("silent", 0);
        sightings.isCertain("member", 0);
        sightings.end("member");

        assertThat(sightings.isCertain("silent", 30_001)).isFalse();
        assertThat(sightings.isCertain("member", 25_000)).isFalse();
    }

    @Test
    void forgetsNodesThatAreNotSeenAnyMore() {
        sightings.isCertain("n", 0);

        assertThat(sightings.areAny(30_000)).isTrue();
        assertThat(sightings.areAny(30_001)).isFalse();
    }
}

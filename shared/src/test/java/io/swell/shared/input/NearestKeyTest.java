package io.swell.shared.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NearestKeyTest {

    private static final List<String> KEYS = List.of("min-replicas", "max-replicas", "initial-replicas", "policy");

    @ParameterizedTest(name = "{0} is nearest to {1}")
    @CsvSource({
        "max-replica, max-replicas",
        "max_replicas, max-replicas",
        "minreplicas, min-replicas",
        "mix-replicas, max-replicas",
        "polcy, policy",
        "inital-replicas, initial-replicas",
        "POLICY, policy",
        "initial, initial-replicas",
    })
    void findsTheNearestKey(String typed, String meant) {
        assertThat(NearestKey.to(typed, KEYS)).contains(meant);
    }

    @ParameterizedTest(name = "{0} is {1}")
    @CsvSource({
        "target_ongoing_requests, target-ongoing-requests",
        "look_back_period_s, look-back-period",
        "minReplicas, min-replicas",
        "smoothing_factor, upscaling-factor",
        "min-replica, ",
    })
    void findsTheKeyThatHasAnotherNameInOtherAutoscalers(String theirs, String ours) {
        List<String> keys = List.of("min-replicas", "target-ongoing-requests", "look-back-period", "upscaling-factor");
        assertThat(NearestKey.same(theirs, keys)).isEqualTo(Optional.ofNullable(ours));
    }

    @ParameterizedTest(name = "{0} to {1} takes {2}")
    @CsvSource({"kitten, sitting, 3", "'', abc, 3", "abc, '', 3", "same, same, 0", "ab, ba, 2"})
    void countsTheLettersToChange(String from, String to, int distance) {
        assertThat(NearestKey.distance(from, to)).isEqualTo(distance);
    }

    @Test
    void findsNamesOnlyIfTheyAreNear() {
        assertThat(NearestKey.near("sumarizr", List.of("indexer", "summarizer")))
                .contains("summarizer");
        assertThat(NearestKey.near("billing", List.of("indexer", "summarizer"))).isEmpty();
    }

    @Test
    void aNameIsNearIfItsDistanceIsAtMostTwo() {
        List<String> words = List.of("", "a", "ab", "ba", "abc", "cab", "abcd", "badc", "bcde", "xxabcd", "axbxcx");

        for (String one : words) {
            for (String other : words) {
                assertThat(NearestKey.near(one, List.of(other)).isPresent())
                        .as("%s and %s", one, other)
                        .isEqualTo(NearestKey.distance(one, other) <= 2);
            }
        }
    }

    @Test
    void findsNothingWithoutKeys() {
        assertThat(NearestKey.to("anything", List.of())).isEmpty();
    }
}

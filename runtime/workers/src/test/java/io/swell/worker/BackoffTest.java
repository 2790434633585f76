package io.swell.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {

    @ParameterizedTest
    @CsvSource({"0, 15", "1, 15", "2, 30", "3, 60", "8, 1920", "9, 3600", "9223372036854775807, 3600"})
    void doublesUpToTheLongestAndSpreadsOverAQuarterBelow(long attempt, long seconds) {
        SplittableRandom random = new SplittableRandom(1);

        List<Double> shares = Stream.generate(
                        () -> Backoff.DEFAULT.after(attempt, random).toMillis() / (seconds * 1e3))
                .limit(200)
                .sorted()
                .toList();

        assertThat(shares.get(0)).isBetween(0.75, 0.77);
        assertThat(shares.get(199)).isBetween(0.98, 1.0);
    }

    @Test
    void refusesTimesThatCannotWork() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(Duration.ZERO, Duration.ofSeconds(1)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Backoff(Duration.ofSeconds(2), Duration.ofSeconds(1)));
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(Duration.ofSeconds(2), Duration.ofDays(366)));
    }
}

package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class LongestJobTest {

    private static Config with(String settings) {
        return ConfigFactory.load(ConfigFactory.parseString(settings));
    }

    /** As a node passes its configuration to a process that it starts. */
    private static Config passedOn(Config config) {
        return with(
                LongestJob.withoutDefaults(config.withOnlyPath("swell")).root().render());
    }

    @Test
    void theDefaultIsNotWrittenEvenInAProcessThatGetsItAsText() {
        assertThat(LongestJob.written(with(""))).isEmpty();
        assertThat(LongestJob.written(passedOn(with("")))).isEmpty();
    }

    @Test
    void theSameValueCountsOnceItIsWritten() {
        assertThat(LongestJob.written(passedOn(with("swell.longest-job = 20s"))))
                .contains(Duration.ofSeconds(20));
    }
}

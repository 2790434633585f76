package io.swell.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.Version;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NettyVersionTest {

    @ParameterizedTest
    @CsvSource({
        "4.1.99.Final, true",
        "4.1.137.Final, true",
        "4.1.138.Final, false",
        "4.2.17.Final, true",
        "4.2.18.Final, false",
        "5.0.0, false"
    })
    void warnsOfVersionsBeforeTheCorrection(String version, boolean warns) {
        assertThat(ServerProvider.smugglesRequests(version)).isEqualTo(warns);
    }

    @Test
    void swellsOwnHasTheCorrection() {
        Version decoder = Objects.requireNonNull(Version.identify().get("netty-codec-http"));

        assertThat(ServerProvider.smugglesRequests(decoder.artifactVersion())).isFalse();
    }
}

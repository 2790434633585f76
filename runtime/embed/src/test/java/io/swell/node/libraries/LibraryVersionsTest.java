package io.swell.node.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryVersionsTest {

    @ParameterizedTest
    @CsvSource({
        "false, 2.6.21, 10.2.10, 2.23.1, 2.13.8",
        "false, 2.7.0, 10.5.3, 2.13.4, 2.13.10",
        "false, 2.10.0, 10.7.0, 2.17.2, 3.8.0",
        "true, 1.0.0, 1.4.2, 2.14.3, 2.13.11",
        "true, 1.10.0-M1+7-0123456789012, 1.0.1, 2.14.3, ''"
    })
    void acceptsVersionsThatWork(boolean isPekko, String version, String http, String jackson, String scala) {
        assertThat(problem(isPekko, version, http, jackson, scala)).isEmpty();
    }

    @Test
    void namesAllThatHasToChangeAtOnce() {
        assertThat(problem(false, "2.6.9", "10.5.3", "2.11.4", "2.12.20").orElseThrow())
                .contains("2.6.21 or newer, but has 2.6.9", "but has 10.5.3", "version 10.2.10")
                .contains("Jackson 2.13 or newer, but has 2.11.4", "Scala 2.13 or 3, but has 2.12.20");
        assertThat(problem(false, "2.6.21", "10.1.15", "2.23.1", "2.13.8")).isPresent();
        assertThat(problem(true, "2.0.0-M4", "1.4.2", "2.23.1", "2.13.18").orElseThrow())
                .startsWith(
                        "Swell needs Pekko 1.x in this build, but has 2.0.0-M4: take io.swell:swell-pekko2 in place");
    }

    @Test
    void eachWayToStartRefusesBeforeItReadsSettings() {
        Config withoutHttp = ConfigFactory.parseString(
                "akka.http.version = null, swell { management.enabled = on, cluster.size = wrong }");
        ActorTestKit kit = ActorTestKit.create(withoutHttp);
        try {
            assertThatThrownBy(() -> Swell.node(withoutHttp)).hasMessageContaining("declare akka-http-core");
            assertThatThrownBy(() -> Swell.node(kit.system())).hasMessageContaining("declare akka-http-core");
            assertThatThrownBy(() -> Swell.get(kit.system())).hasMessageContaining("declare akka-http-core");
        } finally {
            kit.shutdownTestKit();
        }
    }

    @Test
    void aNodeWithoutTheManagementPortNeedsNoHttp() {
        Config withoutHttp = ConfigFactory.load(ConfigFactory.parseString("akka.http.version = null"));

        assertThatCode(() -> LibraryVersions.require(withoutHttp)).doesNotThrowAnyException();
    }

    private static Optional<String> problem(
            boolean isPekko, String version, String http, String jackson, String scala) {
        return new LibraryVersions(isPekko ? "Pekko" : "Akka", version, http, jackson, scala).problem();
    }
}

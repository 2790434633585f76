package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterEntryTest {

    private static Config config(String entries) {
        return ConfigFactory.load(ConfigFactory.parseString(
                "swell.deployments { pricers {}, pdf-writers {} }\nakka.actor.deployment { " + entries + " }"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /office/pricers.router = swell                                    | pricers
            /office/pdfWriters.router = swell                                 | pdf-writers
            "/*/pdf_writers".router = swell                                   | pdf-writers
            "/office/*" { router = swell, deployment = pricers }              | pricers
            /a { router = swell, deployment = pricers }, /b.router = random-pool | pricers
            """)
    void theDeploymentIsTheWrittenOneOrThePoolsName(String entries, String deployment) {
        Config config = config(entries);
        SwellSettings.fromConfig(config);

        assertThat(RouterEntry.allIn(config)).map(RouterEntry::deployment).containsExactly(deployment);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /workers.router = swell                                | write swell.deployments.workers.autoscaling {
            /pricer.router = swell                                 | (nearest: pricers)
            /w { router = swell, nr-of-instances = 20 }            | { max-replicas = 80,
            /w { router = swell, nr-of-instances = 1 }             | { max-replicas = 1,
            /pricers { router = swell, nr-of-instances = some }    | nr-of-instances must be a whole number
            "/office/*".router = swell                             | "/office/*".deployment must be set
            /a { router = swell, deployment = "No name" }          | was: No name
            /a/pricers.router = swell, /b/pricers.router = swell   | /b/pricers would have the same deployment
            """)
    void aPoolWithoutADeploymentOfItsOwnIsRefused(String entries, String problem) {
        assertThatThrownBy(() -> SwellSettings.fromConfig(config(entries)))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nr-of-instances = 7                                                                      | 7
            nr-of-instances = "7"                                                                    | 7
            optimal-size-exploring-resizer.enabled = on                                              | 1
            nr-of-instances = 100, cluster { enabled = on, max-nr-of-instances-per-node = 3 }        | 3
            """)
    void theSizeIsThatOfAkkasPoolOnOneNode(String settings, int size) {
        Config config = config("/pricers { router = swell, " + settings + " }");

        assertThat(RouterEntry.allIn(config).get(0).size(config)).isEqualTo(size);
    }

    @Test
    void acrossNodesOtherSettingsThanDispatcherAndMailboxHaveNoEffect() {
        Config config = config("""
                /a { router = swell, deployment = pricers, cluster.enabled = on, nr-of-instances = 3, mailbox = mine }
                "/a/*".dispatcher = blocking
                """);

        assertThat(RouterEntry.allIn(config).get(0).withoutEffect(config)).containsExactly("nr-of-instances");
    }
}

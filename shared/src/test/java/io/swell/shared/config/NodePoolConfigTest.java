package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodePoolConfigTest {

    private static final String LEAST = "swell.node-pools.general { max-nodes = 10 }";

    @Test
    void thereIsNoPoolUnlessOneIsDeclared() {
        assertThat(Reading.settings().nodePools()).isEmpty();
        assertThat(Reading.settings(LEAST, "swell.node-pools.general = null").nodePools())
                .isEmpty();
    }

    @Test
    void aPoolNeedsOnlyItsMaximum() {
        NodePoolConfig pool = Reading.settings(LEAST).nodePools().get(0);

        assertThat(pool.provider()).isEqualTo("processes");
        assertThat(pool.declaresSize()).isFalse();
        assertThat(pool.minNodes()).isZero();
        assertThat(pool.spare()).isEmpty();
        assertThat(pool.keepEmpty()).isEmpty();
    }

    @Test
    void aStartTimeThatIsNotWrittenStaysAGuessWhenItIsApplied() {
        NodePoolConfig guessed = Reading.settings(LEAST).nodePools().get(0);
        NodePoolConfig written = Reading.settings(LEAST, "swell.node-pools.general.start-time = 60s")
                .nodePools()
                .get(0);

        assertThat(guessed.guessesStartTime()).isTrue();
        assertThat(guessed.startTime()).isEqualTo(written.startTime());
        assertThat(PoolSettingsText.read(written, PoolSettingsText.of(guessed))).isEqualTo(guessed);
        assertThat(PoolSettingsText.read(guessed, PoolSettingsText.of(written))).isEqualTo(written);
    }

    @Test
    void aMaximumOfZeroNeedsNoOtherChange() {
        assertThat(Reading.settings(LEAST, "swell.node-pools.general { min-nodes = 2, spare = 1, max-nodes = 0 }")
                        .nodePools())
                .extracting(NodePoolConfig::maxNodes)
                .containsExactly(0);
    }

    @Test
    void readsEveryKey() {
        assertThat(Reading.settings("""
                                swell.node-pools.gpu {
                                  provider = com.acme.Cloud, provider-config.region = north, resources { cpu = 8, gpu = 1 }
                                  min-nodes = 1, max-nodes = 3, spare = 2, keep-empty = 3s, price-per-hour = 1.5
                                  start-time = 4s, start-timeout = 5s, poll-interval = 6s, call-timeout = 7s
                                  version = 1.10, move-replicas = false, max-retiring = 8
                                }""").nodePools())
                .containsExactly(new NodePoolConfig(
                        "gpu",
                        "com.acme.Cloud",
                        ConfigFactory.parseString("region = north"),
                        new ResourceAmounts(Map.of("cpu", 8.0, "gpu", 1.0)),
                        1,
                        3,
                        OptionalInt.of(2),
                        Optional.of(Duration.ofSeconds(3)),
                        1.5,
                        Duration.ofSeconds(4),
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(6),
                        Duration.ofSeconds(7),
                        "1.10",
                        false,
                        8,
                        /* guessesStartTime= */ false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    max-nodes = null       | max-nodes must be set: it limits what the pool can cost
                    max-nodes = -1         | max-nodes must be from 0 to 1000
                    max-retiring = 0       | max-retiring must be from 1 to 1000
                    version = [1]          | version must be text
                    min-nodes = 11         | max-nodes must not be below min-nodes
                    resources.cpu = auto   | resources.cpu must be a number
                    spare = some           | spare must be auto or a whole number of nodes
                    spare = 11             | spare must not be above max-nodes
                    keep-empty = 120       | keep-empty must be a duration with a unit
                    start-time = soon      | start-time must be a duration with a unit
                    price-per-hour = -1    | price-per-hour must be finite and not negative
                    poll-interval = 1ms    | poll-interval must be from 100ms to 1m
                    max-node = 3           | max-node is not a known key (nearest: max-nodes)
                    """)
    void namesEachBrokenRule(String setting, String problem) {
        assertThat(Reading.problems(LEAST, "swell.node-pools.general." + setting))
                .singleElement()
                .asString()
                .startsWith("swell.node-pools.general." + problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    1    | replica-host.resources.cpu = auto
                    0.25 | replica-host.resources.cpu = 0.25
                    0.5  | node-pools.general.resources { cpu = 0.5, memory = 1GiB }
                    0.5  | node-pools.general.resources.cpu = 0.5, replica-host.resources.cpu = 4
                    1    | node-pools.general = null, replica-host.resources.cpu = 0.25
                    1    | node-pools.general.resources.cpu = 4, replica-host.resources.cpu = 0.25
                    0.5  | node-pools { general.resources.cpu = 0.5, gpu { max-nodes = 1, resources { cpu = 4, gpu = 1 } } }
                    1    | replica-host.resources.cpu = 0.25, deployments.it.resources.cpu = 1
                    1    | replica-host.resources.cpu = 0.25, deployment-defaults.resources.cpu = 1
                    """)
    void aReplicaTakesAWholeNodeOfLessThanOneCpuUnlessItsCpuIsWritten(double cpu, String sizes) {
        assertThat(Reading.settings(LEAST, "swell { deployments.it {}, " + sizes + " }")
                        .deployments()
                        .get(0)
                        .resources()
                        .amounts())
                .isEqualTo(Map.of("cpu", cpu));
    }

    @Test
    void aNodeOfAPoolNeedsAnId() {
        assertThat(Reading.problems("swell.replica-host.pool = general"))
                .containsExactly("swell.replica-host.node-id must be set if pool is");
        assertThat(Reading.settings("swell.replica-host { pool = general, node-id = 4711 }")
                        .replicaHost()
                        .nodeId())
                .isEqualTo("4711");
    }
}

package io.swell.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovalTimesTest {

    private static final String STABLE_AFTER = "akka.cluster.split-brain-resolver.stable-after";

    @ParameterizedTest(name = "{0} nodes: {1} s")
    @CsvSource({"1, 3", "2, 3", "5, 7", "10, 10", "20, 13", "50, 17", "100, 20", "1000, 30"})
    void stableAfterIsWhatAkkaRecommendsForTheClusterSize(int nodes, int seconds) {
        assertThat(RemovalTimes.of(nodes).getDuration(STABLE_AFTER).toSeconds()).isEqualTo(seconds);
    }

    @Test
    void removalTimesFollowTheClusterSizeUnlessTheOperatorSetsThem() {
        assertThat(node("swell.cluster.size = 100").getDuration(STABLE_AFTER)).hasSeconds(20);
        assertThat(node("swell.cluster.size = 100, " + STABLE_AFTER + " = 11s").getDuration(STABLE_AFTER))
                .hasSeconds(11);
    }

    @Test
    void swellNodeConfHasTheRemovalTimesOfTheDefaultClusterSize() {
        Config file = ConfigFactory.parseResources("swell-node.conf");

        assertThat(RemovalTimes.of(5).entrySet())
                .hasSize(2)
                .allSatisfy(time ->
                        assertThat(file.getDuration(time.getKey())).isEqualTo(node("").getDuration(time.getKey())));
    }

    private static Config node(String operators) {
        return NodeMain.withDefaults(ConfigFactory.parseString(operators));
    }
}

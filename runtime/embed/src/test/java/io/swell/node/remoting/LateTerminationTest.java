package io.swell.node.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LateTerminationTest {

    private static final String LARGE = "large-message-destinations = [\"/system/swell-large-messages\"]\n";

    @Test
    void warnsOfSeveralLanesBesideLargeMessages() {
        assertThat(problem(LARGE))
                .hasValueSatisfying(text -> assertThat(text)
                        .contains("3 seconds late", "4 inbound-lanes")
                        .endsWith("Set akka.remote.artery.advanced.inbound-lanes = 1 on all nodes."));
        assertThat(problem(LARGE + "advanced.inbound-lanes = 1")).isEmpty();
        assertThat(problem(LARGE + "advanced.death-watch-notification-flush-timeout = off"))
                .isEmpty();
        assertThat(problem("")).isEmpty();
    }

    @Test
    void settingsOfNodesAndOfTheManualCauseNoDelay() throws IOException {
        assertThat(LateTermination.problem(
                        NodeMain.withDefaults(ConfigFactory.empty()).getConfig("akka.remote.artery")))
                .isEmpty();
        Matcher manual = Pattern.compile("\\n(akka\\.remote\\.artery \\{.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("..", "..", "docs", "integrate", "own-cluster.md")));
        assertThat(manual.find()).isTrue();
        Config documented = ConfigFactory.parseString(manual.group(1)).resolve().getConfig("akka.remote.artery");
        assertThat(documented.getStringList("large-message-destinations")).isNotEmpty();
        assertThat(problem(documented.root().render())).isEmpty();
    }

    /** In a program that sets nothing else. */
    private static Optional<String> problem(String artery) {
        return LateTermination.problem(ConfigFactory.parseString(artery)
                .withFallback(ConfigFactory.defaultReference().getConfig("akka.remote.artery")));
    }
}

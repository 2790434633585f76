package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class JoiningAdviceTest {

    private static final String BOOTSTRAPS_DEFAULTS =
            """
            akka { extensions = [], cluster.seed-nodes = [], discovery.method = "<method>" }
            akka.management.cluster.bootstrap.contact-point-discovery.discovery-method = akka.discovery
            """;

    private static String adviceWith(String setting) {
        return Joining.reason(ConfigFactory.parseString(BOOTSTRAPS_DEFAULTS + setting));
    }

    @Test
    void aProgramThatStartsBootstrapItselfIsNotToldToSetSeedNodes() {
        assertThat(adviceWith("akka.discovery.method = kubernetes-api")).startsWith("discovery has found");
        assertThat(adviceWith("")).startsWith("set akka.cluster.seed-nodes");
    }
}

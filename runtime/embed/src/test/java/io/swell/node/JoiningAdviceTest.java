package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class JoiningAdviceTest {

    private static final String BOOTSTRAPS_DEFAULTS = """
            akka { extensions = [], cluster.seed-nodes = [], discovery.method = "<method>" }
            akka.management.cluster.bootstrap.contact-point-discovery.discovery-method = akka.discovery
            akka.management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr = 2
            akka.cluster.roles = [controller, replica]
            swell.replica-host.pool = ""
            """;

    private static String adviceWith(String setting) {
        return Joining.reason(ConfigFactory.parseString(BOOTSTRAPS_DEFAULTS + setting));
    }

    @Test
    void aProgramThatStartsBootstrapItselfIsNotToldToSetSeedNodes() {
        assertThat(adviceWith("akka.discovery.method = kubernetes-api")).startsWith("discovery has found");
        assertThat(adviceWith("")).startsWith("set akka.cluster.seed-nodes");
    }

    @Test
    void onlyAPoolOfControllersIsToldToBeginWithOneNode() {
        String pod = "akka.discovery.method = kubernetes-api, swell.replica-host.pool = shop\n";
        String key = "akka.management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr";

        assertThat(adviceWith(pod)).endsWith("set " + key + " = 1");
        assertThat(adviceWith(pod + key + " = 1")).doesNotContain(key);
        assertThat(adviceWith(pod + "akka.cluster.roles = [replica]")).doesNotContain(key);
        assertThat(adviceWith("akka.discovery.method = kubernetes-api")).doesNotContain(key);
    }
}

package io.swell.node.services;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import io.swell.shared.config.InvalidConfiguration;
import org.junit.jupiter.api.Test;

class HttpEndpointTest {

    @Test
    void namesTheMissingArtifact() {
        assertThatThrownBy(() ->
                        NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("swell.http.enabled = true"))))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("swell.http.enabled needs the dependency io.swell:swell-http");
    }
}

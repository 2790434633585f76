package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which tests of policies get a deployment's configuration. */
class DeploymentFileTest {

    @TempDir
    private Path folder;

    @Test
    void readsOverSwellsDefaultsOrThoseOfAProcess() throws IOException {
        Path file = Files.writeString(folder.resolve("shop.conf"), "b.autoscaling {}, a.max-ongoing-requests = 2");
        Config process = ConfigFactory.parseString("swell.deployment-defaults.max-ongoing-requests = 9")
                .withFallback(ConfigFactory.defaultReference());

        assertThat(DeploymentFile.read(file))
                .extracting(DeploymentConfig::maxOngoingRequests)
                .containsExactly(2, 5);
        assertThat(DeploymentFile.read(file, process))
                .extracting(DeploymentConfig::maxOngoingRequests)
                .containsExactly(2, 9);
    }
}

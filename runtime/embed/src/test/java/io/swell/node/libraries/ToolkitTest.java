package io.swell.node.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.NodeMain;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ToolkitTest {

    @Test
    void refusesBothBuildsOnOneClassPath(@TempDir Path jar) throws IOException {
        Files.createFile(Files.createDirectories(jar.resolve("META-INF/swell")).resolve(Toolkit.OTHER_PREFIX));

        try (var both = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            assertThat(both.getResource("META-INF/swell/akka")).isNotNull();
            assertThatThrownBy(() -> Toolkit.requireOneBuild(both)).hasMessageContaining("io.swell:swell-pekko");
        }
    }

    @Test
    void refusesSettingsThatItWouldIgnore() {
        assertThatThrownBy(() -> NodeMain.start(node("OTHER.cluster.seed-nodes = [\"OTHER://swell@127.0.0.1:1\"]")))
                .hasMessageContaining("must be named akka.cluster.seed-nodes, since this is Swell for Akka");
    }

    @Test
    void refusesSeedNodesWithTheOtherProtocol() {
        assertThatThrownBy(() -> NodeMain.start(node("akka.cluster.seed-nodes = [\"OTHER://swell@127.0.0.1:1\"]")))
                .hasMessageContaining("must begin with akka://");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "akka.cluster.seed-nodes = [\"akka://a@b:1\"], OTHER.cluster.seed-nodes = [\"OTHER://a@b:1\"]",
                "OTHER { version = 1, cluster.roles = [other] }"
            })
    void acceptsAFileForBothAndAProgramThatUsesBoth(String settings) {
        assertThatCode(() -> Toolkit.requireOwnSettings(node(settings))).doesNotThrowAnyException();
    }

    private static Config node(String settings) {
        return NodeMain.withDefaults(ConfigFactory.parseString(settings.replace("OTHER", Toolkit.OTHER_PREFIX)));
    }
}

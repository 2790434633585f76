package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.node.services.HttpEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the file that the chart renders, and without the library of the HTTP port. */
class PlatformFileTest {

    private static final String ROLES = "akka.cluster.roles";
    private static final String VARIABLES = """
            POD_IP = "::1", POD_ROLE = replica, SERVE_HTTP = "true", SERVE_CALLERS = "true"
            """;

    private Map<String, String> environment = Map.of();

    @BeforeEach
    void mountTheFile(@TempDir Path folder) throws IOException {
        String charts = Files.readString(Path.of("../../deploy/kubernetes/platform.conf"));
        // This module lacks the provider for Kubernetes.
        String text = VARIABLES + charts.replaceAll("(?m)^ *(provider = kubernetes|kubernetes\\.deployment.*)$", "");
        Files.createFile(folder.resolve("application.conf"));
        Path file = Files.writeString(folder.resolve("platform.conf"), text);
        environment = Map.of(NodeMain.PLATFORM_CONFIG, file.toString());
    }

    private Config node(String application) {
        return NodeMain.withDefaults(ConfigFactory.parseString(application), environment);
    }

    @Test
    void anActorNeedsNoHttpPort() {
        Config node = node("swell.deployments.words.autoscaling { max-replicas = 10, slo.wait = 500ms }");

        HttpEndpoint.check(node);
        assertThat(PlatformFile.problem(node, environment)).isEmpty();
    }

    @Test
    void aPodOfTheChartDoesNotStartOpenThoughAnOwnClusterDoes() {
        Config node = node("");
        Config open = ConfigFactory.parseString("akka.remote.artery { transport = tcp, bind.hostname = \"0.0.0.0\" }")
                .withFallback(node);

        assertThat(node.getString("akka.remote.artery.transport")).isEqualTo("tls-tcp");
        assertThatThrownBy(() -> PodAccess.require(open, environment)).hasMessageContaining("could join its cluster");
        PodAccess.require(open, Map.of());
    }

    @Test
    void aDeploymentForHttpStillNeedsTheLibrary() {
        assertThatThrownBy(() -> HttpEndpoint.check(node("swell.deployments.words.http = true")))
                .hasMessageContaining("needs the dependency");
    }

    @ParameterizedTest
    @ValueSource(strings = {" = [carts]", " += carts", " = [controller, carts]", " = [${own}], own = carts"})
    void thePlatformChoosesSwellsRolesAndKeepsTheOthers(String roles) {
        Config node = node(ROLES + roles);

        assertThat(node.getStringList(ROLES)).containsExactly("replica", "handle", "carts");
        assertThat(PlatformFile.problem(node, environment)).isEmpty();
    }

    @Test
    void overriddenSettingsMayNameVariablesThatAreNotSet() {
        Config node = node(ROLES + " = [${NO_ROLE}], akka.remote.artery.canonical.hostname = ${NO_HOST}");

        assertThat(node.getStringList(ROLES)).containsExactly("replica", "handle");
    }

    @Test
    void namesWhatAnOwnActorSystemIgnores() {
        assertThat(PlatformFile.problem(ConfigFactory.load(), environment).orElseThrow())
                .contains("ignores settings of SWELL_PLATFORM_CONFIG", "NodeMain.withDefaults");
        Config changed = ConfigFactory.parseString("swell.management.port = 1").withFallback(node(""));
        assertThat(PlatformFile.problem(changed, environment).orElseThrow()).contains(": swell.management.port. ");
        assertThat(PlatformFile.problem(changed, Map.of())).isEmpty();
    }

    @Test
    void namesAFileThatIsMissing() {
        assertThat(PlatformFile.problem(ConfigFactory.load(), Map.of(NodeMain.PLATFORM_CONFIG, "none.conf"))
                        .orElseThrow())
                .contains("must name a file");
    }
}

package io.swell.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodDefaultsTest {

    private static final Map<String, String> POD =
            Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "POD_IP", "127.0.0.7");
    private static final String RECOMMENDS = "swell.deployment-defaults.autoscaling.recommend-only";
    private static final String TRANSPORT = "akka.remote.artery.transport";
    private static final String EXITS = "akka.coordinated-shutdown.exit-jvm";
    private static final String SHOP = """
            akka.discovery.swell-pods.class = Discovery
            swell { kubernetes.pods = "app=shop", deployments.shop.server = true }
            """;

    private static Config node(String more, Map<String, String> environment) {
        return NodeMain.withDefaults(ConfigFactory.parseString(SHOP + more), environment);
    }

    @Test
    void theSelectorAloneMakesAPodAdvise() {
        Config node = node("", POD);

        assertThat(PodDefaults.isAdvising(node)).isTrue();
        assertThat(node.getString("akka.discovery.method")).isEqualTo("swell-pods");
        assertThat(node.getString("akka.discovery.swell-pods.label-selector")).isEqualTo("app=shop");
        assertThat(node.getString("akka.management.http.hostname")).isEqualTo("127.0.0.7");
        assertThat(node.hasPath("swell.cluster.state-folder")).isFalse();
        assertThat(node.getBoolean(RECOMMENDS)).isTrue();
        assertThat(node.getBoolean(EXITS)).isFalse();
        assertThat(node.getBoolean("akka.jvm-exit-on-fatal-error")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replica-host.pool = general", "node-pools.general {}", "deployments.reports {}"})
    void aPoolOrAServiceIsMoreThanAdvice(String setting) {
        Config node = node("swell." + setting, POD);

        assertThat(PodDefaults.isAdvising(node)).isFalse();
        assertThat(node.getBoolean(RECOMMENDS)).isFalse();
        assertThat(node.getBoolean(EXITS)).isTrue();
    }

    @Test
    void aPodOfAPoolRunsNoControllerUnlessItIsToldTo() {
        String inPool = "swell.replica-host.pool = general\n";

        assertThat(node(inPool, POD).getStringList("akka.cluster.roles")).containsExactly("replica", "handle");
        assertThat(node(inPool + "akka.cluster.roles = [controller]", POD).getStringList("akka.cluster.roles"))
                .containsExactly("controller");
    }

    @Test
    void aPodAddsSwellsRolesToThoseOfTheApplication() {
        Config node = node("swell.replica-host.pool = general, akka.cluster.roles = [carts]", POD);

        assertThat(node.getStringList("akka.cluster.roles")).containsExactly("carts", "replica", "handle");
    }

    @Test
    void namesASelectorThatAnOwnActorSystemIgnores() {
        Config own = ConfigFactory.parseString(SHOP);
        Map<String, String> variable =
                Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "SWELL_KUBERNETES_PODS", "app=shop");

        assertThat(PodDefaults.problem(own, POD).orElseThrow()).contains("ignores swell.kubernetes.pods");
        assertThat(PodDefaults.problem(ConfigFactory.empty(), variable).orElseThrow())
                .contains("ignores SWELL_KUBERNETES_PODS");
        assertThat(PodDefaults.problem(own, Map.of())).isEmpty();
        assertThat(PodDefaults.problem(node("", POD), variable)).isEmpty();
    }

    @Test
    void aPodUsesTlsAndDoesNotStartWithoutItsCertificates(@TempDir Path folder) throws IOException {
        Config node = node("akka.remote.artery.ssl.rotating-keys-engine.secret-mount-point = \"" + folder + '"', POD);
        Files.createFile(folder.resolve("ca.crt"));
        Files.createFile(folder.resolve("tls.crt"));

        assertThat(node.getString(TRANSPORT)).isEqualTo("tls-tcp");
        assertThatThrownBy(() -> PodAccess.require(node, POD))
                .hasMessageContaining("cannot read " + folder.resolve("tls.key") + ":");
        Files.createFile(folder.resolve("tls.key"));
        PodAccess.require(node, POD);
    }

    @Test
    void aPodDoesWithoutTlsOnlyInAPrivateNetwork() {
        Map<String, String> pod = Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "POD_IP", "192.0.2.7");
        Config trusting = node("swell.cluster.private-network = true", pod);

        assertThatThrownBy(() -> PodAccess.require(node(TRANSPORT + " = tcp", pod), pod))
                .hasMessageContaining("swell.cluster.private-network");
        assertThat(trusting.getString(TRANSPORT)).isEqualTo("tcp");
        PodAccess.require(trusting, pod);
    }

    @Test
    void aPodKeepsTheUsersOwnTls() {
        Config node = node(TRANSPORT + " = tls-tcp", POD);

        assertThat(node.getString("akka.remote.artery.ssl.ssl-engine-provider")).endsWith(".ConfigSSLEngineProvider");
        PodAccess.require(node, POD);
    }

    @Test
    void outsideAPodTheNodeRunsAlone() {
        assertThat(Joining.isToJoinItself(node("", Map.of()))).isTrue();
    }

    @Test
    void namesASelectorThatCannotWork() {
        assertThatThrownBy(() -> node("swell.kubernetes.pods = \"\"", POD))
                .hasMessageContaining("must be a label selector");
        assertThatThrownBy(() -> node("swell.kubernetes.pods { app = shop }", POD))
                .hasMessageContaining("must be a label selector");
        assertThatThrownBy(() -> node("swell.kubernetes.pod = x", POD))
                .hasMessageContaining("swell.kubernetes.pod is not known");
        assertThatThrownBy(() -> node("akka.discovery.swell-pods.class = null", POD))
                .hasMessageContaining("needs the dependency");
    }

    @Test
    void anAddressOfIpv6IsShortAndHasBrackets() {
        Config pod = node("", Map.of("KUBERNETES_SERVICE_HOST", "::1", "POD_IP", "fd00:0:0:0:0:0:0:7"));
        Config ofChart = node("akka.remote.artery.canonical.hostname = \"fd00::7\"", POD);

        for (Config node : new Config[] {pod, ofChart}) {
            assertThat(node.getString("akka.remote.artery.canonical.hostname")).isEqualTo("[fd00::7]");
            assertThat(node.getString("akka.management.http.hostname")).isEqualTo("[fd00::7]");
        }
    }
}

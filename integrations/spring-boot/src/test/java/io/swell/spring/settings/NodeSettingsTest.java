package io.swell.spring.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.spring.SwellDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;

class NodeSettingsTest {

    private static final String MAXIMUM = "swell.deployments.word-count.autoscaling.max-replicas";

    private final ConfigurableEnvironment environment = new AbstractEnvironment() {};
    private final Path folder;

    NodeSettingsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    /** Each source overrides those before it. */
    private void yaml(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text, UTF_8);
        new YamlPropertySourceLoader()
                .load(name, new FileSystemResource(file))
                .forEach(environment.getPropertySources()::addFirst);
    }

    private void yaml(String text) throws IOException {
        yaml("application.yaml", text);
    }

    private void variables(Map<String, Object> variables) {
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private NodeSettings settings() {
        return NodeSettings.read(environment, Map.of("word-count", 0), Optional.empty());
    }

    private Config valid() {
        Config config = settings().get();
        SwellSettings.fromConfig(config);
        return config;
    }

    @Test
    void aBeanNeedsNoSettings() {
        assertThat(SwellSettings.fromConfig(valid()).deployments())
                .extracting(deployment -> deployment.id().name())
                .containsExactly("word-count");
    }

    @Test
    void allDefaultsWrittenAsYamlChangeNothing() throws IOException {
        Config defaults = ConfigFactory.defaultReference().withOnlyPath("swell");
        // Once written, a timeout for draining becomes exact, and slots and keep-after-peak apply to actors.
        yaml(defaults.withoutPath("swell.cluster")
                .withoutPath("swell.longest-job")
                .withoutPath("swell.deployment-defaults.autoscaling.keep-after-peak")
                .withoutPath("swell.deployment-defaults.max-ongoing-requests")
                .withoutPath("swell.deployment-defaults.graceful-shutdown-timeout")
                .root()
                .render(ConfigRenderOptions.concise().setFormatted(true)));

        SwellSettings read = SwellSettings.fromConfig(valid());

        environment.getPropertySources().remove("application.yaml");
        assertThat(read).isEqualTo(SwellSettings.fromConfig(valid()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-replicas", "maxReplicas", "max_replicas", "MAX_REPLICAS", "maxreplicas"})
    void everySpellingOfAKeyOverridesTheOthers(String key) throws IOException {
        yaml(MAXIMUM + ": 9");
        yaml("application-prod.yaml", "swell.deployments.wordCount.autoscaling." + key + ": 3");

        assertThat(valid().getInt(MAXIMUM)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SWELL_DEPLOYMENTS_WORDCOUNT_AUTOSCALING_MAXREPLICAS",
                "SWELL_DEPLOYMENTS_WORD_COUNT_AUTOSCALING_MAX_REPLICAS",
                MAXIMUM
            })
    void anEnvironmentVariableOverridesTheFile(String name) throws IOException {
        yaml(MAXIMUM + ": ${not.set}");
        variables(Map.of(name, "3"));

        assertThat(valid().getInt(MAXIMUM)).isEqualTo(3);
    }

    @Test
    void variablesOfScriptsAndOfKubernetesAreNoSettings() {
        variables(Map.of(
                "SWELL_LOG_LEVEL", "INFO",
                "SWELL_POOL", "general",
                "SWELL_NODE_ID", "a",
                "SWELL_HTTP_PORT", "tcp://10.0.0.1:8000",
                "SWELL_HTTP_PORT_8000_TCP_ADDR", "10.0.0.1",
                "SWELL_HTTP_SERVICE_HOST", "10.0.0.1",
                "SWELL_MANAGEMENT_SERVICE_PORT_HTTP", "80",
                "SWELL_CLUSTER", "blue",
                "AKKA_CLUSTER_NAME", "blue"));

        assertThat(settings().properties().isEmpty()).isTrue();
    }

    @Test
    void aListComesFromOneSourceByIndexOrWithCommas() throws IOException {
        yaml("akka.cluster: { roles: [a, b, c], seed-nodes: [x, y, z] }\nakka.extensions: [e]");
        variables(Map.of("AKKA_CLUSTER_ROLES_1", "e", "AKKA_CLUSTER_ROLES_0", "d", "AKKA_CLUSTER_SEEDNODES", "v, w"));
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource("--akka.extensions="));

        Config config = valid();

        assertThat(config.getStringList("akka.cluster.roles")).containsExactly("d", "e");
        assertThat(config.getStringList("akka.cluster.seed-nodes")).containsExactly("v", "w");
        assertThat(config.getStringList("akka.extensions")).isEmpty();
    }

    @Test
    void valuesAreReadAsSpringReadsThem() throws IOException {
        yaml("""
                limit: 7
                swell:
                  cluster.state-folder: null
                  management.enabled: "ON"
                  replica-host: { node-id: 17, resources.memory: 2GB }
                  deployments.word-count:
                    max-ongoing-requests: ${limit}
                    max-queued-requests: ${queue:40}
                    graceful-shutdown-timeout: PT1M
                    autoscaling:
                      slo: { wait: 500ms, violations: 2% }
                      target-tracking.scale-up.policies: [{ percent: 50, period: 1m }]
                      schedule.office-hours: { cron: 0 8 * * MON-FRI, duration: 10h, zone: UTC, minReplicas: 4 }
                """);

        Config config = valid();
        Config deployment = config.getConfig("swell.deployments.word-count");

        assertThat(config.getIsNull("swell.cluster.state-folder")).isTrue();
        assertThat(config.getAnyRef("swell.management.enabled")).isEqualTo(true);
        assertThat(config.getAnyRef("swell.replica-host.node-id")).isEqualTo("17");
        assertThat(config.getBytes("swell.replica-host.resources.memory")).isEqualTo(2L << 30);
        assertThat(deployment.getInt("max-ongoing-requests")).isEqualTo(7);
        assertThat(deployment.getInt("max-queued-requests")).isEqualTo(40);
        assertThat(deployment.getInt("autoscaling.schedule.office-hours.min-replicas"))
                .isEqualTo(4);
        assertThat(deployment.getConfigList("autoscaling.target-tracking.scale-up.policies"))
                .singleElement()
                .matches(policy -> policy.getInt("percent") == 50);
        assertThat(SwellSettings.fromConfig(config).deployments().get(0).gracefulShutdownTimeout())
                .isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void aHandlersOwnKeysAndValuesStayAsWritten() throws IOException {
        yaml("""
                swell.deployments.word-count.handler-config:
                  modelPath: /models/ä
                  size: 2GB
                  "[a.b]": 1.5
                  sizes: [1, 2]
                """);
        variables(Map.of("SWELL_DEPLOYMENTS_WORDCOUNT_HANDLERCONFIG_MODELPATH", "/models/ö"));

        assertThat(valid().getObject("swell.deployments.word-count.handler-config")
                        .unwrapped())
                .isEqualTo(Map.of("modelPath", "/models/ö", "size", "2GB", "a.b", 1.5, "sizes", List.of(1, 2)));
    }

    @Test
    void allMistakesAreRefusedWithTheirOrigin() throws IOException {
        yaml("""
                swell:
                  deployments:
                    word-count:
                      autoscaling:
                        max-replica: 3
                        upscale-delay: 30
                """);
        variables(Map.of("SWELL_HTTP_PROT", "80"));
        Path file = folder.resolve("application.yaml");

        assertThatThrownBy(this::valid)
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContainingAll(
                        "max-replica is not a known key (nearest: max-replicas), was: 3 (" + file + ":5)",
                        "upscale-delay must be a duration with a unit such as 30s, was: 30 (" + file + ":6)",
                        "swell.http.prot is not a known key (nearest: port), was: 80 (environment variable SWELL_HTTP_PROT)");
    }

    @Test
    void aPlaceholderWithoutAValueIsRefused() throws IOException {
        yaml("swell.http.port: ${PORT}");

        assertThatThrownBy(this::settings)
                .hasMessage(
                        "swell.http.port has a placeholder without a value, was: ${PORT} (%s:1)",
                        folder.resolve("application.yaml"));
    }

    @Test
    void aDeploymentWithoutCodeKeepsBeansFromBeingDeclared() throws IOException {
        yaml("swell.deployments.word-cuont.replicas: 3");

        assertThat(valid().getObject("swell.deployments")).containsOnlyKeys("word-cuont");
    }

    @Test
    void theLimitOfTheAnnotationHoldsBesideADeploymentWithoutCode() throws IOException {
        yaml("swell.deployments: { word-count.replicas: 3, elsewhere.replicas: 1 }");

        assertThat(NodeSettings.read(environment, Map.of("word-count", 50), Optional.empty())
                        .get()
                        .getInt("swell.deployments.word-count.max-ongoing-requests"))
                .isEqualTo(50);
    }

    @Test
    void theAnnotationCanAskForMeasuredSlots() {
        Config config = NodeSettings.read(environment, Map.of("word-count", SwellDeployment.AUTO), Optional.empty())
                .get();

        assertThat(SwellSettings.fromConfig(config).deployments().get(0).measuresSlots())
                .isTrue();
    }
}

package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeploymentTextTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");

    /** Values other than the default, so that the test finds a key that is missing in the text. */
    private static final Map<String, String> OTHERS = Map.ofEntries(
            Map.entry("handler", "com.acme.Echo"),
            Map.entry("autoscaling.policy-config", "{ region = north }"),
            Map.entry("handler-config", "{ model { name = \"a.b\", sizes = [1, 2] }, empty = null }"),
            Map.entry("abandoned-request-timeout", "null"),
            Map.entry("retries.hedge-after", "p95"),
            Map.entry("avoid-outliers", "false"),
            Map.entry("stateless-broadcasts", "true"),
            Map.entry("hosted", "false"),
            Map.entry("autoscaling.initial-replicas", "2"),
            Map.entry("autoscaling.aggregation-function", "max"),
            Map.entry("autoscaling.policy", "panic-window"),
            Map.entry(
                    "autoscaling.schedule",
                    "{ day { cron = \"0 8 * * *\", duration = 10h, zone = Asia/Tokyo, min-replicas = 4 } }"));

    @Test
    void everyKeyOfADeploymentIsPartOfItsText() {
        List<String> forgotten = new ArrayList<>();
        Config defaults = ConfigFactory.defaultReference().getConfig("swell.deployment-defaults");
        for (String key : keys("", defaults.root())) {
            String base = (key.equals("server") ? "" : "autoscaling {}\n")
                    + (key.equals("max-auto-requests") ? "max-ongoing-requests = auto\n" : "");
            DeploymentConfig plain = read(base);
            DeploymentConfig changed = otherValues(key).stream()
                    .map(value -> readIfValid(base + key + " = " + value))
                    .flatMap(Optional::stream)
                    .filter(config -> !config.equals(plain))
                    .findFirst()
                    .orElse(plain);
            if (changed.equals(plain)) {
                forgotten.add(key + " has no other value in this test");
            } else if (!DeploymentText.read(ECHO, DeploymentText.of(changed)).equals(changed)
                    || DeploymentText.differences(plain, changed).isEmpty()) {
                forgotten.add(key);
            }
        }
        assertThat(forgotten).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "replicas = 3",
                "resources { cpu = null, gpu = 0.5, memory = 1GiB }",
                "autoscaling { slo.wait = 500ms }",
                "autoscaling { slo.wait = 500ms, policy = ongoing-requests }",
                "autoscaling { min-replicas = 0, fallback { replicas = 3, after = 90s } }",
                "graceful-shutdown-timeout = 99d, max-ongoing-requests = 2147483647"
            })
    void aConfigurationSurvivesWritingAndReading(String hocon) {
        DeploymentConfig config = read(hocon);

        assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
        assertThat(DeploymentText.of(config)).doesNotContain("\n");
    }

    /** Otherwise the configuration would change when the controller fails over to a node with other properties. */
    @Test
    void systemPropertiesDoNotChangeTheConfiguration() {
        String key = "swell.deployment-defaults.max-ongoing-requests";
        System.setProperty(key, "9");
        ConfigFactory.invalidateCaches();
        try {
            assertThat(ConfigFactory.defaultReference().getInt(key)).isEqualTo(9);
            assertThat(DeploymentText.read(ECHO, "{}").maxOngoingRequests()).isEqualTo(5);
        } finally {
            System.clearProperty(key);
            ConfigFactory.invalidateCaches();
        }
    }

    /** Nodes of both versions compare and read each other's texts. */
    @Test
    void writesTheSameTextAsTheFirstVersion() {
        String text = """
                {"abandoned-request-timeout":null,"autoscaling":{"aggregation-function":"max","downscale-to-zero-delay":"90s",\
                "fallback":{"after":"1m","replicas":2},"initial-replicas":3,"panic-window":{"max-scale-up-rate":3.0},\
                "policy":"adaptive","recommend-only":true,"schedule":{"day":{"cron":"0 8 * * *","duration":"10h",\
                "max-replicas":null,"min-replicas":4,"zone":"Asia/Tokyo"}},"slo":{"violations":0.02,"wait":"500ms"},\
                "target-tracking":{"scale-up":{"policies":[{"period":"20s","replicas":9},{"percent":5,"period":"1m"}],\
                "select-policy":"min"}}},"handler":"a.B","handler-config":{"Big":5000000000,"a.b":[1,0.5],"no":null},\
                "resources":{"cpu":null,"myGpu":0.5}}""";

        assertThat(DeploymentText.of(DeploymentText.read(ECHO, text))).isEqualTo(text);
    }

    @Test
    void containsOnlyChangedKeys() {
        assertThat(DeploymentText.of(read("autoscaling { max-replicas = 7 }")))
                .isEqualTo("{\"autoscaling\":{\"max-replicas\":7,\"policy\":\"ongoing-requests\"}}");
    }

    @Test
    void readsTheValidOnesOfSeveralTexts() {
        DeploymentId twin = new DeploymentId("twin");
        String text = "{\"autoscaling\":{\"max-replicas\":7}}";
        Map<DeploymentId, String> texts = Map.of(
                ECHO,
                text,
                twin,
                text,
                new DeploymentId("broken"),
                "{\"autoscaling\":{\"max-replicas\":0}}",
                new DeploymentId("none"),
                "{");

        assertThat(DeploymentText.readSound(texts))
                .containsExactlyInAnyOrder(DeploymentText.read(ECHO, text), DeploymentText.read(twin, text));
    }

    @Test
    void namesTheKeysThatDiffer() {
        DeploymentConfig before = read("handler-config { size = 1 }, autoscaling { max-replicas = 7 }");
        DeploymentConfig after =
                read("handler-config { size = 1, depth = 2 }, autoscaling { max-replicas = 9, upscale-delay = 30 s }");

        assertThat(DeploymentText.differences(before, after))
                .containsExactly(
                        new Difference("autoscaling.max-replicas", "7", "9"),
                        new Difference("handler-config.depth", "null", "2"));
    }

    @Test
    void differencesShowNoTextOfHandlerConfig() {
        DeploymentConfig before =
                read("handler-config { db.url = \"jdbc:x?password=a\", keys = [{ id = a }], same = a }");
        DeploymentConfig after =
                read("handler-config { db.url = \"jdbc:x?password=b\", keys = [1], same = a, pin = \"12\" }");

        assertThat(DeploymentText.differences(before, after))
                .containsExactly(
                        new Difference("handler-config.db.url", "(hidden)", "(hidden)"),
                        new Difference("handler-config.keys", "(hidden)", "[1]"),
                        new Difference("handler-config.pin", "null", "(hidden)"));
    }

    @Test
    void includesNoFiles() {
        assertThatThrownBy(() -> DeploymentText.read(ECHO, "include file(\"/etc/hostname\")"))
                .isInstanceOf(InvalidConfiguration.class);
    }

    /** The text is within the 16 KiB that a node accepts, but parsing it would overflow a stack of the usual size. */
    @Test
    void refusesTextThatIsNestedTooDeeply() {
        String nested = "{\"a\":".repeat(2_500) + "1" + "}".repeat(2_500);

        assertThatThrownBy(() -> DeploymentText.of(DeploymentText.read(ECHO, "{\"handler-config\":" + nested + "}")))
                .isInstanceOf(InvalidConfiguration.class);
    }

    @Test
    void namesTheWrongKey() {
        assertThatThrownBy(() -> DeploymentText.read(ECHO, "{\"autoscaling\": {\"max-replicas\": 0}}"))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining("swell.deployments.echo.autoscaling.max-replicas must be at least 1");
    }

    private static DeploymentConfig read(String hocon) {
        return SwellSettings.fromConfig(ConfigFactory.parseString("swell.deployments.echo {\n" + hocon + "\n}")
                        .withFallback(ConfigFactory.defaultReference()))
                .deployments()
                .get(0);
    }

    private static Optional<DeploymentConfig> readIfValid(String hocon) {
        try {
            return Optional.of(read(hocon));
        } catch (InvalidConfiguration e) {
            return Optional.empty();
        }
    }

    private static List<String> keys(String path, ConfigObject section) {
        List<String> keys = new ArrayList<>();
        section.forEach((key, value) -> {
            if (value instanceof ConfigObject inner && !inner.isEmpty()) {
                keys.addAll(keys(path + key + ".", inner));
            } else if (!(path + key).equals("replicas")) { // written as the bounds of autoscaling
                keys.add(path + key);
            }
        });
        return keys;
    }

    private static List<String> otherValues(String key) {
        return key.equals("autoscaling.fallback.after")
                ? List.of("61s\nautoscaling.fallback.replicas = 1") // no effect without replicas
                : Stream.concat(
                                Stream.ofNullable(OTHERS.get(key)),
                                Stream.of("3", "0.5", "7s", "true", "false", "min", "[{ replicas = 9, period = 20s }]"))
                        .toList();
    }

    @Test
    void aWrittenDrainTimeoutIsExactEvenWithTheDefaultValue() {
        for (String written : List.of(
                "",
                "swell.longest-job = 20s",
                "swell.deployment-defaults.graceful-shutdown-timeout = 20s",
                "swell.deployments.echo.graceful-shutdown-timeout = 20s",
                "swell.deployments.echo.graceful-shutdown-timeout = 1s")) {
            DeploymentConfig config = SwellSettings.fromConfig(
                            ConfigFactory.load(ConfigFactory.parseString("swell.deployments.echo {}\n" + written)
                                    .withFallback(ConfigFactory.defaultReferenceUnresolved())))
                    .deployments()
                    .get(0);

            assertThat(config.drainAwaitsCalls()).as(written).isEqualTo(written.isEmpty());
            assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
        }
    }

    @Test
    void aWrittenKeepAfterPeakStaysWrittenEvenWithTheDefaultValue() {
        for (String written : List.of(
                "",
                "swell.deployment-defaults.autoscaling.keep-after-peak = 3m",
                "swell.deployments.echo.autoscaling.keep-after-peak = 10s")) {
            DeploymentConfig config = SwellSettings.fromConfig(ConfigFactory.load(
                            ConfigFactory.parseString("swell.deployments.echo.autoscaling {}\n" + written)))
                    .deployments()
                    .get(0);

            assertThat(config.autoscaling().hasWrittenKeepAfterPeak())
                    .as(written)
                    .isEqualTo(!written.isEmpty());
            assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
        }
    }

    @Test
    void aWrittenMaximumStaysWrittenEvenWithTheDefaultValue() {
        for (String written : List.of(
                "",
                "swell.deployment-defaults.autoscaling.max-replicas = 100",
                "swell.deployments.echo.autoscaling.max-replicas = 100",
                "swell.deployments.echo.autoscaling.max-replicas = 7")) {
            DeploymentConfig config = SwellSettings.fromConfig(ConfigFactory.load(
                            ConfigFactory.parseString("swell.deployments.echo.autoscaling {}\n" + written)))
                    .deployments()
                    .get(0);

            assertThat(config.autoscaling().hasWrittenMaximum()).as(written).isEqualTo(!written.isEmpty());
            assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
        }
    }

    @Test
    void aWrittenMinimumOfOneStaysWritten() {
        for (String written : List.of(
                "",
                "swell.deployment-defaults.autoscaling.min-replicas = 1",
                "swell.deployments.echo.autoscaling.min-replicas = 1")) {
            DeploymentConfig config = SwellSettings.fromConfig(ConfigFactory.load(
                            ConfigFactory.parseString("swell.deployments.echo.autoscaling {}\n" + written)))
                    .deployments()
                    .get(0);

            assertThat(config.autoscaling().hasWrittenMinimumOfOne())
                    .as(written)
                    .isEqualTo(!written.isEmpty());
            assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
        }
    }

    @Test
    void aWrittenDefaultOfSlotsStaysWrittenAndIsNoDifference() {
        for (String written : List.of(
                "",
                "swell.deployment-defaults.max-ongoing-requests = 5",
                "swell.deployments.echo.max-ongoing-requests = 5")) {
            DeploymentConfig config = SwellSettings.fromConfig(
                            ConfigFactory.load(ConfigFactory.parseString("swell.deployments.echo {}\n" + written)))
                    .deployments()
                    .get(0);

            assertThat(config.hasDefaultSlots()).as(written).isEqualTo(written.isEmpty());
            assertThat(DeploymentText.read(ECHO, DeploymentText.of(config))).isEqualTo(config);
            assertThat(DeploymentText.differences(DeploymentText.read(ECHO, "{}"), config))
                    .isEmpty();
        }
    }
}

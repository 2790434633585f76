package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration files in the encodings and forms that editors write, and the messages for unreadable ones. */
final class ConfigurationFileTest {

    private static final String BOTS = "bots { replicas = 3 } # für Kunden\n";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void readsUtf8WithAndWithoutAByteOrderMark(String mark) throws IOException {
        assertThat(replicas(save("bots.conf", mark + BOTS))).isEqualTo(Map.of("bots", 3));
        assertThat(replicas(save("bots.properties", mark + "bots.replicas=3"))).isEqualTo(Map.of("bots", 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "windows-1252"})
    void refusesOtherEncodings(Charset charset) throws IOException {
        Path file = save("bots.conf", BOTS.getBytes(charset));

        assertThat(Reading.problemsOf(() -> ConfigurationFile.read(file)))
                .extracting(ConfigProblem::toString)
                .containsExactly(file + " must be text in UTF-8: save it in that encoding");
    }

    @ParameterizedTest(name = "{index}")
    @ValueSource(
            strings = {
                "a {\r\n replicas = 3\r\n}\r\n",
                "a {\r replicas = 3\r}\r",
                "{\"a\": {\"replicas\": 3,},}",
            })
    void readsAnyLineEndsAndTrailingCommas(String text) throws IOException {
        assertThat(replicas(save("a.json", text))).isEqualTo(Map.of("a", 3));
    }

    @Test
    void aSystemPropertyOverridesTheFile() throws IOException {
        String key = "swell.deployments.bots.replicas";
        System.setProperty(key, "7");
        ConfigFactory.invalidateCaches();
        try {
            assertThat(replicas(save("bots.conf", BOTS))).isEqualTo(Map.of("bots", 7));
            assertThat(replicas(save("whole.conf", "swell.deployments { " + BOTS + "}")))
                    .isEqualTo(Map.of("bots", 7));
        } finally {
            System.clearProperty(key);
            ConfigFactory.invalidateCaches();
        }
    }

    @Test
    void defaultsBesideDeploymentsCountForThem() throws IOException {
        ConfigurationFile file = ConfigurationFile.read(
                save("bots.conf", "deployment-defaults { max-ongoing-requests = 9 }\n" + BOTS + "cars {}"));

        assertThat(file.settings().deployments())
                .extracting(each -> each.id().name(), DeploymentConfig::maxOngoingRequests)
                .containsExactly(tuple("bots", 9), tuple("cars", 9));
    }

    @Test
    void doesNotReadSectionsOfAnApplicationAsDeployments() throws IOException {
        ConfigurationFile file =
                ConfigurationFile.read(save("application.conf", "http { port = 80 }, db { url = \"jdbc:x\" }"));

        assertThat(file.config().hasPath("swell")).isFalse();
        assertThat(file.notes()).isEmpty();
    }

    @Test
    void reportsIgnoredParts() throws IOException {
        save("there.conf", "include \"gone.conf\"");
        ConfigurationFile file = ConfigurationFile.read(save("application.conf", """
                include "there"
                include file("/no/such/file.conf")
                include classpath("reference.conf")
                swell.deployments.reports.replicas = 2
                checkout.autoscaling.max-replicas = 20
                deployment-defaults.max-ongoing-requests = 9
                kafka { replicas = 3, topic = orders }
                """));

        assertThat(file.notes())
                .containsExactly(
                        "gone.conf does not exist; there.conf includes it",
                        "/no/such/file.conf does not exist; application.conf includes it",
                        "checkout looks like a deployment and is not read; it must stand under swell.deployments ("
                                + folder.resolve("application.conf") + ":5)",
                        "deployment-defaults is not read; it must stand under swell ("
                                + folder.resolve("application.conf") + ":6)");
        assertThat(file.settings().deployments()).hasSize(1);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '!',
            value = {
                "bots:\\n  autoscaling:\\n    max-replicas: 3 ! is YAML, must be HOCON or JSON",
                "list:\\n\\n  # first\\n  - bots\\n  - cars ! is YAML, must be HOCON or JSON",
                "include \"bots.conf\" ! must not include itself",
                "include required(\"gone.conf\") ! cannot be read: it must include gone.conf, which does not exist (FILE)",
                "a { b = 1 ! cannot be read: it ends before everything that was opened is closed, was: a { b = 1 (FILE:1)",
                "a = 1\\nb = @x ! cannot be read: Reserved character '@' is not allowed outside quotes, was: b = @x (FILE:2)",
                "a: 1: 2 ! cannot be read: ':' is not expected here, was: a: 1: 2 (FILE:1)",
                "a = \"x ! cannot be read: a quote is opened and not closed, was: a = \"x (FILE:1)",
                "a = ${a} ! cannot be read: ${a} refers to itself (FILE:1)",
                "[1, 2] ! cannot be read: it must be an object, not a list, was: [1, 2] (FILE:1)",
            })
    void refusesAnUnreadableFileWithItsCause(String text, String rule) throws IOException {
        String unescaped = text.replace("\\n", "\n");
        Path file = save("bots.conf", unescaped);

        assertThat(Reading.problemsOf(() -> ConfigurationFile.read(file)))
                .extracting(ConfigProblem::toString)
                .containsExactly(file + " " + rule.replace("FILE", file.toString()));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '!',
            value = {
                "team.bots { replicas = 1 } ! team.bots must have a name without dots, such as team-bots",
                "deployments { bots { replicas = 1 } } ! deployments.bots must stand under swell.deployments",
                "a { min_replicas = 1 } ! a.min_replicas is not a known key (nearest: autoscaling.min-replicas), was: 1",
                "a { num_replicas = 1 } ! a.num_replicas is not a known key (nearest: replicas), was: 1",
                "a { autoscaling.upscale_delay_s = 9 } ! a.autoscaling.upscale_delay_s is not a known key (nearest: upscale-delay), was: 9",
                "a { autoscaling.max-replicas = -1 } ! a.autoscaling.max-replicas must be at least 1 and not below min-replicas, was: -1",
                "a { autoscaling { min-replicas = 500, initial-replicas = 7 } } ! a.autoscaling.max-replicas must be at least 1 and not below min-replicas, was: 100",
            })
    void reportsEachMistakeOnce(String text, String problem) throws IOException {
        Path file = save("a.conf", text);

        assertThat(Reading.problemsOf(() -> ConfigurationFile.read(file).settings()))
                .extracting(ConfigProblem::toString)
                .containsExactly("swell.deployments." + problem + " (" + file + ":1)");
    }

    @Test
    void reportsASettingThatContradictsSeveralDeploymentsOnce() throws IOException {
        Path file = save("a.conf", "swell { metrics-pusher.interval = 1m, deployments { a {}, b {}, c {} } }");

        assertThat(Reading.problemsOf(() -> ConfigurationFile.read(file).settings()))
                .hasSize(1);
    }

    private static Map<String, Integer> replicas(Path file) {
        List<DeploymentConfig> deployments =
                ConfigurationFile.read(file).settings().deployments();
        return deployments.stream()
                .collect(Collectors.toMap(
                        each -> each.id().name(), each -> each.autoscaling().minReplicas()));
    }

    private Path save(String name, String text) throws IOException {
        return save(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private Path save(String name, byte[] bytes) throws IOException {
        return Files.write(folder.resolve(name), bytes);
    }
}

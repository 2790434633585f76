package io.swell.shared.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.swell.shared.config.hocon.ConfigurationLimits;
import io.swell.shared.id.DeploymentId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationLimitsTest {

    private static final String FEW_LEVELS = "must have at most 100 levels";

    @TempDir
    private Path folder;

    private Path save(String text) throws IOException {
        return Files.writeString(folder.resolve("search.conf"), text);
    }

    private static String lists(int levels) {
        return "[".repeat(levels) + "]".repeat(levels);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"'a = {b:', 1, }", "'a = [', 1, ]", "a, ' = 1', ''"})
    void refusesDeepValues(String first, String value, String close) throws IOException {
        String open = first.startsWith("a = ") ? first.substring(4) : ".a";
        Path file =
                save("search.handler-config { " + first + open.repeat(30_000) + value + close.repeat(30_001) + " }");

        assertThatThrownBy(() -> Reading.deployments(file))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessage(file + " " + FEW_LEVELS);
    }

    /** Each would take minutes if it were calculated. # stands for a million digits, _ for as many spaces. */
    @ParameterizedTest
    @CsvSource({
        "replicas, 1#", "replicas, 1e99999999", "autoscaling.upscaling-factor, 1#", "autoscaling.slo.violations, 1#%",
                "autoscaling.slo.violations, 1e99999999%",
        "autoscaling.upscale-delay, 1#s", "autoscaling.upscale-delay, 1s_!", "resources.memory, 1#KiB",
                "resources.memory, 1e99999999KiB", "resources.memory, 1e-99999999KiB"
    })
    void refusesHugeNumbersInAShortMessage(String key, String value) throws IOException {
        String written = value.replace("#", "0".repeat(1_000_000)).replace("_", " ".repeat(1_000_000));
        Path file = save("search." + key + " = \"" + written + "\"");

        assertThatThrownBy(() -> Reading.deployments(file))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageStartingWith("swell.deployments.search." + key + " must")
                .satisfies(refusal -> assertThat(refusal.getMessage()).hasSizeLessThan(1_000));
    }

    /** What is read can also be sent and saved. */
    @Test
    void permitsAsManyLevelsInAFileAsInAMessage() throws IOException {
        Path file = save("search { handler-config { b = " + lists(98) + " } }");
        DeploymentConfig read = Reading.deployments(file).get(0);

        assertThat(DeploymentText.read(read.id(), DeploymentText.of(read))).isEqualTo(read);
        save("search { handler-config { b = " + lists(99) + " } }");
        assertThatThrownBy(() -> Reading.deployments(file))
                .hasMessageStartingWith("swell.deployments.search " + FEW_LEVELS + " (");
    }

    /** HOCON reads a number with a leading zero, at which a strict parser stops counting levels. */
    @Test
    void refusesDeepMessagesThatAreNotQuiteJson() {
        String text = "{\"handler-config\": {\"a\": 007, \"b\": " + lists(50_000) + "}}";

        assertThatThrownBy(() -> DeploymentText.read(new DeploymentId("search"), text))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessageContaining(FEW_LEVELS);
    }

    @ParameterizedTest
    @CsvSource({"search,''", "swell.deployments.search,''", "search,swell.deployments {}"})
    void refusesSubstitutionsThatDouble(String name, String other) throws IOException {
        String steps = IntStream.range(1, 60)
                .mapToObj(i -> "s" + i + " = [${s" + (i - 1) + "}, ${s" + (i - 1) + "}]\n")
                .collect(Collectors.joining());
        Path file = save("s0 = word\n" + steps + other + "\n" + name + ".handler-config.words = ${s59}");

        assertThatThrownBy(() -> Reading.deployments(file))
                .isInstanceOf(InvalidConfiguration.class)
                .hasMessage(file + " must have at most 67108864 characters after substitutions such as ${name} are"
                        + " replaced");
    }

    @Test
    void namesTheLimitIfMemoryDoesNotSuffice() {
        assertThatThrownBy(() -> ConfigurationLimits.within("a.conf", () -> {
                    throw new OutOfMemoryError("Java heap space");
                }))
                .hasMessageStartingWith("a.conf must have at most 67108864 characters");
    }

    @Test
    void namesTheErrorBelowThousandsOfComments() throws IOException {
        Path file = save("search {\n handler:\n" + "  # why\n\n".repeat(30_000) + " \"com.acme }\n");

        assertThatThrownBy(() -> Reading.deployments(file)).hasMessageContaining("a quote is opened and not closed");
    }
}

package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code check} and {@code decide} with real files. */
class CheckedFilesTest {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Path file = Path.of("");

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        file = folder.resolve("deployments.conf");
    }

    @Test
    void anUnknownPolicyIsRefusedWithTheNearestName() throws IOException {
        String content = "shop { autoscaling.policy = Panic-Windw }, mail {}";

        for (String[] command : new String[][] {{"check", file.toString()}, {"decide", "--config", file.toString()}}) {
            assertThat(swell(content, command)).isEqualTo(ExitCode.BAD_INPUT);
            assertThat(err.toString(StandardCharsets.UTF_8).lines())
                    .singleElement()
                    .asString()
                    .startsWith("swell.deployments.shop.autoscaling.policy must be one of [adaptive, ")
                    .contains("(nearest: panic-window), was: Panic-Windw (")
                    .endsWith("deployments.conf:1)");
        }
    }

    @Test
    void unknownPoliciesAndHandlersAreReportedWithAllOtherProblems() throws IOException {
        String content = """
                swell.deployment-defaults.autoscaling.policy = ongoing
                swell.deployments {
                  mail { handler = java.lang.String }
                  shop { max-ongoing-requests = 0, autoscaling.policy = Adaptive }
                }
                """;

        assertThat(swell(content, "check", file.toString())).isEqualTo(ExitCode.BAD_INPUT);

        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("shop.max-ongoing-requests must be at least 1"),
                        line -> assertThat(line).contains("deployment-defaults.autoscaling.policy must be one of"),
                        line -> assertThat(line).contains("shop.autoscaling.policy must be one of"),
                        line -> assertThat(line).contains("mail.handler").endsWith("deployments.conf:3)"));
    }

    @Test
    void aPolicyClassThatOnlyTheNodesHaveIsAccepted() throws IOException {
        assertThat(swell("shop { autoscaling.policy = com.acme.NightShift }", "check", file.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("com.acme.NightShift");
    }

    @Test
    void aMissingIncludedFileIsReported() throws IOException {
        assertThat(swell("include \"more.conf\"\nswell.deployments.shop {}", "check", file.toString()))
                .isEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("note: more.conf does not exist; deployments.conf includes it\n");
    }

    private int swell(String content, String... arguments) throws IOException {
        Files.writeString(file, content);
        out.reset();
        err.reset();
        CommandStreams streams = new CommandStreams(
                InputStream.nullInputStream(),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return RootCommand.run(streams, arguments);
    }
}

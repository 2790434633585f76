package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands with classes of the user from {@code --class-path}. */
class UserClassesTest {

    @TempDir
    private static Path classes;

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void compile() throws IOException {
        Path sources = Files.createDirectories(classes.resolve("acme"));
        compile(sources.resolve("Shout.java"), """
                package acme;
                import java.util.concurrent.*;
                public class Shout implements io.swell.replica.RequestHandler<String, String> {
                    public CompletionStage<String> handle(String text, io.swell.replica.RequestContext context) {
                        return CompletableFuture.completedFuture(text.toUpperCase());
                    }
                }
                """);
        compile(sources.resolve("Seven.java"), """
                package acme;
                public class Seven implements io.swell.controller.autoscaling.AutoscalingPolicy {
                    public double desiredReplicas(io.swell.controller.autoscaling.AutoscalingContext context) {
                        return 7;
                    }
                }
                """);
    }

    private static void compile(Path source, String text) throws IOException {
        Files.writeString(source, text);
        int code = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString());
        assertThat(code).as("javac").isZero();
    }

    private int swell(String input, String... arguments) {
        out.reset();
        err.reset();
        CommandStreams streams = new CommandStreams(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return RootCommand.run(streams, arguments);
    }

    private String config(String text) throws IOException {
        return Files.writeString(folder.resolve("a.conf"), text).toString();
    }

    @Test
    void checkNamesEachClassThatIsMissingOrOfTheWrongKind() throws IOException {
        String config = config("""
                swell.deployments {
                  right { handler = acme.Shout, autoscaling.policy = acme.Seven }
                  gone { handler = acme.Shut, autoscaling.policy = acme.Eight }
                  swapped { handler = acme.Seven, autoscaling.policy = acme.Shout }
                }
                """);

        assertThat(swell("", "check", "--class-path", classes.toString(), config))
                .isEqualTo(ExitCode.BAD_INPUT);

        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("swell.deployments.gone.autoscaling.policy must")
                                .contains("was: acme.Eight ("),
                        line -> assertThat(line)
                                .startsWith("swell.deployments.gone.handler acme.Shut is not on the class path ("),
                        line -> assertThat(line)
                                .startsWith(
                                        "swell.deployments.swapped.autoscaling.policy must name a class that implements")
                                .contains("was: acme.Shout ("),
                        line -> assertThat(line)
                                .startsWith(
                                        "swell.deployments.swapped.handler acme.Seven implements neither RequestHandler nor RequestHandlerFactory, nor the interface of a service ("));
        assertThat(swell("", "check", config))
                .as("without --class-path, only the nodes may have the classes")
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void checkNamesAResourceThatNoHostOfTheConfigurationHas() throws IOException {
        String config = config("swell.deployments.paint { resources.gpu = 1, resources.cpu = null }");

        assertThat(swell("", "check", config)).isEqualTo(ExitCode.OK);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo("note: swell.deployments.paint.resources.gpu is 1, but a node of this configuration has 0:"
                        + " replicas start only on nodes that have enough\n");
    }

    @Test
    void checkCountsOnPoolsForResourcesAndComparesThemWithTheSizeOfTheCluster() throws IOException {
        String pool =
                "swell.deployments.paint.resources.gpu = 1\nswell.node-pools.gpu { resources { cpu = 2, gpu = 1 }, max-nodes = 8, provider = ";

        assertThat(swell("", "check", config(pool + "external }"))).isEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();

        String akkasResolver = "akka.cluster.split-brain-resolver.keep-majority.role = controller\n";
        assertThat(swell("", "check", config(akkasResolver + pool + "external }")))
                .isEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .isEqualTo(
                        "note: the pools may add 8 nodes to the others, but the times for removing lost nodes suit 5 in all: raise swell.cluster.size\n");

        assertThat(swell("", "check", config(pool + "proceses }"))).isNotEqualTo(ExitCode.OK);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("(nearest: processes)");
    }

    @Test
    void decideUsesAPolicyOfTheUser() throws IOException {
        String config = config("seven { autoscaling { policy = acme.Seven, max-replicas = 9, upscale-delay = 0 } }");
        ClassLoader before = Thread.currentThread().getContextClassLoader();

        int code = swell(
                "{\"at\": 0, \"ongoing\": 1, \"target\": 1}\n",
                "decide",
                "--config",
                config,
                "--class-path",
                classes.toString());

        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("\"desired\":7.0")
                .contains("\"target\":7");
        assertThat(Thread.currentThread().getContextClassLoader())
                .as("class loader after the command")
                .isSameAs(before);
    }

    @Test
    void refusesAClassPathThatDoesNotExist() {
        assertThat(swell("", "check", "--class-path", "/nowhere/*", "a.conf")).isEqualTo(ExitCode.BAD_INPUT);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("--class-path must name jars or folders that can be read, was: /nowhere/*");
    }
}

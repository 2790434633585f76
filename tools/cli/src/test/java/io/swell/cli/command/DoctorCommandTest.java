package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.swell.cli.CommandRun;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code doctor} with files and class paths; {@link OperatorCommandsTest} has a running node. */
class DoctorCommandTest {

    @SuppressWarnings("ClassCanBeStatic") // the mistake to be found
    final class Order {}

    public static final class Checkout implements RequestHandler<Order, String> {
        @Override
        public CompletionStage<String> handle(Order order, RequestContext request) {
            return CompletableFuture.completedFuture("paid");
        }
    }

    /** The program may accept its classes when it runs. */
    interface Question {}

    record Report(Instant at, ActorRef<String> owner, List<Thread> workers) {}

    public static final class Audit implements RequestHandler<Question, Report> {
        @Override
        public CompletionStage<Report> handle(Question question, RequestContext request) {
            return new CompletableFuture<>();
        }
    }

    @TempDir
    private Path folder;

    private Path file(String content) throws IOException {
        return Files.writeString(
                folder.resolve("shop.conf"),
                "akka.remote.artery.canonical.port = 0\nswell.deployments.shop {}\n" + content);
    }

    private static List<String> findings(Object... arguments) {
        CommandRun run = CommandRun.of("doctor", arguments);
        assertThat(run.err()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.FAILURE);
        return run.out().lines().toList();
    }

    @Test
    void findsNothingInACorrectFile() throws IOException {
        assertThat(CommandRun.of("doctor", file("")).output())
                .startsWith("no findings in ")
                .hasLineCount(1);

        Path service = file("include \"swell-node.conf\"\nakka.remote.artery.canonical.port = 0");
        assertThat(CommandRun.of("doctor --json --system shop", service).output())
                .isEqualTo("{\"findings\":[]}\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            akka.actor.provider = local                                     | write akka.actor.provider = cluster in place of local
            akka.cluster.seed-nodes = ["akka://shop@127.0.0.1:1"]           | write akka://swell@127.0.0.1:1
            akka.cluster.seed-nodes = ["127.0.0.1:1"]                       | must be such as akka://swell@HOST:PORT
            akka.cluster.seed-nodes = ["akka://swell@node1.invalid:1"]      | set akka.remote.artery.canonical.hostname
            akka.cluster.roles = [controller, replicas]                     | has replicas, which Swell does not use: add replica
            akka.remote.artery { canonical.hostname = node1, bind.hostname = "127.0.0.1" } | list it in its own akka.cluster.seed-nodes
            akka.cluster.roles = [backend]                                  | write akka.cluster.roles = [backend, controller, replica, handle] in place of
            swell { http { enabled = true, port = 0 }, deployments.a {} }   | add http = true
            akka.cluster.downing-provider-class = ""                        | a lost node is never removed
            akka.remote.artery.advanced.inbound-lanes = 4                   | inbound-lanes = 1
            akka.coordinated-shutdown.phases.service-requests-done.timeout = 5s | service-requests-done.timeout = 90s
            """)
    void aMistakeInTheClusterSettingsIsOneFindingAndANoteOfCheck(String mistake, String expected) throws IOException {
        List<String> findings = findings(file(mistake));
        CommandRun check = CommandRun.of("check", file(mistake));

        assertThat(findings).singleElement().asString().contains(expected);
        assertThat(check.code()).isEqualTo(ExitCode.OK);
        assertThat(check.err().lines()).containsExactly("note: " + findings.get(0));
    }

    @Test
    void aServiceWithAClusterOfItsOwnHasNoneOfTheDefaultsOfANode() throws IOException {
        Path service = file(
                "akka { actor.provider = cluster, cluster.roles = [replica], remote.artery.canonical.hostname = \"127.0.0.1\" }\n"
                        + "akka.remote.artery.propagate-harmless-quarantine-events = on");

        assertThat(findings(service))
                .satisfiesExactly(
                        line -> assertThat(line).contains("downing-provider-class"),
                        line -> assertThat(line).contains("propagate-harmless-quarantine-events = off"),
                        line -> assertThat(line).contains("have 4 s to finish but may need 80 s"));
    }

    @Test
    void aClusterThatRunsAlreadyNeedsOnlyTheInclude() throws IOException {
        Path service = file("""
                akka { actor.provider = cluster, cluster.roles = [backend], remote.artery.canonical.hostname = "127.0.0.1" }
                akka.cluster.downing-provider-class = "akka.cluster.sbr.SplitBrainResolverProvider"
                include "swell-cluster.conf"
                """);

        assertThat(CommandRun.of("doctor --json --system shop", service).output())
                .isEqualTo("{\"findings\":[]}\n");
    }

    @Test
    void reportsWrongKeysWithOtherFindings() throws IOException {
        assertThat(findings(file("swell.deployments.shop.replica = 2, akka.cluster.roles = []")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("has no role of Swell"),
                        line -> assertThat(line).contains("(nearest: replicas)"));
    }

    @Test
    void findsATakenPortOfHttp() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = file("swell { http { enabled = true, port = %s }, deployment-defaults.http = true }"
                    .formatted(other.getLocalPort()));

            assertThat(findings(file)).singleElement().asString().contains("swell.http.port must be free");
        }
    }

    @Test
    void findsATakenPortAndAStateFolderThatIsAFile() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Path file = file("akka.remote.artery.canonical.port = %s, swell.cluster.state-folder = \"%s\""
                    .formatted(other.getLocalPort(), folder.resolve("shop.conf")));

            assertThat(findings(file))
                    .satisfiesExactly(
                            line -> assertThat(line).startsWith("cannot listen at 127.0.0.1:" + other.getLocalPort()),
                            line -> assertThat(line).contains("set swell.cluster.state-folder"));
        }
    }

    @Test
    void findsARequestClassThatCannotBeSentUnlessItHasASerializer() throws IOException {
        String handler = "swell.deployments.shop.handler = \"" + Checkout.class.getName() + "\"\n";
        String binding = "akka.actor.serialization-bindings { \"" + Order.class.getName() + "\" = custom }";

        assertThat(findings(file(handler)))
                .singleElement()
                .asString()
                .startsWith("Checkout: request is a " + Order.class.getName()
                        + ", which cannot be sent: it is an inner class");
        assertThat(findings(file(handler.replace("Checkout", "Audit"))))
                .singleElement()
                .asString()
                .startsWith("Audit: response.workers[] is a java.lang.Thread, which cannot be sent");
        assertThat(CommandRun.of("doctor", file(handler + binding)).output()).startsWith("no findings");
    }

    @Test
    void triesTheLibrariesOfAService() {
        String whole = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        String incomplete = Stream.of(whole.split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty() && Files.exists(Path.of(entry)))
                .filter(entry -> !entry.contains("logback-") && !entry.contains("jackson-module-parameter-names"))
                .collect(Collectors.joining(File.pathSeparator));

        assertThat(findings("--class-path", incomplete))
                .satisfiesExactly(
                        line -> assertThat(line).contains("SLF4J finds no provider"),
                        line -> assertThat(line).contains("ParameterNames", "io.swell:swell-bom"));
    }
}

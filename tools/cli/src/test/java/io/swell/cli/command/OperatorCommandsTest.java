package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.cli.CommandRun;
import io.swell.cli.operate.OwnToken;
import io.swell.node.NodeMain;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.recording.LoadRow;
import io.swell.shared.recording.LoadSample;
import io.swell.shared.recording.RecordingWriter;
import io.swell.testsupport.FreePorts;
import io.swell.value.Blob;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operator commands against a real node, against another server and against none. */
class OperatorCommandsTest {

    public static final class Echo implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String request, RequestContext context) {
            return CompletableFuture.completedFuture(request);
        }
    }

    public interface Texts {
        Blob repeat(Blob file, int times);

        Stream<Integer> count(int to);
    }

    public static final class LocalTexts implements Texts {
        @Override
        public Blob repeat(Blob file, int times) {
            return Blob.of((file.fileName() + new String(file.bytes(), StandardCharsets.UTF_8).repeat(times))
                    .getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Stream<Integer> count(int to) {
            return Stream.of(1, 2, 3, 0).limit(to).map(number -> 6 / number);
        }
    }

    private static final String TOKEN = "0123456789abcdef0123456789abcdef";

    private static ActorSystem<Void> node;
    private static String url = "";

    @TempDir
    private Path folder;

    private volatile String heard = "";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws Exception {
        node = NodeMain.start(NodeMain.withDefaults(ConfigFactory.parseString("""
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.management { enabled = true, port = 0 }
                swell.deployment-defaults.max-queued-requests = 1000
                swell.deployments.echo {
                  handler = "io.swell.cli.command.OperatorCommandsTest$Echo", resources.cpu = 0.1
                  autoscaling { min-replicas = 0, max-replicas = 3 }
                }
                """)));
        url = Swell.get(node)
                .management()
                .orElseThrow()
                .toCompletableFuture()
                .get(20, TimeUnit.SECONDS)
                .toString();
        // The controller runs once it carries out an order.
        TestProbe.create(node)
                .awaitAssert(
                        Duration.ofSeconds(30),
                        Duration.ofMillis(50),
                        () -> Swell.get(node)
                                .orders()
                                .resume("echo")
                                .toCompletableFuture()
                                .get(20, TimeUnit.SECONDS));
    }

    @AfterAll
    static void stop() throws Exception {
        node.terminate();
        node.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void suggestsTheNearestDeployment() {
        assertThat(CommandRun.of("explain eccho --url", url).err()).endsWith("the name eccho (nearest: echo)\n");
    }

    @Test
    void doctorFindsTheRunningNodeByItsFile() throws Exception {
        Path file = Files.writeString(
                folder.resolve("node.conf"),
                "swell.deployments { echo {}, ledger {} }, swell.management { enabled = true, port = "
                        + URI.create(url).getPort() + " }");

        assertThat(CommandRun.of("doctor", file).out())
                .contains("the file declares ledger, but the cluster does not have it")
                .doesNotContain("declares echo");
    }

    @Test
    void scalesPausesAndResumesAndShowsIt() {
        assertThat(swell("scale", "echo", "2", "--for", "30m", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("echo: target is 2, overridden for 30m\n");

        assertThat(swell("pause", "echo", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("echo: target stays 2, paused until it is resumed\n");

        assertThat(swell("status", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).startsWith("deployment  health ").contains("echo ").contains("  paused    file\n");

        assertThat(swell("explain", "echo", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).contains("now                  holds 2: paused manually; otherwise ");

        assertThat(swell("resume", "echo", "--json", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).matches("\\{\"deployment\":\"echo\",\"target\":\\d}\n");
        assertThat(err()).isEmpty();
    }

    @Test
    void callsAHandlerAndPrintsItsResponseWithoutControlCharacters() {
        assertThat(swell("call", "echo", "\"größer \\u009b2J\"", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("\"größer \\u009b2J\"\n");

        assertThat(swell("call", "echo", "--example", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("request   \"text\"\nresponse  \"text\"\n");
    }

    @Test
    void callsWithAFileAndPrintsAStream() throws Exception {
        Swell swell = Swell.get(node);
        swell.deployments()
                .apply(
                        "texts",
                        ConfigFactory.parseString(
                                "resources.cpu = 0.1, handler = \"" + LocalTexts.class.getName() + "\""))
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        String file = "file=" + Files.writeString(folder.resolve("in.txt"), "x".repeat(700_000));
        Path output = folder.resolve("out");
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> swell("call", "texts.count", "3", "--url", url) == ExitCode.OK);
            assertThat(out()).isEqualTo("6\n3\n2\n");

            assertThat(swell(
                            "call",
                            "texts.repeat",
                            "{\"times\": 2}",
                            "--file",
                            file,
                            "--output",
                            output.toString(),
                            "--url",
                            url))
                    .as(this::err)
                    .isEqualTo(ExitCode.OK);
            assertThat(output).hasSize(1_400_006).content().startsWith("in.txtxx");

            assertThat(swell("call", "texts.count", "4", "--output", output.toString(), "--url", url))
                    .isEqualTo(ExitCode.FAILURE);
            assertThat(err()).contains("ArithmeticException");
            assertThat(output).doesNotExist();
        } finally {
            swell.deployments().remove("texts").toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void saysWhatACallNeeds() {
        assertThat(swell("call", "echo", "{}", "--url", url)).isEqualTo(ExitCode.FAILURE);
        assertThat(err()).isEqualTo("swell: request must be text in double quotes, was: {}\n");

        assertThat(swell("call", "echo", "--url", url)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).contains("--example prints one");
    }

    @Test
    void appliesAFileAndShowsTheDifferenceFirst() throws Exception {
        Path file = folder.resolve("shop.conf");
        String added = "added { handler = \"" + Echo.class.getName() + "\", resources.cpu = 0.1, autoscaling { ";
        Files.writeString(file, added + "max-replicas = 3 } }");
        assertThat(swell("apply", file.toString(), "--dry-run", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out())
                .startsWith("added: added\n    autoscaling.max-replicas: 3\n    handler: io.swell")
                .doesNotContain("echo:")
                .endsWith("nothing was changed (--dry-run)\n");

        assertThat(swell("apply", file.toString(), "--wait", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).contains("applied: added (version 1)\n").endsWith("all replicas run as applied\n");

        Files.writeString(file, added + "max-replicas = 5 } }");
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out())
                .startsWith("added: changed; its replicas go on running\n    autoscaling.max-replicas: 3 → 5\n")
                .endsWith("applied: added (version 2)\n");
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("nothing to change\n");
        assertThat(swell("apply", file.toString(), "--dry-run", "--json", "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out())
                .startsWith("{\"deployment\":\"added\",\"outcome\":\"unchanged\"")
                .hasLineCount(1);
        assertThat(err()).isEmpty();
    }

    @Test
    void replaysTheChangesThatHaveRecordedLoad() throws Exception {
        Path load = folder.resolve("load.rec");
        try (RecordingWriter writer = RecordingWriter.open(load, Long.MAX_VALUE)) {
            writer.begin(0, 1, 0);
            LoadRow row = new LoadRow(new DeploymentId("busy"), 5, 5, 0, 0, 1_000_000, 0);
            writer.add(new LoadSample(0, 1_000, List.of(row)));
        }
        Path both = Files.writeString(folder.resolve("both.conf"), idle("busy", 3) + idle("calm", 3));
        assertThat(swell("apply", both.toString(), "--url", url)).isEqualTo(ExitCode.OK);

        Path calm = Files.writeString(folder.resolve("calm.conf"), idle("calm", 4));
        assertThat(swell("apply", calm.toString(), "--replay", load.toString(), "--url", url))
                .isEqualTo(ExitCode.FAILURE);
        assertThat(out()).contains("    not replayed: deployment must be one that is recorded, which are [busy]");
        assertThat(err()).contains("nothing was changed");

        Files.writeString(both, idle("busy", 4) + idle("calm", 4));
        assertThat(swell("apply", both.toString(), "--replay", load.toString(), "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out())
                .contains("    proposed ", "    not replayed: ")
                .endsWith("applied: busy (version 2), calm (version 2)\n");
    }

    /** Without requests a replay ends after the new configuration was read. */
    @Test
    void replaysChangesOfEveryKindWithTheLoadOfTheLastHour() throws Exception {
        String large = """
                largely { handler = "%s", resources.cpu = 0.1, autoscaling {
                  min-replicas = 0, slo { wait = 1s }, initial-replicas = 2, recommend-only = true
                  fallback { replicas = 2, after = 90s }
                  schedule {
                    day { cron = "0 8 * * *", duration = 10h, zone = Asia/Tokyo, min-replicas = 4 }
                    night { cron = "0 20 * * *", duration = 10h, zone = UTC, max-replicas = 4 }
                  }
                  target-tracking.scale-up.policies = [{ replicas = 2, period = 30s }]
                } }
                """.formatted(Echo.class.getName());
        Path file = Files.writeString(folder.resolve("large.conf"), large);
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        Path less = Files.writeString(folder.resolve("less.conf"), idle("largely", 3));

        assertThat(swell("apply", less.toString(), "--replay", "last-hour", "--dry-run", "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out()).contains("schedule.day.cron: 0 8 * * * → null", "load must have a request of largely");

        assertThat(swell("apply", less.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(swell("apply", file.toString(), "--replay", "last-hour", "--dry-run", "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out()).contains("schedule.day.cron: null → 0 8 * * *", "load must have a request of largely");

        assertThat(swell("advise", "largely", "--url", url)).isEqualTo(ExitCode.FAILURE);
        assertThat(err()).contains("load must have a request of largely");
    }

    private static String idle(String name, int mostReplicas) {
        return name + " { handler = \"" + Echo.class.getName()
                + "\", resources.cpu = 0.1, autoscaling { min-replicas = 0, max-replicas = " + mostReplicas + " } }\n";
    }

    @Test
    void refusesATimeLimitWithoutACanary() throws Exception {
        Path file = Files.writeString(folder.resolve("brief.conf"), idle("brief", 3));

        assertThat(swell("apply", file.toString(), "--for", "5m", "--url", url)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).startsWith("--for must stand beside --canary; without it the change is for good, was: 5m");
    }

    /** The node has other defaults, see {@link #start}. */
    @Test
    void appliesTheSettingsOfTheFileWithoutTheDefaultsOfTheNode() throws Exception {
        Path file = Files.writeString(
                folder.resolve("plain.conf"),
                "plain { handler = \"" + Echo.class.getName() + "\", resources.cpu = 0.1, max-queued-requests = -1 }");

        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).startsWith("plain: added\n").doesNotContain("max-queued-requests");
    }

    /** The second operator applies a file while the first is shown the difference. */
    @Test
    void anApplyFailsAndShowsTheChangeIfAnotherApplyCameFirst() throws Exception {
        String text =
                "both { handler = \"" + Echo.class.getName() + "\", resources.cpu = 0.1, autoscaling.max-replicas = ";
        Path slow = Files.writeString(folder.resolve("slow.conf"), text + "3 }");
        Path quick = Files.writeString(folder.resolve("quick.conf"), text + "4 }");
        assertThat(swell("apply", slow.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        Files.writeString(slow, text + "5 }");
        ByteArrayOutputStream shown = applyingOnce("both: changed", quick);
        ByteArrayOutputStream told = new ByteArrayOutputStream();

        int code = run(shown, told, "apply", slow.toString(), "--url", url);

        assertThat(code).isEqualTo(ExitCode.FAILURE);
        assertThat(shown.toString(StandardCharsets.UTF_8)).contains("autoscaling.max-replicas: 3 → 5");
        assertThat(told.toString(StandardCharsets.UTF_8))
                .contains("both has version 2 now: it was changed once since you looked"
                        + " (autoscaling.max-replicas: 3 → 4)\nnothing was changed; ");
    }

    /** Applies another file as soon as this text has been printed. */
    private ByteArrayOutputStream applyingOnce(String printed, Path other) {
        return new ByteArrayOutputStream() {
            private boolean isApplied;

            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                if (!isApplied && toString(StandardCharsets.UTF_8).contains(printed)) {
                    isApplied = true;
                    assertThat(swell("apply", other.toString(), "--url", url)).isEqualTo(ExitCode.OK);
                }
            }
        };
    }

    @Test
    void takesItsChangesBackIfALaterOneFails() throws Exception {
        Path file = Files.writeString(folder.resolve("row.conf"), idle("row-b", 3) + idle("row-d", 3));
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        Files.writeString(file, idle("row-a", 5) + idle("row-b", 5) + idle("row-d", 5));
        Path other = Files.writeString(folder.resolve("other.conf"), idle("row-d", 4));
        ByteArrayOutputStream told = new ByteArrayOutputStream();

        int code = run(applyingOnce("row-d: changed", other), told, "apply", file.toString(), "--url", url);

        assertThat(code).isEqualTo(ExitCode.FAILURE);
        assertThat(told.toString(StandardCharsets.UTF_8))
                .contains(
                        "\nnothing was changed in the end; these have their former configurations again: row-b, row-a;");
        Files.writeString(file, idle("row-b", 3) + idle("row-d", 4));
        assertThat(swell("apply", file.toString(), "--dry-run", "--prune", "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out()).contains("echo: removed").doesNotContain("row-a", "row-b", "row-d");
    }

    @Test
    void showsNoPasswordAndStillTakesItsChangeBack() throws Exception {
        String first = idle("key-a", 3) + "key-a.handler-config.url = \"db?password=first-word\"\n";
        Path file = Files.writeString(folder.resolve("key.conf"), first + idle("key-b", 3));
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).contains("handler-config.url: (hidden)");

        Files.writeString(file, first.replace("first-word", "second-word") + idle("key-b", 5));
        assertThat(swell("apply", file.toString(), "--dry-run", "--json", "--url", url))
                .isEqualTo(ExitCode.OK);
        assertThat(out()).contains("handler-config.url").doesNotContain("first-word", "second-word");

        Path other = Files.writeString(folder.resolve("other.conf"), idle("key-b", 4));
        ByteArrayOutputStream told = new ByteArrayOutputStream();
        run(applyingOnce("key-b: changed", other), told, "apply", file.toString(), "--url", url);
        assertThat(told.toString(StandardCharsets.UTF_8)).contains("former configurations again: key-a;");
        Files.writeString(file, first);
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("nothing to change\n");
    }

    /** Configurations are saved in 64 maps by the hash of their names; six of this size fit into one. */
    @Test
    void aDryRunFindsConfigurationsThatDoNotFitTogether() throws Exception {
        String texts = IntStream.range(0, 10_000)
                .mapToObj(i -> "long-" + i)
                .filter(name -> Math.floorMod(name.hashCode(), 64) == 5)
                .limit(7)
                .map(name -> idle(name, 3) + name + ".handler-config.prompt = " + "long".repeat(3_800) + "\n")
                .collect(Collectors.joining());
        Path file = Files.writeString(folder.resolve("long.conf"), texts);

        for (String[] arguments : new String[][] {
            {"apply", file.toString(), "--url", url}, {"apply", file.toString(), "--dry-run", "--url", url}
        }) {
            assertThat(swell(arguments)).isEqualTo(ExitCode.FAILURE);
            assertThat(err())
                    .matches("swell: nothing was changed: with long-\\d+, this file needs 10\\d{4} characters where"
                            + " 102400 are free for applied configurations; put large texts of handler-config into"
                            + " files\n");
        }
        assertThat(swell("status", "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).doesNotContain("long-");
    }

    @Test
    void changesTheReportIntervalOfProcesses() throws Exception {
        String deployment =
                "swell.deployments.often { handler = \"" + Echo.class.getName() + "\", resources.cpu = 0.1 }\n";
        Path file =
                Files.writeString(folder.resolve("often.conf"), deployment + "swell.metrics-pusher.interval = 500ms");

        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out())
                .contains("\nmetrics-pusher.interval: 1s → 500ms\n")
                .endsWith("applied: metrics-pusher.interval: 1s → 500ms\n");
        long granted = Swell.get(node)
                .status(Duration.ofSeconds(5))
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS)
                .grantedIntervalMillis();
        assertThat(granted).isEqualTo(500);

        Files.writeString(file, deployment + "swell.metrics-pusher.interval = 1s");
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        Files.writeString(file, deployment);
        assertThat(swell("apply", file.toString(), "--url", url)).isEqualTo(ExitCode.OK);
        assertThat(out()).doesNotContain("interval");
    }

    @Test
    void printsTheRefusalOfTheNode() {
        assertThat(swell("status", "ghost", "--url", url)).isEqualTo(ExitCode.FAILURE);
        assertThat(err()).isEqualTo("swell: " + url + "/deployments/ghost refused: no deployment has the name ghost\n");
        assertThat(out()).isEmpty();
    }

    @Test
    void findsTheNodeThroughAConfigurationFile() throws Exception {
        Path config = Files.writeString(
                folder.resolve("a.conf"),
                "swell.management.port = " + URI.create(url).getPort());

        assertThat(swell("status", "--config", config.toString())).isEqualTo(ExitCode.OK);

        Files.writeString(config, "swell.management.port = 0");
        assertThat(swell("status", "--config", config.toString())).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--url is missing and must be given where swell.management.port is 0\n");

        Files.writeString(config, "swell.management.port = none");
        assertThat(swell("status", "--config", config.toString())).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).startsWith("swell.management.port must be a whole number, was: none");
    }

    @Test
    void sendsItsTokenToTheNodeAndNeverPrintsIt() throws Exception {
        Path token = Files.writeString(folder.resolve("token"), "# mine\noperator anna " + TOKEN + "\n");

        askAnotherServer(
                "HTTP/1.1 401 No\r\nContent-Length: 12\r\nConnection: close\r\n\r\n{\"error\":\"x\"}",
                "--token-file",
                token.toString());
        assertThat(heard).contains("\r\nAuthorization: Bearer " + TOKEN + "\r\n");
        assertThat(err()).doesNotContain(TOKEN);

        Files.writeString(token, "my secret\n");
        assertThat(swell("status", "--url", url, "--token-file", token.toString()))
                .isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--token-file must have a token in its first line: " + token + "\n");
    }

    @Test
    void passesTheTokenOfItsOwnNodeToScriptsAndBrowsersButToNoOtherServer() throws Exception {
        String token = CommandRun.of("token --url", url).out().strip();

        assertThat(token).matches("[0-9a-f]{64}");
        assertThat(CommandRun.of("page --url", url.replace("127.0.0.1", "localhost"))
                        .out())
                .isEqualTo(url + "/login#token=" + token + "\n");
        askAnotherServer("SSH-2.0-OpenSSH\r\n");
        assertThat(heard).startsWith("GET /deployments").doesNotContain(token);
        assertThat(CommandRun.of("token --url http://node7.invalid:"
                                + URI.create(url).getPort())
                        .err())
                .startsWith("swell: no node of this user has saved a token for http://node7.invalid");
    }

    @Test
    void readsItsTokenFromTheEnvironment() {
        assertThat(OwnToken.of(Optional.empty(), Map.of("SWELL_TOKEN", TOKEN + "\n")))
                .contains(TOKEN);
        assertThat(OwnToken.of(Optional.empty(), Map.of("SWELL_TOKEN", ""))).isEmpty();
        assertThatThrownBy(() -> OwnToken.of(Optional.empty(), Map.of("SWELL_TOKEN", "secret")))
                .hasMessage("SWELL_TOKEN must be a token of a node");
    }

    @Test
    void namesANodeThatCannotBeReached() {
        String unreachable = "http://127.0.0.1:" + FreePorts.one();

        assertThat(swell("resume", "echo", "--url", unreachable)).isEqualTo(ExitCode.FAILURE);
        assertThat(err())
                .isEqualTo("swell: " + unreachable
                        + " cannot be reached; does a node run there, with swell.management.enabled = true?"
                        + " Choose another node with --url or --config.\n");
    }

    @Test
    void detectsAnAnswerOfAnotherProgram() throws Exception {
        assertThat(askAnotherServer("HTTP/1.1 200 OK\r\nContent-Length: 5\r\nConnection: close\r\n\r\nhello"))
                .endsWith(" did not answer as a node of Swell does\n");
        assertThat(askAnotherServer("HTTP/1.1 404 Nope\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}"))
                .endsWith("/deployments refused: status 404; this is not a Swell endpoint\n");
        assertThat(askAnotherServer("SSH-2.0-OpenSSH\r\n")).contains(" broke the connection: ");
    }

    private String askAnotherServer(String answer, String... flags) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread otherServer = new Thread(() -> answerOnce(server, answer));
            otherServer.start();
            List<String> command =
                    new ArrayList<>(List.of("status", "--url", "http://127.0.0.1:" + server.getLocalPort()));
            command.addAll(List.of(flags));
            assertThat(swell(command.toArray(String[]::new))).isEqualTo(ExitCode.FAILURE);
            otherServer.join(10_000);
        }
        return err();
    }

    private void answerOnce(ServerSocket server, String answer) {
        try (Socket socket = server.accept()) {
            byte[] request = new byte[1_024];
            heard = new String(request, 0, socket.getInputStream().read(request), StandardCharsets.UTF_8);
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // Then the command has nothing to read, and its test fails.
        }
    }

    private int swell(String... arguments) {
        out.reset();
        err.reset();
        return run(out, err, arguments);
    }

    private static int run(ByteArrayOutputStream out, ByteArrayOutputStream err, String... arguments) {
        CommandStreams streams = new CommandStreams(
                InputStream.nullInputStream(),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return RootCommand.run(streams, arguments);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}

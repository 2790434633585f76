package io.swell.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import io.swell.cli.CommandRun;
import io.swell.cli.demo.DemoOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class RootCommandTest {

    @TempDir
    private Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private String input = "";

    private int swell(String... arguments) {
        out.reset();
        err.reset();
        return RootCommand.run(streams(), arguments);
    }

    private CommandStreams streams() {
        return new CommandStreams(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Writes a file of deployments and returns its name. */
    private String file(String... deployments) throws IOException {
        String settings = """
                 { handler = com.acme.Shop, resources.cpu = 0.5
                   autoscaling { max-replicas = 8, upscale-delay = 500ms } }
                """;
        String text = Stream.of(deployments).map(name -> name + settings).collect(Collectors.joining());
        return Files.writeString(folder.resolve("x.conf"), "swell.deployments {\n" + text + "}")
                .toString();
    }

    private DemoOptions demo(String... arguments) {
        return CommandLine.populateCommand(new DemoCommand(), arguments).options();
    }

    @Test
    void checkPrintsTheSettingsOfEachDeployment() throws IOException {
        assertThat(swell("check", file("checkout", "reports"))).isEqualTo(ExitCode.OK);
        assertThat(out()).isEqualTo("""
                        deployment  replicas  target ongoing  max ongoing  max queued  look-back  up after  down after  policy            each needs  handler
                        checkout        1..8               2            5    no limit        30s     500ms         10m  ongoing-requests  cpu 0.5     com.acme.Shop
                        reports         1..8               2            5    no limit        30s     500ms         10m  ongoing-requests  cpu 0.5     com.acme.Shop
                        The default of max ongoing does not apply to actors behind a router.
                        """);
        assertThat(err()).isEmpty();
    }

    @Test
    void checkLeavesOutSettingsThatThePolicyDoesNotScaleBy() throws IOException {
        Path file = Files.writeString(
                folder.resolve("goals.conf"),
                "quotes.autoscaling.slo.wait = 1s, mails.autoscaling.backlog.drain-within = 1m");

        assertThat(swell("check", file.toString())).isEqualTo(ExitCode.OK);
        assertThat(out().replaceAll(" +", " "))
                .contains(
                        "quotes 1..100 - 5 no limit - - - adaptive ", "mails 1..100 - 5 no limit 30s 30s 10m backlog ");
    }

    @Test
    void checkPrintsAllErrorsAndNothingElse() throws IOException {
        Path file =
                Files.writeString(folder.resolve("bad.conf"), "a.max-ongoing-requests = 0, b.max-ongoing-requests = 0");

        assertThat(CommandRun.of("check", file).refusal().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("swell.deployments.a.max-ongoing-requests must"),
                        line -> assertThat(line).startsWith("swell.deployments.b.max-ongoing-requests must"));
    }

    @Test
    void decidePrintsADecisionForEachStep() throws IOException {
        input = "{\"at\": 3, \"ongoing\": 1}\n";

        assertThat(swell("decide", "--config", file("checkout", "reports"), "--deployment", "reports"))
                .isEqualTo(ExitCode.OK);
        assertThat(out())
                .startsWith("{\"at\":3,\"desired\":0.5,\"target\":1,\"reason\":\"holds 1")
                .hasLineCount(1);
    }

    @Test
    void decideNeedsNoNameIfThereIsOnlyOneDeployment() throws IOException {
        input = "{\"at\": 3, \"ongoing\": 1}\n";

        assertThat(swell("decide", "--config", file("solo"))).isEqualTo(ExitCode.OK);
        assertThat(out()).contains("\"target\":1");
    }

    @Test
    void decideRefusesAnUnknownDeploymentAndAnInvalidStep() throws IOException {
        assertThat(swell("decide", "--config", file("checkout", "reports"))).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--deployment is missing and must be one of checkout, reports\n");

        assertThat(swell("decide", "--config", file("checkout", "reports"), "--deployment", "none"))
                .isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--deployment must be one of checkout, reports, was: none\n");

        input = "{\"at\": 3}\n";
        assertThat(swell("decide", "--config", file("checkout", "reports"), "--deployment", "reports"))
                .isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).startsWith("stdin:1: ongoing or load must be given");

        assertThat(swell("decide", "--config", file())).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo(file() + " must declare a deployment\n");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"--trace A --trace B --cold-start 1s", "--trace A B --cold-start 1s"})
    void simulateTakesSeveralTraces(String flags) throws IOException {
        assertThat(CommandRun.of("simulate --config x.conf " + flags).refusal().lines())
                .containsExactly(
                        "--trace must be a file that can be read, was: A",
                        "--trace must be a file that can be read, was: B");
    }

    @Test
    void simulateRefusesToWriteToItsTraceOrToOneFileTwice() throws IOException {
        String trace = Files.writeString(folder.resolve("t.csv"), "").toString();
        Path out = folder.resolve("out");

        int code = swell("simulate", "--config", "x.conf", "--cold-start", "1s", "--trace", trace, "--json", trace);
        assertThat(code).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--json must be another file than that of --trace, was: " + trace + "\n");

        code = swell(("simulate --config x.conf --cold-start 1s --trace " + trace + " --json " + out + " --html "
                        + folder + "/./out")
                .split(" "));
        assertThat(code).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--html must be another file than that of --json, was: " + folder + "/./out\n");
    }

    @Test
    void simulateReportsAllInvalidFlagsAtOnceAndDoesNotRun() {
        int code = swell(("simulate --config x.conf --trace none.csv --cold-start 10 --slo soon --warm-replicas -1"
                        + " --baseline ray --set =5 --seed one --service normal")
                .split(" "));

        assertThat(code).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err().lines())
                .containsExactly(
                        "--trace must be a file that can be read, was: none.csv",
                        "--service must be a time such as 200ms, or lognormal:mean=TIME,cv=NUMBER, with a mean"
                                + " above 0 and a cv of at least 0; for recorded load lognormal:cv=NUMBER will do, was:"
                                + " normal",
                        "--cold-start must be a duration with a unit such as 10s, of at most 100d, was: 10",
                        "--slo must be a duration with a unit such as 10s, of at most 100d, was: soon",
                        "--warm-replicas must be a whole number from 0 to 1000000, was: -1",
                        "--baseline must be one of ray-serve, ray-serve-fast, knative, hpa-external, hpa-utilization,"
                                + " fixed, fixed=N, was: ray",
                        "--set must be KEY=VALUE, such as max-replicas=20, was: =5",
                        "--seed must be a whole number from -2147483648 to 2147483647, was: one");
    }

    @Test
    void demoHasDefaults() {
        assertThat(demo())
                .isEqualTo(new DemoOptions(60, 20, Optional.empty(), Map.of(), 1, Optional.empty(), Optional.empty()));
    }

    @Test
    void demoReadsItsFlags() throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "");
        Path json = folder.resolve("out.json");
        Path record = folder.resolve("load.rec");

        DemoOptions options = demo(
                "--seconds",
                "13",
                "--handles=200",
                "--trace",
                trace.toString(),
                "--speed",
                "2.5",
                "--json",
                json.toString(),
                "--record",
                record.toString());

        assertThat(options)
                .isEqualTo(new DemoOptions(
                        13, 200, Optional.of(trace), Map.of(), 2.5, Optional.of(json), Optional.of(record)));
    }

    @Test
    void demoReportsAllInvalidFlagsAtOnceAndDoesNotStart() {
        int code = swell(
                "demo",
                "--seconds",
                "0",
                "--handles",
                "many",
                "--trace",
                "none.csv",
                "--speed",
                "-1",
                "--json",
                "no/such/folder/out.json");

        assertThat(code).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("""
                        --seconds must be a whole number from 1 to 86400, was: 0
                        --handles must be a whole number from 1 to 10000, was: many
                        --trace must be a file that can be read, was: none.csv
                        --speed must be a number above 0 and at most 100000, was: -1
                        --json must be a file that can be written, was: no/such/folder/out.json
                        """);
    }

    @ParameterizedTest(name = "--speed {0} is refused")
    @ValueSource(strings = {"0", "NaN", "Infinity", "1e9", "fast"})
    void demoRefusesAnInvalidSpeed(String speed) throws IOException {
        Path trace = Files.writeString(folder.resolve("t.csv"), "");

        assertThat(swell("demo", "--trace", trace.toString(), "--speed", speed)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--speed must be a number above 0 and at most 100000, was: " + speed + "\n");
    }

    @Test
    void demoRefusesASpeedWithoutATrace() {
        assertThat(swell("demo", "--speed", "20")).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("--speed must come with --trace, was: 20\n");
    }

    @Test
    void nodeReadsItsFlags() {
        Path record = folder.resolve("load.rec");
        String flags = "--host h --port 0 --role a --role b --seed-node h:25520 --record " + record;

        CommandLine node = new CommandLine(new RootCommand(streams()))
                .parseArgs(("node " + flags).split(" "))
                .asCommandLineList()
                .get(1);
        Config config = node.<RunNodeCommand>getCommand().configuration();

        assertThat(config.getString("akka.remote.artery.canonical.hostname")).isEqualTo("h");
        assertThat(config.getInt("akka.remote.artery.canonical.port")).isZero();
        assertThat(config.getStringList("akka.cluster.roles")).containsExactly("a", "b");
        assertThat(config.getStringList("akka.cluster.seed-nodes")).containsExactly("akka://swell@h:25520");
        assertThat(config.getString("swell.recorder.file")).isEqualTo(record.toString());
    }

    @ParameterizedTest(name = "{0} {1} is refused")
    @CsvSource(
            delimiter = '!',
            value = {
                "--port!65536!must be a whole number from 0 to 65535",
                "--host!' '!must not be blank",
                "--role!Upper!must be lower-case letters, digits or hyphens",
                "--seed-node!nowhere!must be host:port",
                "--seed-node!h:70000!must be host:port",
                "--config!none.conf!must be a file that can be read",
                "--record!no/such/folder/load.rec!must be a file that can be written",
            })
    void nodeRefusesEachInvalidFlag(String flag, String value, String rule) {
        assertThat(swell("node", flag, value)).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo(flag + " " + rule + ", was: " + value + "\n");
    }

    @ParameterizedTest(name = "swell {0}")
    @CsvSource(
            delimiter = '!',
            value = {
                "demp!Did you mean: demo",
                "demo --secnds 5!--seconds",
                "demo --seconds!Missing required parameter for option '--seconds'",
                "check!Missing required parameter: 'FILE'",
                "decide!Missing required option: '--config=FILE'",
                "simulate --config x.conf!Missing required options: '--cold-start=TIME', '--trace=FILE'",
                "--colour!Try 'swell --help'",
            })
    void wrongArgumentsGiveExitCode2AndAHint(String arguments, String hint) {
        assertThat(swell(arguments.split(" "))).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).startsWith("swell: ").contains(hint).doesNotContain("\tat ");
        assertThat(out()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '!',
            value = {
                "status ! GET /deployments",
                "status echo --json ! GET /deployments/echo",
                "explain echo ! GET /deployments/echo",
                "scale echo 8 --for 30m --reason sale ! POST /deployments/echo/scale {\"replicas\":8,\"for\":\"30m\",\"reason\":\"sale\"}",
                "pause echo ! POST /deployments/echo/pause {}",
                "resume echo ! POST /deployments/echo/resume {}",
                "lost a:1 b:2 ! POST /lost-nodes {\"nodes\":[\"a:1\",\"b:2\"]}",
            })
    void operatorCommandsSendTheirArguments(String line, String expected) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body).strip());
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        node.start();
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort() + "/";
            assertThat(CommandRun.of(line, "--url", url).code()).isEqualTo(ExitCode.FAILURE);
        } finally {
            node.stop(0);
        }
        assertThat(requests).containsExactly(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '!',
            value = {
                "status Echo ! NAME must be 1 to 63 lower-case letters, digits or hyphens, starting with a letter or"
                        + " digit, was: Echo",
                "lost node2 ! NODE must be host and port, such as node2:25520, or pool/id, was: node2",
                "scale echo many ! REPLICAS must be a whole number from 0 to 100000, was: many",
                "scale echo 2 --for 30 ! --for must be a duration from 1s to 366d, such as 30m, was: 30",
                "pause echo --for 400d ! --for must be a duration from 1s to 366d, such as 30m, was: 400d",
                "resume echo --url localhost:80 ! --url must be such as http://127.0.0.1:25580, was: localhost:80",
                "explain echo --config no.conf ! --config must be a file that can be read, was: no.conf",
                "scale echo ! swell: Missing required parameter: 'REPLICAS'",
                "explain ! NAME must be given, or else --nodes, was: missing",
                "explain echo --nodes ! --nodes must not stand beside the name of a deployment, was: echo",
            })
    void operatorCommandsReportInvalidArguments(String arguments, String expected) {
        assertThat(swell(arguments.split(" "))).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).startsWith(expected);
    }

    @Test
    void aMissingCommandIsBadInput() {
        assertThat(swell()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err()).isEqualTo("swell: a command is missing\nTry 'swell --help'.\n");
    }

    @ParameterizedTest(name = "swell {0}")
    @CsvSource({
        "--help, demo",
        "demo --help, --handles",
        "node --help, --seed-node",
        "status --help, --url",
        "scale --help, REPLICAS",
        "pause --help, --for",
        "check --help, FILE",
        "decide --help, ongoing",
        "simulate --help, --baseline",
        "--version, swell "
    })
    void helpAndVersionGoToStandardOutput(String arguments, String expected) {
        assertThat(swell(arguments.split(" "))).isEqualTo(ExitCode.OK);
        assertThat(out()).contains(expected);
        assertThat(err()).isEmpty();
    }
}

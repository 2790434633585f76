package io.swell.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.swell.cli.CommandRun;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code simulate} from its files to its table, with the real simulator. */
class SimulateTest {

    @TempDir
    private Path folder;

    private String config = "summarizer { autoscaling { max-replicas = 300 } }, other {}";
    private String trace = "arrival_s,service_s\n"
            + IntStream.range(0, 6000).mapToObj(i -> i / 20.0 + ",1").collect(Collectors.joining("\n"));

    private String slo = " --slo 500ms";
    private String warm = " --warm-replicas 1";
    private String flags = "";
    private String table = "";
    private Path json = Path.of("");

    @BeforeEach
    void setUp() {
        json = folder.resolve("out.json");
    }

    private CommandRun run() throws IOException {
        return CommandRun.of(
                "simulate --deployment summarizer --cold-start 10s" + slo + warm + flags,
                "--config=" + Files.writeString(folder.resolve("d.conf"), config),
                "--trace=" + Files.writeString(folder.resolve("t.csv"), trace),
                "--json=" + json);
    }

    private JsonNode simulate() throws IOException {
        table = run().output();
        return new ObjectMapper().readTree(json.toFile());
    }

    @Test
    void playsTheConfiguredPolicyByDefault() throws IOException {
        JsonNode outcomes = simulate();

        assertThat(outcomes).hasSize(1);
        assertThat(outcomes.get(0).get("policy").asText()).isEqualTo("ongoing-requests");
        assertThat(outcomes.get(0).get("scaleEvents").asInt()).isPositive();
    }

    @Test
    void printsTheSameResultsAsATableAndAsJson() throws IOException {
        flags += " --baseline ray-serve --baseline fixed=5";

        JsonNode outcomes = simulate();

        assertThat(outcomes.get(0).toString())
                .isEqualTo("{\"policy\":\"ray-serve\",\"requests\":6000,\"violationRate\":0.16416666666666666,"
                        + "\"timedOut\":0,\"waitP50\":0.0,\"waitP99\":35.25,\"replicaSeconds\":50142.4,\"scaleEvents\":1,"
                        + "\"starts\":191,\"reversals\":0,\"peakReplicas\":192,\"events\":[[40.0,1,192]]}");
        assertThat(table.lines().map(line -> line.replace(folder.toString(), "FOLDER")))
                .containsExactly(
                        "FOLDER/t.csv: 6,000 requests in 300 s; one request a line; 5 slots, cold start 10 s, goal 500 ms, 1 warm, 1..300 replicas, seed 1",
                        "",
                        "policy        late  wait p50     p99  longest  replica-seconds  of first  starts  changes  reversals  most",
                        "ray-serve  16.42 %       0 s  35.3 s   37.5 s           50,142      1.00     191        1          0   192",
                        "fixed=5     0.00 %       0 s     0 s      0 s            1,505      0.03       0        0          0     5",
                        "",
                        "Without a CPU time (--cpu), a replica's slots are assumed to just fill its CPU, and auto counts as 5.");
    }

    @Test
    void listsPoliciesBeforeBaselines() throws IOException {
        flags += " --policy ongoing-requests --baseline knative";

        assertThat(simulate().findValuesAsText("policy")).containsExactly("ongoing-requests", "knative");
    }

    @Test
    void settingsOverrideTheFile() throws IOException {
        flags += " --set max-replicas=7 --set autoscaling.upscale-delay=2s --set max-ongoing-requests=3";

        JsonNode outcome = simulate().get(0);

        assertThat(table).contains("; 3 slots,").contains("1..7 replicas");
        assertThat(outcome.get("peakReplicas").asInt()).isEqualTo(7);
        assertThat(outcome.get("events").get(0).get(0).asDouble()).isLessThan(5);
    }

    @Test
    void invalidSettingsAreReportedWithTheirKey() throws IOException {
        flags += " --set max-replicas=0 --set autoscaling.polcy=x";

        assertThat(run().refusal())
                .contains(
                        "swell.deployments.summarizer.autoscaling.max-replicas must be at least 1 and not below min-replicas, was: 0 (--set)")
                .contains("autoscaling.polcy is not a known key (nearest: policy), was: x (--set)");
    }

    @Test
    void theSloDefaultsToThatOfTheDeployment() throws IOException {
        slo = "";
        config = "summarizer { autoscaling { slo.wait = 250ms } }";
        simulate();
        assertThat(table).contains("goal 250 ms");

        config = "summarizer { }";
        assertThat(run().refusal()).isEqualTo("--slo is missing and must be given where autoscaling.slo.wait is not");
    }

    @Test
    void refusesUnknownPolicies() throws IOException {
        flags += " --policy none";
        String rule = "must be one of " + String.join(", ", AutoscalingPolicy.names()) + " or a class of your own";
        assertThat(run().refusal()).isEqualTo("--policy " + rule + ", was: none");

        flags = " --set policy=none";
        assertThat(run().refusal())
                .isEqualTo("swell.deployments.summarizer.autoscaling.policy " + rule + ", was: none");
    }

    @Test
    void refusesMoreWarmReplicasThanTheMaximum() throws IOException {
        warm = " --warm-replicas 301";

        assertThat(run().refusal()).isEqualTo("--warm-replicas must be at most max-replicas, 300, was: 301");
    }

    @Test
    void anInvalidTraceIsRefusedBeforeAnythingIsPlayed() throws IOException {
        trace = "arrival_s,service_s\n1,-1\n";

        assertThat(run().refusal()).endsWith("t.csv:2: service_s must be from 0 to 1000000 s, was: -1");
        assertThat(json).doesNotExist();
    }

    @Test
    void theSeedDeterminesAllRandomness() throws IOException {
        trace = "second,requests\n"
                + IntStream.range(0, 300).mapToObj(i -> i + ",20").collect(Collectors.joining("\n"));
        flags += " --service lognormal:mean=1s,cv=1";
        warm = "";

        String once = simulate().toString();
        flags += " --baseline knative --policy ongoing-requests";
        assertThat(simulate().get(0).toString())
                .as("with other contenders as well")
                .isEqualTo(once.substring(1, once.length() - 1));
        flags += " --seed -7";
        assertThat(simulate().get(0).toString()).isNotEqualTo(once.substring(1, once.length() - 1));
    }

    // 20 requests/s of 1 s keep four replicas busy for 300 s, and three of them must start, which takes 10 s
    @Test
    void printsTheLowestPossibleCost() throws IOException {
        flags += " --bound --baseline fixed=5";

        JsonNode outcomes = simulate();

        assertThat(outcomes.findValuesAsText("policy")).containsExactly("fixed=5", "fixed");
        double least = outcomes.get(0).get("lowerBound").asDouble();
        assertThat(least).isBetween(1_200.0, 1_235.0);
        assertThat(outcomes.get(1).get("lowerBoundWithoutWaiting").asDouble()).isBetween(least, 1_235.0);
        assertThat(table)
                .contains("replica-seconds  of first  of bound  starts")
                .containsPattern("No plan with at most 1 % late costs less than 1,2\\d\\d replica-seconds")
                .contains("Without any waiting, the lowest cost is 1,2");
    }

    @Test
    void theBestFixedSizeIsPlayedOnceWithABound() throws IOException {
        flags += " --bound --baseline fixed --baseline fixed=5";

        assertThat(simulate().findValuesAsText("policy")).containsExactly("fixed", "fixed=5");
    }

    @Test
    void playsEachContenderAtItsSetPoints() throws IOException {
        flags += " --sweep --policy ongoing-requests --baseline knative --baseline fixed=5";

        JsonNode outcomes = simulate();

        assertThat(outcomes)
                .hasSize(3 + 9 + 9)
                .allSatisfy(each -> assertThat(each.has("setPoint")).isTrue());
        assertThat(outcomes.get(0).get("setPoint").isNull()).isTrue();
        assertThat(outcomes.get(0).has("frontier")).as("not on the frontier").isFalse();
        assertThat(outcomes.get(2).get("frontier").asText()).isEqualTo("overall");
        assertThat(outcomes.get(3).get("policy").asText()).isEqualTo("ongoing-requests");
        assertThat(outcomes.get(3).get("setPoint").asDouble()).isEqualTo(0.15);
        assertThat(outcomes.get(3).get("replicaSeconds").asDouble())
                .as("a lower target costs more")
                .isGreaterThan(outcomes.get(11).get("replicaSeconds").asDouble());
        assertThat(outcomes.get(20).get("policy").asText()).isEqualTo("knative");
        assertThat(table)
                .contains("policy            set-point     late  replica-seconds  frontier")
                .containsPattern("cheapest with at most 1 % late +set-point +replica-seconds\n")
                .containsPattern("fixed=5 +- +1,505\n")
                .containsPattern("ongoing-requests +none +-\n");
    }

    /** At 40 % of five slots the target is 2, which is also the default. */
    @Test
    void aSetPointIsAShareOfTheSlots() throws IOException {
        flags += " --sweep";

        JsonNode outcomes = simulate();

        JsonNode usual = outcomes.get(0);
        JsonNode same = outcomes.get(4);
        assertThat(same.get("setPoint").asDouble()).isEqualTo(0.4);
        assertThat(same.get("events")).isEqualTo(usual.get("events"));
    }

    @Test
    void refusesToSweepContendersWithoutASetPoint() throws IOException {
        flags += " --sweep --baseline fixed --baseline fixed=5";

        assertThat(run().refusal())
                .isEqualTo("--sweep must have a contender with a set-point, such as knative, was: fixed, fixed=5");
    }

    @Test
    void readsAColumnUnderAnotherName() throws IOException {
        String usual = simulate().toString();
        trace = trace.replace("service_s", "took");
        flags = " --column service_s=took";

        assertThat(simulate().toString()).isEqualTo(usual);
    }

    @Test
    void aCpuTimeFromTheOptionOrAColumnLetsAutoServeWaitingCodeWithFewerReplicas() throws IOException {
        flags = " --policy adaptive --set max-ongoing-requests=auto";
        double withoutCpu = simulate().get(0).get("replicaSeconds").asDouble();

        flags += " --cpu summarizer=4ms";
        JsonNode byOption = simulate();
        assertThat(byOption.get(0).get("replicaSeconds").asDouble()).isLessThan(withoutCpu / 2);

        flags = flags.replace(" --cpu summarizer=4ms", "");
        trace = trace.replace("service_s", "service_s,CPU Time (ms)").replace(",1", ",1,4");
        assertThat(simulate().get(0).get("violationRate"))
                .isEqualTo(byOption.get(0).get("violationRate"));
    }

    @Test
    void refusesACpuTimeThatCannotBeMeant() throws IOException {
        flags = " --cpu 2s";
        assertThat(run().refusal()).startsWith("--cpu must be at most the mean service time, 1.00 s");

        flags = " --cpu sumarizer=2ms";
        assertThat(run().refusal()).startsWith("--cpu must name one of summarizer");
    }
}

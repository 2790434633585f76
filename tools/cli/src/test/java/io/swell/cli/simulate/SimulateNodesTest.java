package io.swell.cli.simulate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.cli.CommandRun;
import io.swell.shared.text.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulateNodesTest {

    private static final String FILE = """
            swell.node-pools.general { resources.cpu = 2, max-nodes = 9, spare = 0, keep-empty = 10s, price-per-hour = 0.5 }
            swell.deployment-defaults {
              handler = Unknown, resources.cpu = 1, max-ongoing-requests = 4
              autoscaling { share-when-quiet = false, min-replicas = 1, max-replicas = 20, target-ongoing-requests = 2
                            look-back-period = 5s, upscale-delay = 2s, downscale-delay = 20s }
            }
            swell.deployments { web.autoscaling {}, api.autoscaling {} }
            """;

    @TempDir
    Path folder;

    @Test
    void aSteadyLoadCostsItsNodesAndAsMuchAsAFixedFleet() throws IOException {
        JsonNode result = played("--node-start 60s --warm-replicas 3", "web=" + load("web", 600, 5));

        // Three replicas of web and the idle one of api fill two nodes.
        assertThat(result.at("/month/paid/price").asDouble()).isCloseTo(2 * 0.5 * 730, within(1.0));
        assertThat(result.at("/month/fixedFleet/price").asDouble()).isCloseTo(2 * 0.5 * 730, within(1.0));
        assertThat(result.at("/pools/general/deployments/api").asDouble()).isCloseTo(300, within(2.0));
        assertThat(result.at("/deployments/web/requests").asInt()).isEqualTo(3_000);
        assertThat(result.at("/deployments/web/late").asDouble()).isZero();
    }

    @Test
    void deploymentsWithPeaksAtDifferentTimesShareNodes() throws IOException {
        String early = "web=" + load("web", 300, 13, 700, 1);
        JsonNode apart =
                played("--node-start 5s --warm-replicas 1", early, "api=" + load("api", 600, 1, 300, 13, 100, 1));
        JsonNode together = played("--node-start 5s --warm-replicas 1", early, "api=" + load("same", 300, 13, 700, 1));

        assertThat(apart.at("/pools/general/peakNodes").asInt())
                .isLessThan(together.at("/pools/general/peakNodes").asInt());
        assertThat(apart.at("/pools/general/fixedFleet/price").asDouble())
                .isLessThan(together.at("/pools/general/fixedFleet/price").asDouble());
    }

    @Test
    void requestsWaitForANodeAndItsStartIsPaid() throws IOException {
        Path step = load("web", 100, 1, 300, 9);
        JsonNode fast = played("--node-start 2s --warm-replicas 1", "web=" + step);
        JsonNode slow = played("--node-start 60s --warm-replicas 1", "web=" + step);

        assertThat(fast.at("/deployments/web/waitMax").asDouble()).isLessThan(10);
        assertThat(slow.at("/deployments/web/waitMax").asDouble()).isGreaterThan(30);
        assertThat(slow.at("/pools/general/starting").asDouble()).isGreaterThan(2 * 59);
    }

    @Test
    void aWarmUpDelaysRequestsOnNewNodesAndPodsButNotInAFixedFleet() throws IOException {
        String rise = "web=" + load("web", 100, 2, 300, 3, 300, 6, 300, 9);
        JsonNode without = played("--node-start 10s --warm-replicas 1", rise).get("comparison");
        JsonNode with =
                played("--node-start 10s --warm-replicas 1 --warm-up 30s", rise).get("comparison");

        for (String fleet : List.of("/swell", "/kubernetesUsual")) {
            assertThat(with.at(fleet + "/late").asDouble())
                    .isGreaterThan(without.at(fleet + "/late").asDouble());
            assertThat(with.at(fleet + "/launchedNodes").asInt()).isPositive();
        }
        assertThat(with.get("fixed")).isEqualTo(without.get("fixed"));
    }

    @Test
    void allFleetsOfAServerHaveItsConnectionPool() throws IOException {
        Path config = Files.writeString(folder.resolve("web.conf"), """
                swell.node-pools.general { resources.cpu = 2, max-nodes = 9 }
                swell.deployments.shop { server = true, autoscaling { max-replicas = 9, slo.wait = 500ms } }
                """);
        Path table = Files.writeString(folder.resolve("t.csv"), "minute,requests,avg_ms\n0,1800,400\n1,1800,400\n");
        String flags =
                "simulate --cold-start 1s --node-start 9s --baseline fixed --bottleneck 8/node --balancer least-busy";

        assertThat(CommandRun.of(flags, "--config", config, "--trace", table)
                        .output()
                        .toString())
                .containsPattern("smallest fixed fleet +2 nodes")
                .contains("200 threads and 8 connections", "picks the least busy node");
        assertThat(CommandRun.of(flags.replace("least-busy", "random"), "--config", config, "--trace", table)
                        .output()
                        .toString())
                .contains("picks a random node");
        assertThat(simulate("--node-start 5s --balancer least-busy", "web=" + table)
                        .refusal())
                .contains("--balancer", "server = true");
    }

    @Test
    void anHpaThatFollowsSwellIsLaterButNeedsNoController() throws IOException {
        Path config = Files.writeString(folder.resolve("web.conf"), """
                swell.node-pools.general { resources.cpu = 1, max-nodes = 9 }
                swell.deployments.shop { server = true, autoscaling { max-replicas = 9, slo.wait = 500ms } }
                """);
        Path json = folder.resolve("web.json");
        String flags =
                "simulate --cold-start 1s --node-start 9s --warm-replicas 1 --baseline kubernetes --cpu 1ms --bottleneck 8/node";

        CommandRun run = CommandRun.of(
                flags, "--config", config, "--trace", load("shop", 120, 1, 240, 12, 2_400, 1), "--json", json);

        assertThat(run.output().toString())
                .containsPattern("HPA, fed by Swell +no controller pod")
                .contains("% less than Swell in control");
        JsonNode fleets = Json.MAPPER.readTree(json.toFile()).get("comparison");
        assertThat(fleets.at("/fedHpa/late").asDouble())
                .isStrictlyBetween(
                        fleets.at("/swell/late").asDouble(),
                        fleets.at("/kubernetesUsual/late").asDouble());
        assertThat(fleets.at("/fedHpa/nodes"))
                .map(nodes -> Math.round(nodes.asDouble()))
                .startsWith(1L)
                .endsWith(1L)
                .anyMatch(nodes -> nodes > 1);
    }

    @Test
    void requestsFailAtTheirTimeout() throws IOException {
        String overload = "web=" + load("web", 60, 12);
        String flags = "--node-start 5s --baseline none --set max-replicas=1";
        JsonNode usual = played(flags, overload).at("/deployments/web");
        JsonNode patient = played(flags + " --timeout none", overload).at("/deployments/web");

        assertThat(usual.get("waitMax").asDouble()).isCloseTo(60, within(1e-6));
        assertThat(usual.get("timedOut").asInt())
                .as("720 less four a second for 120 s")
                .isCloseTo(240, within(5));
        assertThat(patient.get("timedOut").asInt()).isZero();
        assertThat(simulate(flags + " --timeout 100ms", overload).refusal()).contains("--timeout", "longer than");
    }

    @Test
    void requestsThatFillTheHeapNeedMoreReplicasWithAuto() throws IOException {
        String steady = "web=" + load("web", 60, 5, 240, 40);
        String flags =
                "--node-start 10s --warm-replicas 1 --baseline none --cpu 1ms --set max-ongoing-requests=auto --set policy=adaptive --set slo.wait=500ms";
        String peak = "/deployments/web/peakReplicas";

        assertThat(played(flags + " --heap 70+2", steady).at(peak).asInt())
                .isGreaterThan(played(flags + " --heap 70+0", steady).at(peak).asInt());
        assertThat(simulate(flags + " --heap 120", steady).toString()).contains("--heap", "two percentages");
    }

    @Test
    void coldCallsStartNoFurtherReplica() throws IOException {
        String rise = "web=" + load("web", 100, 5, 300, 7);
        String flags = "--node-start 10s --warm-replicas 3 --baseline none --warm-up 30s";
        String peak = "/deployments/web/peakReplicas";

        assertThat(simulate(flags, rise).output()).contains("Nodes launched: 1 (Swell).");
        assertThat(played(flags, rise).at(peak).asInt()).isEqualTo(4);
        assertThat(played(flags + " --set swell.replica-host.max-warm-up=0", rise)
                        .at(peak)
                        .asInt())
                .isGreaterThan(4);
    }

    @Test
    void saysWhatAMonthCostsAndThatMaxNodesWasReached() throws IOException {
        assertThat(simulate(
                                "--node-start 5s --set swell.node-pools.general.max-nodes=1 --warm-replicas 1",
                                "web=" + load("web", 100, 5))
                        .output())
                .contains("pool general was in trouble: needs ", "but max-nodes is 1")
                .containsPattern(
                        "A month of this load \\(730 h\\) costs (40|41)[0-9]\\.") // a node and 0.125 for the controller
                .contains("extrapolated from only 100 s");
    }

    @Test
    void saysThatSwellIsNotTheCheapestForASteadyLoadSinceItsControllerCounts() throws IOException {
        String output = simulate("--node-start 60s --warm-replicas 3", "web=" + load("web", 600, 5))
                .output();
        JsonNode result = Json.MAPPER.readTree(folder.resolve("result.json").toFile());

        // Two replicas of web keep the promise, and one of api is its minimum. The controller takes 0.25 of 2
        // processors.
        assertThat(result.at("/comparison/fixed/nodeSeconds").asDouble()).isCloseTo(2 * 600, within(1.0));
        assertThat(result.at("/comparison/swell/nodeSeconds").asDouble()).isCloseTo(2.125 * 600, within(3.0));
        assertThat(result.at("/deployments/web/workNodeSeconds").asDouble()).isEqualTo(3_000 / 4 * 0.5);
        assertThat(result.at("/deployments/web/reserveNodeSeconds").asDouble()).isCloseTo(3 * 300 - 375, within(3.0));
        assertThat(output).contains("Swell is not the cheapest: a fixed fleet of 2 nodes costs 6 % less.");
        assertThat(output.lines()).contains("   2 |" + ".".repeat(84), "   1 |" + "#".repeat(84));
    }

    @Test
    void marksEachBrokenPromiseAndAddsUpTheLateRequests() throws IOException {
        String output = simulate(
                        "--node-start 60s --warm-replicas 1",
                        "web=" + load("web", 100, 1, 300, 9),
                        "api=" + load("api", 400, 1))
                .output();

        assertThat(output)
                .containsPattern("\napi +400 +0.00 % +met")
                .containsPattern("\nweb +2,800 +[0-9.]+ % +MISSED")
                .containsPattern("\n\\(all\\) +3,200 +[0-9.]+ % +MISSED")
                .contains("Swell misses the goal; a fixed fleet of 2 nodes meets it.");
    }

    @Test
    void anOvershootEnlargesNeitherFixedFleet() throws IOException {
        JsonNode result = played("--node-start 60s --warm-replicas 1", "web=" + load("web", 100, 1, 300, 11));
        JsonNode pool = result.at("/pools/general");

        // 11 requests at a time need three replicas, and api has one.
        assertThat(pool.path("peakNodes").asInt()).isGreaterThan(3);
        assertThat(result.at("/comparison/fixed/setting").asText()).isEqualTo("2 nodes");
        assertThat(pool.at("/fixedFleet/nodeSeconds").asDouble()
                        / pool.path("seconds").asDouble())
                .isCloseTo(2, within(1e-6));
    }

    @Test
    void quietDeploymentsShareANodeFromTheStartAndAreWarm() throws IOException {
        JsonNode result = played(
                "--node-start 60s --warm-replicas 1 --set resources.cpu=2"
                        + " --set autoscaling.share-when-quiet=true --set autoscaling.min-replicas=0",
                "web=" + load("web", 10, 1),
                "api=" + load("api", 10, 1));

        assertThat(result.at("/pools/general/peakNodes").asInt()).isEqualTo(1);
        assertThat(result.at("/deployments/web/waitMax").asDouble()).isZero();
        assertThat(result.at("/deployments/api/waitMax").asDouble()).isZero();
    }

    @Test
    void baselineChoosesWhatIsCompared() throws IOException {
        String load = "web=" + load("web", 10, 1);

        assertThat(played("--node-start 5s --baseline none", load)
                        .path("comparison")
                        .fieldNames())
                .toIterable()
                .containsExactly("swell");
        assertThat(played("--node-start 5s --baseline kubernetes", load)
                        .path("comparison")
                        .fieldNames())
                .toIterable()
                .containsExactly("swell", "kubernetesUsual", "kubernetesTuned");
        assertThat(simulate("--node-start 5s --baseline knative", load).refusal())
                .contains("--baseline must be fixed, kubernetes or none");
    }

    @Test
    void writesThePageOfAllFleets() throws IOException {
        assertThat(Files.readString(SimulatedPage.ofPool(folder, "a&b.conf")))
                .contains("<h1>a&amp;b.conf</h1>", "Kubernetes, tuned</td>", "<td>reserve of the replicas</td>")
                .contains("<p>Swell is not the cheapest", "<td>web</td><td class=\"number\">60</td>")
                .contains("{\"name\":\"smallest fixed fleet\",\"nodes\":[1.0,");
    }

    @Test
    void refusesLoadThatCannotBePlayed() throws IOException {
        Path load = load("web", 10, 1);

        assertThat(simulate("--node-start 5s", load.toString()).refusal()).contains("NAME=FILE with one of api, web");
        assertThat(simulate("--node-start 5s", "wep=" + load).refusal())
                .contains("must name one of api, web, was: wep");
        assertThat(simulate("--node-start 5s --sweep", "web=" + load).refusal())
                .contains("--sweep must not stand beside");
        assertThat(simulate("--node-start 2h", "web=" + load).refusal()).contains("start-timeout");
        assertThat(simulate("--node-start 5s --set resources.cpu=3", "web=" + load)
                        .refusal())
                .contains("capacity for a replica of web");
    }

    @Test
    void asksForTheSizeOfAPoolThatWouldLearnIt() throws IOException {
        assertThat(simulate("--node-start 5s --set swell.node-pools.other.max-nodes=1", "web=" + load("web", 10, 1))
                        .refusal())
                .contains("swell.node-pools.other.resources must say what a node offers, such as cpu = 4");
    }

    @Test
    void refusesAMisspelledPolicy() throws IOException {
        assertThat(simulate("--node-start 5s --set autoscaling.policy=adaptiv", "web=" + load("web", 10, 1))
                        .refusal())
                .contains("autoscaling.policy", "adaptiv");
    }

    /** Evenly spaced requests of one second; the numbers are pairs of seconds and rate. */
    private Path load(String name, int... phases) throws IOException {
        StringBuilder table = new StringBuilder("arrival_s,service_s\n");
        int began = 0;
        for (int i = 0; i < phases.length; i += 2) {
            for (int request = 0; request < phases[i] * phases[i + 1]; request++) {
                table.append(String.format(Locale.ROOT, "%.4f,1\n", began + (double) request / phases[i + 1]));
            }
            began += phases[i];
        }
        return Files.writeString(folder.resolve(name + ".csv"), table);
    }

    private JsonNode played(String flags, String... traces) throws IOException {
        simulate(flags, traces).output();
        return Json.MAPPER.readTree(folder.resolve("result.json").toFile());
    }

    private CommandRun simulate(String flags, String... traces) throws IOException {
        List<Object> files = new ArrayList<>(List.of(
                "--config",
                Files.writeString(folder.resolve("pool.conf"), FILE),
                "--json",
                folder.resolve("result.json"),
                "--trace"));
        files.addAll(List.of(traces));
        return CommandRun.of("simulate --cold-start 1s " + flags, files.toArray());
    }

    @Test
    void aPoolStillShrinksAfterAThousandRemovedNodes() throws IOException {
        StringBuilder waves = new StringBuilder("arrival_s,service_s\n");
        for (int wave = 0; wave < 30; wave++) {
            waves.append((400 * wave + ",60\n").repeat(100));
        }
        Path file = Files.writeString(folder.resolve("waves.csv"), waves);

        JsonNode pool = played(
                        "--node-start 2s --warm-replicas 1 --baseline none --set autoscaling.max-replicas=50"
                                + " --set swell.node-pools.general.max-nodes=51 --set swell.node-pools.general.resources.cpu=1",
                        "web=" + file)
                .at("/pools/general");

        assertThat(pool.at("/peakNodes").asInt()).isEqualTo(51);
        assertThat(pool.at("/paid/nodeSeconds").asDouble() / 30 / 51)
                .as("seconds of a node for each wave")
                .isLessThan(140); // a node that stays costs 400
    }
}

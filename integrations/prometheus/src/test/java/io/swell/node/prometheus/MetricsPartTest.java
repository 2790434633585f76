package io.swell.node.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.node.prometheus.PrometheusText.Family;
import io.swell.node.prometheus.PrometheusText.Sample;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.worker.Backlog;
import io.swell.worker.QueueWorker;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The answer of {@code /metrics} after some requests. Documentation, dashboard and alerts must use the same metrics.
 */
class MetricsPartTest {

    private static final Path ROOT = Path.of("..", "..");
    /** Prometheus adds them to all metrics of a node. */
    private static final Set<String> CLUSTER_LABELS = Set.of("cluster", "namespace", "job");

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private record Halves() implements RequestHandler<Integer, Integer> {
        @Override
        public CompletionStage<Integer> handle(Integer number, RequestContext context) {
            if (number % 2 != 0) {
                throw new IllegalArgumentException("odd");
            }
            return CompletableFuture.completedFuture(number / 2);
        }
    }

    private record OnlyDeadJobs() implements QueueWorker<String> {
        @Override
        public CompletionStage<Backlog> backlog() {
            return CompletableFuture.completedFuture(Backlog.of(0).dead(3));
        }

        @Override
        public CompletionStage<List<String>> poll(int free) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletionStage<Void> work(String job, RequestContext context) {
            throw new AssertionError("there is no job");
        }
    }

    private static ActorSystem<Void> system;
    private static URI url;
    private static Map<String, Family> served;

    @BeforeAll
    @Timeout(60)
    static void serveSomeRequests() throws Exception {
        system = ActorSystem.create(
                Behaviors.empty(), "any-name", ConfigFactory.parseString("""
                                include "swell-node.conf"
                                akka.remote.artery.canonical.port = 0
                                akka.coordinated-shutdown.exit-jvm = off
                                swell.management { enabled = true, port = 0 }
                                swell.deployments.halves.autoscaling { min-replicas = 0, slo.wait = 1s }
                                swell.node-pools.general { provider = external, resources.cpu = 4, max-nodes = 1 }
                                swell.deployments.idle.autoscaling.min-replicas = 0
                                swell.deployments.mail.autoscaling.min-replicas = 0
                                """).withFallback(ConfigFactory.load()));
        Swell swell = Swell.node(system)
                .handler("halves", context -> new Halves())
                .handler("idle", context -> new Halves())
                .worker("mail", context -> new OnlyDeadJobs())
                .start();
        url = swell.management().orElseThrow().toCompletableFuture().get(20, TimeUnit.SECONDS);
        DeploymentHandle<Integer, Integer> halves = swell.handle("halves", Integer.class, Integer.class);
        for (int number = 0; number < 10; number++) {
            halves.call(number)
                    .handle((answer, failure) -> "done")
                    .toCompletableFuture()
                    .get(20, TimeUnit.SECONDS);
        }
        System.gc(); // the metric of collections appears only some time after the first one
        do {
            served = PrometheusText.read(get("").body());
        } while (!served.containsKey("jvm_gc_pause_seconds")
                || !served.containsKey("swell_pool_nodes")
                || !served.containsKey("swell_jobs_dead")
                || value("swell_jobs_stalled", "deployment", "mail") != 0);
    }

    @AfterAll
    static void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    @Test
    void countsRequestsReplicasAndDecisions() {
        assertThat(value("swell_requests_total", "deployment", "halves", "outcome", "completed"))
                .isEqualTo(5);
        assertThat(value("swell_requests_total", "deployment", "halves", "outcome", "handler_failed"))
                .isEqualTo(5);
        assertThat(value("swell_replicas", "deployment", "halves", "state", "running"))
                .isEqualTo(1);
        assertThat(value("swell_replicas_target", "deployment", "halves")).isEqualTo(1);
        assertThat(value("swell_replicas_target", "deployment", "idle")).isZero();
        assertThat(value("swell_decisions_total", "reason", "cold_start", "direction", "up"))
                .isEqualTo(1);
        assertThat(value("swell_requests_late_allowed_ratio", "deployment", "halves"))
                .isEqualTo(0.01);
        assertThat(value("swell_nodes")).isEqualTo(1);
        assertThat(value("swell_nodes_wanted", "pool", "general")).isZero();
        assertThat(value("swell_controller_term")).isEqualTo(1);
    }

    @Test
    void countsDeadJobsOfWorkersOnly() {
        assertThat(value("swell_jobs_dead", "deployment", "mail")).isEqualTo(3);
        assertThat(samples("swell_jobs_dead")).hasSize(1);
        assertThat(samples("swell_jobs_stalled")).hasSize(1);
    }

    @Test
    void theDocumentationListsExactlyTheServedMetrics() throws IOException {
        Map<String, String> documented = new TreeMap<>();
        Matcher row = Pattern.compile("(?m)^\\| `(swell_\\w+)` \\| (\\w+) \\| ([\\w, ]*?) ?\\|")
                .matcher(Files.readString(ROOT.resolve("docs/reference/metrics.md")));
        while (row.find()) {
            documented.put(row.group(1), row.group(2) + " " + row.group(3));
        }
        Map<String, String> there = served.values().stream()
                .filter(family ->
                        family.name().startsWith("swell_") && !family.name().endsWith("_seconds_max"))
                .collect(Collectors.toMap(Family::name, MetricsPartTest::typeAndLabels));

        assertThat(documented).isEqualTo(there);
    }

    @Test
    void theDashboardReadsOnlyServedMetrics() throws IOException {
        JsonNode board = new JsonMapper()
                .readTree(ROOT.resolve("deploy/grafana/swell.json").toFile());
        List<String> expressions = board.findValuesAsText("expr");
        assertThat(expressions).hasSizeGreaterThan(30).allSatisfy(MetricsPartTest::readsOnlyServedMetrics);
        assertThat(board.findValuesAsText("definition"))
                .hasSize(4)
                .map(query -> query.replaceFirst(", \\w+\\)$", ")"))
                .allSatisfy(MetricsPartTest::readsOnlyServedMetrics);
    }

    @Test
    void theDashboardShowsOneClusterAndNeedsOnlyOneScrapeAMinute() throws IOException {
        JsonNode board = new JsonMapper()
                .readTree(ROOT.resolve("deploy/grafana/swell.json").toFile());

        assertThat(board.findParents("expr")).isNotEmpty().allSatisfy(query -> {
            String expression = query.path("expr").asText();
            assertThat(PromQl.selectors(expression))
                    .allMatch(selector -> selector.labels().containsAll(CLUSTER_LABELS));
            if (expression.contains("$__rate_interval")) {
                assertThat(query.path("interval").asText())
                        .as("Grafana's minimum step")
                        .isEqualTo("1m");
            }
        });
    }

    @Test
    void eachAlertReadsOnlyServedMetricsAndHasASummaryAndADescription() throws IOException {
        List<String> alerts = List.of(Files.readString(ROOT.resolve("deploy/prometheus/alerts.yaml"))
                .replaceAll("(?m)^ *#.*\n", "")
                .split("- alert: "));
        assertThat(alerts).hasSizeGreaterThan(8);
        for (String alert : alerts.subList(1, alerts.size())) {
            Matcher parts = Pattern.compile(
                            "\\w+\n +expr: ((?s:.+))\n +for: \\w+\n.*\n +annotations:\n +summary: .+\\.'?\n +description: .+\\.\n\\s*")
                    .matcher(alert);
            assertThat(parts.matches()).as(alert).isTrue();
            readsOnlyServedMetrics(parts.group(1));
        }
    }

    @Test
    void answersInTheFormatThatTheScraperAsksFor() throws Exception {
        assertThat(get("").headers().firstValue("Content-Type")).contains("text/plain; version=0.0.4; charset=UTF-8");

        HttpResponse<String> open = get("application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5");
        assertThat(open.headers().firstValue("Content-Type").orElse("")).startsWith("application/openmetrics-text");
        assertThat(open.body()).endsWith("# EOF\n");
    }

    private static void readsOnlyServedMetrics(String expression) {
        List<PromQl.Selector> selectors = PromQl.selectors(expression);
        assertThat(selectors).as(expression).isNotEmpty();
        for (PromQl.Selector selector : selectors) {
            List<Sample> samples = samples(selector.metric());
            assertThat(samples).as(selector.metric() + " in " + expression).isNotEmpty();
            assertThat(selector.labels())
                    .as(expression)
                    .allMatch(label -> CLUSTER_LABELS.contains(label)
                            || samples.get(0).labels().containsKey(label));
        }
    }

    private static List<Sample> samples(String name) {
        List<Sample> found = new ArrayList<>();
        served.values()
                .forEach(family -> family.samples().stream()
                        .filter(sample -> sample.name().equals(name))
                        .forEach(found::add));
        return found;
    }

    private static double value(String name, String... labels) {
        Map<String, String> wanted = new TreeMap<>();
        for (int i = 0; i < labels.length; i += 2) {
            wanted.put(labels[i], labels[i + 1]);
        }
        return samples(name).stream()
                .filter(sample -> sample.labels().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + wanted + " is not among " + samples(name)))
                .value();
    }

    private static String typeAndLabels(Family family) {
        Set<String> labels = new TreeSet<>(family.samples().get(0).labels().keySet());
        labels.remove("le");
        return family.type() + " " + String.join(", ", labels);
    }

    private static HttpResponse<String> get(String accept) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(url.resolve("/metrics"));
        if (!accept.isEmpty()) {
            request.header("Accept", accept);
        }
        HttpResponse<String> response = CLIENT.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(200);
        return response;
    }
}

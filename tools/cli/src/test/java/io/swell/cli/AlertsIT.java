package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.cli.doctor.RunningCluster;
import io.swell.handle.RouterOptions;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.page.view.RowView;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A real Prometheus with the shipped rules scrapes a node whose actors are in trouble. It takes three minutes, as the rules demand. */
class AlertsIT {

    private record Job(int number, ActorRef<StatusReply<String>> replyTo) {}

    private static final List<String> TROUBLED = List.of("hung", "dropping", "expiring", "full", "throwing");

    /** The second answers every third message with "not found". */
    private static final List<String> SOUND = List.of("sound", "searching");

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final CountDownLatch over = new CountDownLatch(1);
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final HttpClient client = HttpClient.newHttpClient();
    private final ObjectMapper json = new JsonMapper().findAndRegisterModules();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @Test
    @Timeout(600)
    void alertsStatusDoctorPageAndLogNameTheSameDeployments(@TempDir Path folder) throws Exception {
        List<Integer> ports = FreePorts.several(2);
        Logger logger = (Logger) LoggerFactory.getLogger("io.swell.controller");
        log.start();
        logger.addAppender(log);
        Process prometheus = startPrometheus(folder, ports.get(0), ports.get(1));
        try (Swell swell = startNode(ports.get(0))) {
            try {
                all().forEach(name -> send(swell, name));
                await().atMost(PATIENCE)
                        .pollInterval(Duration.ofSeconds(2))
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> {
                            alertsAreRight(get(ports.get(1), "api/v1/alerts").at("/data/alerts"));
                            readersAgree(json.treeToValue(get(ports.get(0), "deployments"), DeploymentsView.class));
                        });
                logger.detachAppender(log);
                assertThat(TROUBLED)
                        .allSatisfy(name -> assertThat(log.list)
                                .filteredOn(line -> line.getFormattedMessage()
                                        .matches("A deployment is degraded.* deployment=" + name + " .*"))
                                .hasSize(1));
            } finally {
                clock.shutdownNow();
                over.countDown();
            }
        } finally {
            logger.detachAppender(log);
            prometheus.destroyForcibly().waitFor();
        }
    }

    /** Alerts with a longer delay are only pending. */
    private static void alertsAreRight(JsonNode alerts) {
        List<String> lines = new ArrayList<>();
        alerts.forEach(alert -> lines.add(alert.at("/labels/deployment").asText() + " "
                + alert.at("/labels/alertname").asText() + " "
                + alert.path("state").asText()));
        assertThat(lines)
                .containsAll(TROUBLED.stream()
                        .map(name -> name + " SwellDeploymentDegraded firing")
                        .toList())
                .contains("full SwellHeldBack pending")
                .anyMatch(line -> line.startsWith("dropping SwellRequestsFail"))
                .noneMatch(line -> SOUND.stream().anyMatch(line::startsWith));
    }

    private static void readersAgree(DeploymentsView status) {
        List<String> findings = RunningCluster.findings(status, List.of());
        Map<String, String> rows = new HashMap<>();
        for (DeploymentView each : status.deployments()) {
            RowView row = RowView.of(each, 0, null);
            rows.put(each.name(), row.summary());
            assertThat(List.of(
                            !each.health().equals(DeploymentView.HEALTHY),
                            row.needsAttention(),
                            findings.stream().anyMatch(line -> line.startsWith(each.name()))))
                    .as(each.name())
                    .containsOnly(TROUBLED.contains(each.name()));
        }
        assertThat(rows.get("hung")).contains("stuck");
        assertThat(rows.get("dropping")).contains("dead letters (queue full)");
        assertThat(rows.get("expiring")).contains("dead letters (timeout)");
        assertThat(rows.get("full")).contains("messages are late");
        assertThat(rows.get("throwing")).contains("failed");
    }

    private static Stream<String> all() {
        return Stream.concat(TROUBLED.stream(), SOUND.stream());
    }

    private Swell startNode(int port) {
        String deployments = all().map(
                        "swell.deployments.%s.autoscaling { max-replicas = 2, slo.wait = 3s }\n"::formatted)
                .collect(Collectors.joining());
        NodeBuilder node = Swell.node(ConfigFactory.parseString(deployments + """
                akka.remote.artery.canonical.port = 0
                akka.coordinated-shutdown.exit-jvm = off
                swell.cluster.state-folder = null
                swell.replica-host.resources.cpu = 64
                swell.management { enabled = true, port = %d }
                swell.deployments.dropping.max-queued-requests = 3
                """.formatted(port)));
        all().forEach(name -> node.actor(name, Job.class, actor(name)));
        return node.start();
    }

    private Behavior<Job> actor(String name) {
        long millis = switch (name) {
            case "dropping", "expiring", "full" -> 800;
            default -> 10;
        };
        return Behaviors.receiveMessage(job -> {
            var _ = over.await(
                    name.equals("hung") && job.number() > 30 ? Long.MAX_VALUE : millis, TimeUnit.MILLISECONDS);
            boolean isThird = job.number() % 3 == 0;
            if (isThird && name.equals("throwing")) {
                throw new IllegalStateException("the store refuses the password");
            }
            job.replyTo()
                    .tell(
                            isThird && name.equals("searching")
                                    ? StatusReply.error("not found")
                                    : StatusReply.success("done"));
            return Behaviors.same();
        });
    }

    /** Five messages a second, once a replica runs. */
    private void send(Swell swell, String name) {
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> swell.status(Duration.ofSeconds(5)).toCompletableFuture().join().deployments().stream()
                        .allMatch(it -> it.running() > 0));
        RouterOptions options = name.equals("expiring")
                ? RouterOptions.defaults().withTimeout(Duration.ofSeconds(2))
                : RouterOptions.defaults();
        ActorRef<Job> router =
                swell.system().systemActorOf(swell.router(name, Job.class, options), name, Props.empty());
        ActorRef<StatusReply<String>> replies =
                swell.system().systemActorOf(Behaviors.ignore(), name + "-replies", Props.empty());
        AtomicInteger sent = new AtomicInteger();
        var _ = clock.scheduleAtFixedRate(
                () -> router.tell(new Job(sent.incrementAndGet(), replies)), 0, 200, TimeUnit.MILLISECONDS);
    }

    private static Process startPrometheus(Path folder, int nodePort, int port) throws IOException {
        Files.copy(Path.of("..", "..", "deploy", "prometheus", "alerts.yaml"), folder.resolve("alerts.yaml"));
        Files.writeString(folder.resolve("prometheus.yaml"), """
                global: { scrape_interval: 5s, evaluation_interval: 5s }
                rule_files: [alerts.yaml]
                scrape_configs: [{ job_name: swell, static_configs: [{ targets: ["127.0.0.1:%d"] }] }]
                """.formatted(nodePort));
        return new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:" + port)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    private JsonNode get(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                .build();
        return json.readTree(client.send(request, BodyHandlers.ofString()).body());
    }
}

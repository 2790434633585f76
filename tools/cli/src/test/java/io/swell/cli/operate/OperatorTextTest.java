package io.swell.cli.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.swell.cli.doctor.RunningCluster;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Applied;
import io.swell.node.management.view.DeploymentView.Decision;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.node.management.view.DeploymentView.Order;
import io.swell.node.management.view.DeploymentsView;
import io.swell.node.management.view.OrderView;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.testsupport.RecordBuilder;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The text that operator commands print for the answers of a node. */
class OperatorTextTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final JsonMapper JSON = new JsonMapper();

    private static final DeploymentView PAUSED = RecordBuilder.of(DeploymentView.class)
            .with("name", "echo")
            .with("policy", "ongoing-requests")
            .with("health", "healthy")
            .with("ongoing", 12)
            .with("queued", 4)
            .with("desired", 4.04)
            .with("target", 4)
            .with("observed", new Observed(3, 1, 2, 0, 0))
            .with("hosts", List.of("10.0.0.1:25520", "10.0.0.2:25520"))
            .with("order", new Order(Order.PAUSED, 4, "2026-12-01T14:30:00.123Z"))
            .with("reason", "holds 4: paused manually")
            .with(
                    "decisions",
                    List.of(
                            new Decision(
                                    "2026-12-01T13:00:00Z",
                                    1.0,
                                    0,
                                    1,
                                    "scaled 0 → 1: 1 ongoing and no replica runs",
                                    Explanation.unknown("")),
                            new Decision(
                                    "2026-12-01T13:59:59.999Z",
                                    null,
                                    1,
                                    4,
                                    "scaled 1 → 4: because",
                                    Explanation.unknown(""))))
            .with("applied", new Applied(3, "2026-12-01T12:00:00Z", "none", ""))
            .build();

    private static final DeploymentView BROKEN = deployment("broken", "unhealthy", "no such class", 1, null);
    private static final DeploymentView LARGE = deployment(
            "large",
            "degraded",
            "2 replicas fit on no node: no node takes replicas now",
            2,
            new Order(Order.SCALED, 2, null));

    private static DeploymentView deployment(
            String name, String health, String detail, int pending, @Nullable Order order) {
        return RecordBuilder.of(DeploymentView.class)
                .with("name", name)
                .with("policy", "adaptive")
                .with("health", health)
                .with("detail", detail)
                .with("target", pending)
                .with("observed", new Observed(0, 0, 0, pending, 0))
                .with("order", order)
                .with("reason", "holds " + pending)
                .build();
    }

    @Test
    void aServerThatIsOnlyAdvisedShowsBothNumbersAndItsVerdict() throws IOException {
        DeploymentView shop = new JsonMapper().findAndRegisterModules().readValue("""
                {"name": "shop", "policy": "adaptive", "health": "healthy", "detail": "", "reason": "would run 1", "hosts": [], "observed": {"running": 3},
                 "server": {"nodes": 3, "wanted": 1, "advises": true, "verdict": {"sentence": "Cheaper.", "notes": ["A gap."]}}}
                """, DeploymentView.class);

        assertThat(StatusText.ofOne(shop, ZoneOffset.UTC))
                .endsWith(
                        "shop: 3 nodes run; Swell would run 1, but only advises",
                        "why: would run 1",
                        "verdict: Cheaper.",
                        "  A gap.");
    }

    @Test
    void theTroubleComesFirstThenTheAdviceThenTheSum() throws IOException {
        DeploymentView tax = new JsonMapper().findAndRegisterModules().readValue("""
                {"name": "tax", "policy": "adaptive", "health": "degraded", "detail": "dead letters", "troubles": ["losses"], "hosts": [], "unit": "message",
                 "observed": {"running": 2}, "decisions": [], "reason": "holds 2: the load needs 5 actors; sum: 4.5 busy",
                 "performance": {"answersPerSecond": 9, "diagnosis": "", "cpuAdvice": ""},
                 "remedies": {"cures": [{"current": true, "sentence": "raise max-replicas"}]}}
                """, DeploymentView.class);

        assertThat(StatusText.ofOne(tax, BERLIN))
                .containsSubsequence(
                        "tax is degraded: dead letters",
                        "tax: raise max-replicas",
                        "why: holds 2: the load needs 5 actors",
                        "sum: 4.5 busy");
        assertThat(StatusText.explained(tax, BERLIN))
                .startsWith("tax is degraded: dead letters", "tax: raise max-replicas");
        assertThat(ApplyText.isReady(tax))
                .as("apply does not wait for an overload to end")
                .isTrue();
    }

    @Test
    void aFixedNumberOfReplicasHasNoPolicy() {
        DeploymentView fixed = RecordBuilder.of(DeploymentView.class)
                .with("name", "orders")
                .with("policy", "ongoing-requests")
                .with("health", "healthy")
                .with("observed", new Observed(3, 0, 0, 0, 0))
                .with("fixed", true)
                .build();

        assertThat(StatusText.ofAll(List.of(fixed), BERLIN).get(1)).matches("orders .* 3 +- +file *");
    }

    @Test
    void statusSaysWhyReplicasOfAHealthyDeploymentWait() {
        DeploymentView waiting = deployment("model", "healthy", "5 replicas wait: start-one-first", 0, null);

        assertThat(StatusText.ofAll(List.of(waiting), BERLIN)).contains("model: 5 replicas wait: start-one-first");
    }

    @Test
    void statusShowsNoCountsThatANewControllerDoesNotKnow() {
        List<String> lines = StatusText.ofAll(
                List.of(
                        deployment("a", "unknown", "it takes over", 0, null),
                        deployment("b", "unknown", "it takes over", 0, null)),
                BERLIN);

        assertThat(lines).hasSize(4).endsWith("it takes over");
        assertThat(lines.get(1).split(" +"))
                .startsWith("a", "unknown", "?", "?")
                .filteredOn("?"::equals)
                .hasSize(3);
    }

    @Test
    void statusNamesABottleneckAndDividesTheResponseTime() {
        DeploymentView orders = RecordBuilder.of(DeploymentView.class)
                .with("name", "orders")
                .with("health", "healthy")
                .with("observed", new Observed(20, 0, 0, 0, 0))
                .with(
                        "performance",
                        new Performance(
                                77,
                                100,
                                0.25,
                                1.3,
                                "behind-handler",
                                "throughput stayed",
                                "declare more",
                                Optional.empty()))
                .build();

        List<String> lines = StatusText.ofOne(orders, BERLIN);

        assertThat(lines.get(1)).matches("orders +bottleneck .*");
        assertThat(lines)
                .contains(
                        "orders has a bottleneck: throughput stayed",
                        "orders: declare more",
                        "response time: 1.6 s = 250 ms waiting + 1.3 s at a replica; throughput 77.0/s, concurrency 100.0");
    }

    @Test
    void statusIsATableWithProblemsBelow() throws Exception {
        assertThat(text(
                        OperatorRequest.showAll(),
                        new DeploymentsView(
                                List.of(BROKEN, PAUSED, LARGE),
                                List.of("10.0.0.2:25520"),
                                null,
                                List.of(),
                                List.of(),
                                /* onlyController= */ null)))
                .isEqualTo("""
                        deployment  health     ongoing  queued  desired  target  running  starting  draining  pending  policy            override                          configuration
                        broken      unhealthy        0       0        -       1        0         0         0        1  adaptive          -                                 file
                        echo        healthy         12       4      4.0       4        3         1         2        0  ongoing-requests  paused until 2026-12-01 15:30:00  applied, version 3
                        large       degraded         0       0        -       2        0         0         0        2  adaptive          2                                 file
                        broken is unhealthy: no such class
                        large is degraded: 2 replicas fit on no node: no node takes replicas now
                        10.0.0.2:25520 declares other deployments than the controller's node; its log names the keys
                        """);
        assertThat(text(
                        OperatorRequest.showAll(),
                        new DeploymentsView(
                                List.of(), List.of(), null, List.of(), List.of(), /* onlyController= */ null)))
                .isEqualTo("nothing is deployed\n");
    }

    @Test
    void statusLeavesOutColumnsThatSayNothing() throws Exception {
        Applied applied = new Applied(4, "2026-12-01T12:00:00Z", "none", "");

        assertThat(text(
                        OperatorRequest.showAll(),
                        new DeploymentsView(
                                List.of(with(applied)),
                                List.of(),
                                null,
                                List.of(),
                                List.of(),
                                /* onlyController= */ null)))
                .isEqualTo("""
                        deployment  health   ongoing  queued  desired  target  running  policy    configuration
                        echo        healthy        0       0        -       1        1  adaptive  applied, version 4
                        """);
    }

    @Test
    void statusShowsARunningAndAFailedTrialOfAConfiguration() throws Exception {
        String counts = "30 % of 10 calls to the new configuration failed, and 0 % of 190 others";
        Applied back = new Applied(4, "2026-12-01T12:00:00Z", Applied.FAILED, counts);
        Applied tried = new Applied(4, "2026-12-01T12:00:00Z", Applied.RUNS, counts);

        assertThat(text(OperatorRequest.show(ECHO), with(back)))
                .contains("\necho: the new configuration was taken back: " + counts + "\n");
        assertThat(text(OperatorRequest.show(ECHO), with(tried)))
                .contains("\necho: trying a new configuration; " + counts + "\n");
    }

    private static DeploymentView with(Applied applied) {
        return RecordBuilder.of(DeploymentView.class)
                .with("name", "echo")
                .with("policy", "adaptive")
                .with("health", "healthy")
                .with("target", 1)
                .with("observed", new Observed(1, 0, 0, 0, 0))
                .with("reason", "holds 1")
                .with("applied", applied)
                .build();
    }

    @Test
    void statusOfOneDeploymentShowsItsReasonAndItsHosts() throws Exception {
        assertThat(text(OperatorRequest.show(ECHO), PAUSED).lines().skip(2))
                .containsExactly("why: holds 4: paused manually", "on:  10.0.0.1:25520 10.0.0.2:25520");
    }

    @Test
    void explainListsTheDecisionsUpToNow() throws Exception {
        assertThat(text(OperatorRequest.explain(ECHO), PAUSED).lines().limit(4))
                .containsExactly(
                        "2026-12-01 14:00:00  scaled 0 → 1: 1 ongoing and no replica runs",
                        "2026-12-01 14:59:59  scaled 1 → 4: because",
                        "now                  holds 4: paused manually",
                        "");
    }

    @Test
    void ordersPrintTheResultingTarget() throws Exception {
        OrderView four = new OrderView("echo", 4);

        assertThat(text(OperatorRequest.scale(ECHO, 4, Optional.of("30m"), Optional.empty()), four))
                .isEqualTo("echo: target is 4, overridden for 30m\n");
        assertThat(text(OperatorRequest.scale(ECHO, 9, Optional.empty(), Optional.empty()), four))
                .isEqualTo("echo: target is 4 instead of 9, since its budget allows no more;"
                        + " overridden until it is resumed\n");
        assertThat(text(OperatorRequest.pause(ECHO, Optional.empty(), Optional.empty()), four))
                .isEqualTo("echo: target stays 4, paused until it is resumed\n");
        assertThat(text(OperatorRequest.resume(ECHO, Optional.empty()), four))
                .isEqualTo("echo: target is 4, and its policy decides again\n");
    }

    @Test
    void ordersAreSentAsJson() {
        assertThat(OperatorRequest.scale(ECHO, 4, Optional.of("1.5 h"), Optional.empty())
                        .order())
                .contains("{\"replicas\":4,\"for\":\"1.5 h\"}");
        assertThat(OperatorRequest.scale(ECHO, 4, Optional.empty(), Optional.empty())
                        .order())
                .contains("{\"replicas\":4}");
        assertThat(OperatorRequest.pause(ECHO, Optional.of("1d"), Optional.empty())
                        .order())
                .contains("{\"for\":\"1d\"}");
        assertThat(OperatorRequest.pause(ECHO, Optional.empty(), Optional.empty())
                        .order())
                .contains("{}");
        assertThat(OperatorRequest.resume(ECHO, Optional.of("\"all\" is\nwell")).order())
                .contains("{\"reason\":\"\\\"all\\\" is\\nwell\"}");
        assertThat(OperatorRequest.show(ECHO).order()).isEmpty();
    }

    @Test
    void acceptsNewFieldsOfALaterVersionButNoMissingFields() throws Exception {
        OperatorRequest resume = OperatorRequest.resume(ECHO, Optional.empty());

        assertThat(resume.text().of("{\"deployment\":\"echo\",\"target\":4,\"mood\":\"good\"}", BERLIN))
                .hasSize(1);
        assertThatThrownBy(() -> resume.text().of("{\"deployment\":\"echo\"}", BERLIN))
                .isInstanceOf(JsonProcessingException.class);
        assertThatThrownBy(() -> OperatorRequest.showAll().text().of("{}", BERLIN))
                .isInstanceOf(JsonProcessingException.class);
    }

    private static String text(OperatorRequest request, Record view) throws JsonProcessingException {
        return String.join("\n", request.text().of(JSON.writeValueAsString(view), BERLIN)) + "\n";
    }

    @Test
    void statusAndDoctorNameACostlyNumberOfSlotsWithTheShortageThatItCauses() {
        DeploymentView orders = RecordBuilder.of(DeploymentView.class)
                .with("name", "orders")
                .with("health", "degraded")
                .with("detail", "8 replicas fit on no node")
                .with("observed", new Observed(2, 0, 0, 8, 0))
                .with(
                        "performance",
                        new Performance(
                                98,
                                10,
                                9,
                                0.1,
                                "",
                                "",
                                "",
                                Optional.of(new ClusterStatus.ReplicaSizing(5, 0.1, "it waits", "set auto"))))
                .build();

        assertThat(StatusText.ofOne(orders, BERLIN))
                .containsSequence("orders is degraded: 8 replicas fit on no node", "orders: set auto");
        assertThat(RunningCluster.findings(
                        new DeploymentsView(
                                List.of(orders), List.of(), null, List.of(), List.of(), /* onlyController= */ null),
                        List.of()))
                .hasSize(2)
                .startsWith("orders: set auto");
    }
}

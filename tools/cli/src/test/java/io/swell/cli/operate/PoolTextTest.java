package io.swell.cli.operate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.node.management.view.DeploymentsView;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.NodesStatus.NodeStatus;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.Usage;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolTextTest {

    private static final Usage USAGE = Usage.of(
                    36_000, 9, 0.5, Map.of("api", 18_000.0, "web", 54_000.0), 18_000, 7_200, 3_600, 7_200)
            .billed(15, 5);

    @Test
    void statusHasTheCostAndTheTroublesOfEachPool() throws Exception {
        assertThat(text(OperatorRequest.showAll(), USAGE))
                .endsWith(
                        "pool general has 2 nodes and needs 3; 30.0 node-hours at a price of 15.00 in 10.0 h, 40 % less than a fixed fleet of 5 nodes (25.00)",
                        "pool general is in trouble: exceeded quota", "no node is requested for llm");
    }

    @Test
    void statusSaysWhenAFixedFleetWouldBeCheaper() throws Exception {
        assertThat(text(OperatorRequest.showAll(), USAGE.billed(15, 2)))
                .anyMatch(line -> line.endsWith("50 % more than a fixed fleet of 2 nodes (10.00)"));
    }

    @Test
    void explainSaysWhyEachNodeStaysAndWhatWasPaidFor() throws Exception {
        assertThat(text(OperatorRequest.explainNodes(), USAGE).stream().map(line -> line.replaceAll(" +", " ")))
                .containsSequence("pool general has 2 nodes and needs 3", "1.0 CPUs are in use")
                .containsSequence(
                        "a 10.0.0.1:25520 open 3 75 % web fits nowhere else", "b - starting 0 0 % was ordered 5 s ago")
                .containsSequence(
                        "replicas of web 15.0 7.50 50 %",
                        "replicas of api 5.0 2.50 17 %",
                        "spare capacity 5.0 2.50 17 %",
                        "starting 2.0 1.00 7 %",
                        "draining 1.0 0.50 3 %",
                        "unusable capacity 2.0 1.00 7 %",
                        "total 30.0 15.00 100 %",
                        "fixed fleet of 5 nodes 50.0 25.00 167 %");
    }

    @Test
    void aPoolThatNeverHadANodeOrAPriceShowsNeither() throws Exception {
        assertThat(text(OperatorRequest.explainNodes(), Usage.of(5, 0, 0, Map.of(), 0, 0, 0, 0)))
                .contains("0.00 node-hours in 5 s")
                .noneMatch(line -> line.contains("price") || line.contains("NaN"));
    }

    @Test
    void explainBeginsWithAllNodesOfAServerAndThePolicysReason() throws Exception {
        String answer = """
                {"deployments": [{"name": "shop", "hosts": ["a:1", "b:1", "c:1"], "reason": "holds 3: they stay for another 112 s",
                                  "deadJobs": 0, "fixed": false, "failed": 0, "troubles": [], "unit": "request",
                                  "ongoing": 0, "queued": 0, "target": 3, "server": {"nodes": 3, "wanted": 3, "advises": false}}],
                 "nodes": {"pools": [], "outside": [{"address": "a:1", "replicas": 1, "used": 0},
                                                    {"address": "d:1", "replicas": 0, "used": 0}], "troubles": []}}
                """;

        assertThat(OperatorRequest.explainNodes().text().of(answer, ZoneOffset.UTC))
                .startsWith("shop runs on 3 nodes, 1 outside the pools", "why: holds 3: they stay for another 112 s");
    }

    private static List<String> text(OperatorRequest request, Usage usage) throws JsonProcessingException {
        List<NodeStatus> nodes = List.of(
                new NodeStatus("a", "10.0.0.1:25520", "open", 3, 0.75, "web fits nowhere else"),
                new NodeStatus("b", "", "starting", 0, 0, "was ordered 5 s ago"));
        PoolStatus pool = new PoolStatus(
                "general",
                "kubernetes",
                0,
                9,
                2,
                3,
                0.5,
                60_000,
                "",
                List.of("exceeded quota"),
                nodes,
                usage,
                NodesStatus.Timeline.EMPTY,
                Optional.empty(),
                Optional.empty(),
                "1.0 CPUs are in use");
        NodesStatus status = new NodesStatus(List.of(pool), List.of(), List.of("no node is requested for llm"));
        return request.text()
                .of(
                        NodeAnswers.write(new DeploymentsView(
                                List.of(), List.of(), status, List.of(), List.of(), /* onlyController= */ null)),
                        ZoneOffset.UTC);
    }
}

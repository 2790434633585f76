package io.swell.controller.autoscaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.account.LoadAccount;
import io.swell.controller.autoscaling.adaptive.AdaptiveSizing;
import io.swell.controller.autoscaling.adaptive.Interval;
import io.swell.controller.load.Totals;
import io.swell.controller.slots.ServerNodes;
import io.swell.controller.slots.SlotConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The policy {@code adaptive} on the reports of a server's nodes, second by second. Requests run for 0.2 s. */
class ServerScalingTest {

    private record Node(
            double utilization, double running, double queued, boolean lacksConnections, boolean hasReplica) {

        static Node of(double utilization, double running, double queued) {
            return new Node(utilization, running, queued, false, true);
        }
    }

    private final LoadAccount account = new LoadAccount(new SlotConfig(200, SlotConfig.Kind.SERVER, 0));
    private final AdaptiveSizing sizing =
            new AdaptiveSizing(0.5, 0.01, account.config().first(), 20, 1);
    private long second;
    private int replicas = 1;

    /** Returns the most replicas that were wanted. */
    private int play(int seconds, IntFunction<List<Node>> nodesOfReplicas) {
        int most = 0;
        for (int i = 0; i < seconds; i++, second++) {
            List<Node> nodes = nodesOfReplicas.apply(replicas);
            for (int number = 0; number < nodes.size(); number++) {
                Node node = nodes.get(number);
                account.take(
                        new ServerUse(
                                new DeploymentId("shop"),
                                ProcessId.of("node-" + number, 1),
                                node.hasReplica(),
                                node.utilization(),
                                "its connection pool",
                                node.running(),
                                node.queued(),
                                0,
                                node.lacksConnections(),
                                Optional.empty()),
                        second * 1_000_000);
            }
            double running = nodes.stream().mapToDouble(Node::running).sum();
            double queued = nodes.stream().mapToDouble(Node::queued).sum();
            account.watch(new Totals(0, 0, 0, 0, 0, 0, 0, 0, replicas), 0, null);
            Interval real = new Interval(1, queued, running, 5 * running, 5 * running, 0, queued, replicas, false);
            replicas = sizing.observe(WeightedLoad.of(real, account));
            most = Math.max(most, replicas);
        }
        return most;
    }

    /** Callers that spread evenly over nodes with ten connections each. */
    private static IntFunction<List<Node>> callers(double callers) {
        return nodes -> {
            double running = Math.min(10, callers / nodes);
            return IntStream.range(0, nodes)
                    .mapToObj(any -> Node.of(running / 10, running, callers / nodes - running))
                    .toList();
        };
    }

    private ServerNodes.Summary summary() {
        return ((ServerNodes) account.capacity()).summary();
    }

    @Test
    void nodesFollowTheUseOfTheirFullestPart() {
        assertThat(play(120, callers(2))).isOne();

        play(300, callers(40));
        assertThat(replicas).isBetween(5, 8);
        assertThat(account.capacity().present()).isEqualTo(10);

        play(2 * 3_600, callers(2));
        assertThat(replicas).isOne();
    }

    @Test
    void requestsThatWaitForAnotherServiceBuyNoNode() {
        play(60, callers(2));

        assertThat(play(300, nodes -> List.of(Node.of(0.2, 2_000, 0)))).isOne();
    }

    @Test
    void loadThatArrivesBeforeTheNodesReportsBuysNoNode() {

        Interval longPolls = new Interval(1, 0, 2_000, 100, 100, 0, 0, 1, false);

        assertThat(sizing.observe(WeightedLoad.of(longPolls, account))).isOne();
    }

    @Test
    void aQueueForADatabaseThatGivesNoConnectionBuysNoNode() {
        play(60, callers(2));

        assertThat(play(300, nodes -> List.of(new Node(0.05, 0, 500, true, true))))
                .isOne();
        assertThat(summary().curable()).isZero();
    }

    @Test
    void aQueueBesideAnIdleNodeIsNamedAfterHalfAMinute() {
        List<Node> uneven = List.of(Node.of(1, 10, 30), Node.of(0, 0, 0));

        play(20, nodes -> uneven);
        assertThat(summary().overloaded()).isEmpty();
        play(30, nodes -> uneven);

        assertThat(summary().overloaded()).contains(ProcessId.of("node-0", 1));
        assertThat(summary().curable()).isZero();
    }

    @Test
    void anIdleNodeWithoutAReplicaIsNoSignOfABadBalancer() {
        play(120, nodes -> List.of(Node.of(1, 10, 30), new Node(0, 0, 0, false, false)));

        assertThat(summary().overloaded()).isEmpty();
        assertThat(replicas).isGreaterThan(1);
    }

    @Test
    void aNodeThatHasGoneIsForgotten() {
        play(10, nodes -> List.of(Node.of(0.5, 5, 0), Node.of(0.5, 5, 0)));
        play(15, nodes -> List.of(Node.of(0.5, 5, 0)));

        assertThat(summary().busy()).isEqualTo(0.5);
    }
}

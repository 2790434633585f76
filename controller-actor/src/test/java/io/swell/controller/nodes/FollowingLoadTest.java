package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import org.junit.jupiter.api.Test;

/** The default policy with all times as shipped. Requests take a second, nodes have two CPUs and take a minute. */
class FollowingLoadTest {

    private static final DeploymentId WEB = new DeploymentId("web");
    private static final ProcessId CALLER = new ProcessId("caller:2551", 1);

    private final PooledCluster cluster = new PooledCluster("""
            node-pools.general { resources.cpu = 2, min-nodes = 2, max-nodes = 10 }
            deployments.web.autoscaling.max-replicas = 20""");

    private double ongoing;
    private double arrivals;
    private double completions;
    private double integral;
    private long sequence;

    FollowingLoadTest() {
        cluster.platform().startMicros = Times.MINUTE;
        cluster.autoscaler.order(WEB, null, 0);
        cluster.autoscaler.load().admit(CALLER, true, true);
        play(70, 0);
        play(720, 7);
        assertThat(cluster.running("web")).isEqualTo(4);
        assertThat(cluster.platform().orders).isEqualTo(2);
    }

    private void play(int seconds, double perSecond) {
        for (int i = 0; i < seconds; i++) {
            int slots = 5 * cluster.running("web");
            completions += Math.min(ongoing, slots);
            arrivals += perSecond;
            ongoing += perSecond - Math.min(ongoing, slots);
            report(slots);
            cluster.run(1);
            integral += ongoing * Times.SECOND;
        }
    }

    private void report(int slots) {
        long[] counters = new long[LoadCounters.REPORTED];
        counters[LoadCounters.RUNNING] = Math.round(Math.min(ongoing, slots));
        counters[LoadCounters.QUEUED] = Math.round(Math.max(0, ongoing - slots));
        counters[LoadCounters.RUNNING_MICROS] = Math.round(integral);
        counters[LoadCounters.ARRIVALS] = Math.round(arrivals);
        counters[LoadCounters.COMPLETIONS] = Math.round(completions);
        LoadColumns columns = LoadColumns.ofSize(1);
        columns.set(0, 0, 1, new LoadSnapshot(counters));
        MetricsReport report = new MetricsReport(
                CALLER,
                sequence + 1,
                sequence++,
                0,
                1,
                cluster.now,
                Term.NONE,
                0,
                false,
                0,
                new String[] {"web"},
                PackedLoad.of(columns));
        cluster.autoscaler.load().record(report, cluster.now);
    }

    @Test
    void aStepOrdersNodesWhileTheUpscaleDelayRunsAndNoneForItsBacklog() {
        play(10, 24); // reservations follow the load every 5 s
        assertThat(cluster.autoscaler.target(WEB)).isEqualTo(4);
        assertThat(cluster.platform().orders).isGreaterThan(2);

        play(300, 24);
        assertThat(cluster.platform().orders)
                .as("the policy alone would fill all ten")
                .isBetween(6, 7);
        play(900, 24);
        assertThat(cluster.platform().machines)
                .as("4.8 CPUs in use reserve 7.2, and a node tolerates a quarter more than it has")
                .hasSizeBetween(3, 4);
        assertThat(cluster.running("web")).isEqualTo(12);
    }

    @Test
    void aBurstThatThePresentReplicasFinishInTimeOrdersNothing() {
        play(1, 500);
        play(60, 7);
        assertThat(cluster.autoscaler.target(WEB)).isEqualTo(20);

        play(900, 7);
        assertThat(cluster.platform().orders).isEqualTo(2);
    }
}

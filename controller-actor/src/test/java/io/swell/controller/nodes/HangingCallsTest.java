package io.swell.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.FleetView.DeploymentHealth;
import io.swell.controller.nodes.SimulatedHost.Hosted;
import io.swell.controller.nodes.machines.Times;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The default policy with all times as shipped: callers give up after 60 s, and a replica is found to hang 6 s later. Five calls arrive a
 * second and take a second. Nodes have two replicas and take a minute.
 */
class HangingCallsTest {

    private static final DeploymentId WEB = new DeploymentId("web");
    private static final ProcessId CALLER = new ProcessId("caller:2551", 1);
    private static final int PER_SECOND = 5;

    private final PooledCluster cluster = new PooledCluster("""
            node-pools.general { resources.cpu = 2, max-nodes = 40 }
            deployments.web.autoscaling { min-replicas = 3, max-replicas = 50 }""");
    private final long[] counters = new long[LoadCounters.REPORTED];
    private long hangsSinceMicros = Long.MAX_VALUE;
    private long ongoing;
    private long sequence;
    private int mostReplicas;
    private final Set<String> details = new HashSet<>();

    HangingCallsTest() {
        cluster.platform().startMicros = Times.MINUTE;
        cluster.autoscaler.order(WEB, null, 0);
        cluster.autoscaler.load().admit(CALLER, true, true);
        cluster.run(70);
        play(900);
        assertThat(cluster.running("web")).isEqualTo(3);
        mostReplicas = 0;
    }

    private List<Hosted> replicas() {
        return cluster.hosts().stream()
                .flatMap(host -> host.running("web").stream())
                .toList();
    }

    private void play(int seconds) {
        for (int i = 0; i < seconds; i++) {
            int slots = 5 * replicas().size();
            long answered = cluster.now >= hangsSinceMicros ? 0 : Math.min(ongoing, slots);
            long expired = Math.max(0, ongoing - answered + PER_SECOND - 60 * PER_SECOND);
            ongoing += PER_SECOND - answered - expired;
            counters[LoadCounters.ARRIVALS] += PER_SECOND;
            counters[LoadCounters.COMPLETIONS] += answered;
            counters[LoadCounters.FAILURES] += expired;
            counters[LoadCounters.RUNNING_MICROS] += counters[LoadCounters.RUNNING] * Times.SECOND;
            counters[LoadCounters.QUEUED_MICROS] += counters[LoadCounters.QUEUED] * Times.SECOND;
            counters[LoadCounters.RUNNING] = Math.min(ongoing, slots);
            counters[LoadCounters.QUEUED] = Math.max(0, ongoing - slots);
            replicas().stream()
                    .filter(it -> cluster.now - Math.max(it.readyMicros, hangsSinceMicros) >= 66 * Times.SECOND)
                    .forEach(it -> it.flaw = "a request hangs");
            report();
            mostReplicas = Math.max(mostReplicas, cluster.run(1).running("web"));
            details.add(cluster.fleet.of(WEB).detail());
        }
    }

    private void report() {
        LoadColumns columns = LoadColumns.ofSize(1);
        columns.set(0, 0, 1, new LoadSnapshot(counters.clone()));
        String[] names = {"web"};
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
                names,
                PackedLoad.of(columns));
        cluster.autoscaler.load().record(report, cluster.now);
    }

    @Test
    void aDeploymentStopsGrowingOnceItsCallsAreFoundToHang() {
        hangsSinceMicros = cluster.now;
        play(67);
        int found = cluster.running("web") + cluster.fleet.counts(WEB).starting();

        play(200);
        assertThat(cluster.autoscaler.target(WEB))
                .as("a stall adds one replica")
                .isEqualTo(4);
        cluster.scale("web", 20);
        play(1_000);

        assertThat(mostReplicas).isLessThanOrEqualTo(found + Math.max(1, found / 5));
        assertThat(cluster.platform().machines).hasSizeLessThanOrEqualTo(found / 2 + 2);
        assertThat(details).anyMatch(detail -> detail.contains("replicas wait: none is added until a replica works"));
        assertThat(cluster.fleet.of(WEB).health()).isEqualTo(DeploymentHealth.DEGRADED);
    }

    @Test
    void itGrowsAgainWhenCallsAreAnswered() {
        hangsSinceMicros = cluster.now;
        play(400);

        hangsSinceMicros = Long.MAX_VALUE;
        cluster.scale("web", 20);
        play(300);

        assertThat(replicas()).hasSize(20).allMatch(it -> it.flaw.isEmpty());
    }

    @Test
    void oneHangingReplicaDoesNotHoldBackAScaleUp() {
        replicas().get(0).flaw = "a request hangs";
        cluster.scale("web", 8);

        play(70);

        assertThat(replicas()).hasSizeGreaterThanOrEqualTo(8);
    }
}

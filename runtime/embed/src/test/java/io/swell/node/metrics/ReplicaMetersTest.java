package io.swell.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaMetersTest {

    private static final DeploymentId ECHO = new DeploymentId("echo");
    private static final ReplicaId A = new ReplicaId(ECHO, "a");
    private static final ReplicaId B = new ReplicaId(ECHO, "b");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private long nowNanos;
    private final ReplicaMeters meters = new ReplicaMeters(registry, Buckets.USUAL, () -> nowNanos);

    @Test
    void countsStartingRunningAndDrainingReplicas() {
        now(A, ReplicaPhase.STARTING);
        now(B, ReplicaPhase.STARTING);
        now(B, ReplicaPhase.RUNNING);
        now(B, ReplicaPhase.RUNNING);
        assertThat(replicas("starting")).isEqualTo(1);
        assertThat(replicas("running")).isEqualTo(1);

        now(A, ReplicaPhase.START_FAILED);
        now(B, ReplicaPhase.DRAINED);
        assertThat(replicas("starting")).isZero();
        assertThat(replicas("running")).isZero();
        assertThat(replicas("draining")).isEqualTo(1);

        meters.changed(A, Optional.empty());
        meters.changed(B, Optional.empty());
        assertThat(replicas("draining")).isZero();
    }

    @Test
    void replicaSecondsAddUpTheLifetimesOfAllReplicas() {
        now(A, ReplicaPhase.STARTING);
        nowNanos += 2_000_000_000L;
        now(B, ReplicaPhase.RUNNING);
        nowNanos += 3_000_000_000L;
        assertThat(seconds()).isEqualTo(2 + 2 * 3);

        meters.changed(A, Optional.empty());
        meters.changed(B, Optional.empty());
        nowNanos += 9_000_000_000L;
        assertThat(seconds()).isEqualTo(2 + 2 * 3);
    }

    @Test
    void removesTheMetersOfADeploymentWithoutReplicas() {
        now(A, ReplicaPhase.RUNNING);
        meters.served(ECHO, 1_000);
        meters.forgetUnused();
        meters.forgetUnused();
        assertThat(replicas("running")).isEqualTo(1);

        meters.changed(A, Optional.empty());
        meters.forgetUnused();
        assertThat(replicas("running")).isZero();
        meters.forgetUnused();
        assertThat(registry.getMeters()).isEmpty();

        now(B, ReplicaPhase.RUNNING);
        assertThat(replicas("running")).isEqualTo(1);
    }

    @Test
    void keepsTheMetersOfARemovedDeploymentWhileAReplicaDrains() {
        now(A, ReplicaPhase.DRAINING);
        meters.forget(ECHO);
        assertThat(replicas("draining")).isEqualTo(1);

        meters.changed(A, Optional.empty());
        meters.forget(ECHO);
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void longJobsFallIntoDifferentBuckets() {
        for (long minutes : new long[] {2, 4, 8, 13, 18, 29, 40}) {
            meters.served(ECHO, Duration.ofMinutes(minutes).toNanos());
        }

        assertThat(registry.get("swell.request.service").timer().takeSnapshot().histogramCounts())
                .extracting(bucket -> (int) bucket.count())
                .endsWith(0, 1, 2, 3, 4, 5, 6, 7);
    }

    private void now(ReplicaId replica, ReplicaPhase phase) {
        meters.changed(replica, Optional.of(phase));
    }

    private double replicas(String state) {
        return registry.get("swell.replicas")
                .tags("deployment", "echo", "state", state)
                .gauge()
                .value();
    }

    private double seconds() {
        return registry.get("swell.replica.seconds")
                .tag("deployment", "echo")
                .functionCounter()
                .count();
    }
}

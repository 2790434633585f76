package io.swell.controller.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.fleet.hosts.ReplicaLife;
import io.swell.controller.fleet.hosts.ReplicaLife.Draining;
import io.swell.controller.fleet.hosts.ReplicaLife.Running;
import io.swell.controller.fleet.hosts.ReplicaLife.Starting;
import io.swell.controller.fleet.hosts.ReplicaLife.Stopped;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How the state of a replica changes with the phase that its host reports. */
final class FleetReplicaLifeTest {

    @ParameterizedTest(name = "{0} reported as {1} becomes {2}")
    @CsvSource({
        "Starting, STARTING, Starting",
        "Starting, RUNNING, Running",
        "Starting, DRAINING, Draining",
        "Starting, DRAINED, Stopped",
        "Starting, START_FAILED, Stopped",
        "Starting, CRASHED, Stopped",
        "Running, STARTING, Running",
        "Running, RUNNING, Running",
        "Running, DRAINING, Draining",
        "Running, DRAINED, Stopped",
        "Running, START_FAILED, Stopped",
        "Running, CRASHED, Stopped",
        "Draining, STARTING, Draining",
        "Draining, RUNNING, Draining",
        "Draining, DRAINING, Draining",
        "Draining, DRAINED, Stopped",
        "Draining, START_FAILED, Stopped",
        "Draining, CRASHED, Stopped",
    })
    void followsTheReportedPhase(String before, ReplicaPhase phase, String after) {
        ReplicaLife life = switch (before) {
            case "Starting" -> new Starting(10);
            case "Running" -> new Running(10);
            default -> new Draining(10, 90, "why");
        };

        assertThat(life.seen(observed(phase), 20, 99).getClass().getSimpleName())
                .isEqualTo(after);
    }

    @ParameterizedTest
    @EnumSource(ReplicaPhase.class)
    void neverComesBackFromStopped(ReplicaPhase phase) {
        assertThat(Stopped.unseen(10, "why").seen(observed(phase), 20, 99)).isEqualTo(Stopped.seen(10, "why"));
    }

    @Test
    void anOrderIsDueUntilItsEffectIsSeen() {
        assertThat(new Starting(10).orderSent(30).orderDueMicros()).isEqualTo(30);
        assertThat(new Starting(30)
                        .seen(observed(ReplicaPhase.STARTING), 20, 99)
                        .orderDueMicros())
                .isEqualTo(Long.MAX_VALUE);
        assertThat(new Draining(30, 90, "why")
                        .seen(observed(ReplicaPhase.RUNNING), 20, 99)
                        .orderDueMicros())
                .isEqualTo(30);
        assertThat(new Draining(30, 90, "why")
                        .seen(observed(ReplicaPhase.DRAINING), 20, 99)
                        .orderDueMicros())
                .isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aCrashedReplicaIsStoppedAtOnce() {
        assertThat(new Running(10).seen(observed(ReplicaPhase.CRASHED), 20, 99))
                .isEqualTo(Stopped.seen(20, "crashed: boom"));
    }

    @Test
    void aStartThatWasNeverReportedIsOverAfterTwoStopOrders() {
        Stopped stopped = new Starting(10).toStopped(20, "why");
        assertThat(stopped.orderSent(30).isOver(30)).isFalse();
        assertThat(stopped.orderSent(30).orderSent(40).isOver(39)).isFalse();
        assertThat(stopped.orderSent(30).orderSent(40).isOver(40)).isTrue();
        assertThat(stopped.orderSent(30).orderSent(40).anew().isOver(40)).isFalse();
    }

    @Test
    void aReportedStartIsOverOnlyWhenItsHostReportsTheEnd() {
        Stopped stopped = new Starting(10).shown().toStopped(20, "why");
        assertThat(stopped.orderSent(30).orderSent(40).isOver(40)).isFalse();
    }

    private static ObservedReplica observed(ReplicaPhase phase) {
        return PlainReplica.observed(
                new ReplicaId(new DeploymentId("echo"), "r1"),
                "v1",
                phase,
                "boom",
                null,
                OptionalInt.empty(),
                0,
                "",
                false,
                "",
                false);
    }
}

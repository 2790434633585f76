package io.swell.handle.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.routing.Loads;
import io.swell.shared.config.BatchConfig;
import io.swell.shared.config.RoutingConfig;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FillingBatchTest {

    private static final Duration WAIT = Duration.ofMillis(10);

    private final List<ReplicaLoad> replicas = Loads.replicas(2);
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void requestsFillOneBatchBeforeTheNext() {
        RunningReplicas running = table(Optional.of(4));

        assertThat(after(running, 4, 0)).containsExactlyInAnyOrder(4, 0);
        assertThat(after(running, 3, 0)).containsExactlyInAnyOrder(4, 3);
        assertThat(after(running, 9, 0)).containsExactly(8, 8);
        assertThat(Loads.pick(running, 0, random)).isEmpty();
    }

    @Test
    void aRequestDoesNotQueueBehindABatchThatHasBegun() {
        RunningReplicas running = table(Optional.of(4));
        after(running, 2, 0);

        assertThat(after(running, 1, WAIT.toNanos())).containsExactlyInAnyOrder(2, 1);
    }

    @Test
    void withoutASizeRequestsAreSpread() {
        assertThat(after(table(Optional.empty()), 4, 0)).containsExactly(2, 2);
    }

    private List<Integer> after(RunningReplicas running, int requests, long now) {
        for (int i = 0; i < requests; i++) {
            assertThat(Loads.pick(running, now, random)).isPresent();
        }
        return replicas.stream().map(ReplicaLoad::reserved).toList();
    }

    private RunningReplicas table(Optional<Integer> size) {
        RoutingConfig routing = new RoutingConfig(
                false,
                0.2,
                OptionalInt.empty(),
                true,
                new BatchConfig(size, WAIT),
                /* http= */ false,
                /* statelessBroadcasts= */ false);
        RoutingLimits limits = new RoutingLimits(8, -1, Optional.empty(), routing);
        return new RunningReplicas(
                1,
                Availability.DEPLOYED,
                "",
                limits,
                replicas,
                new WaitingLine(),
                new CallHistory(),
                /* tried= */ null);
    }
}

package io.swell.handle.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.choice.RunningReplicas.Tried;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.routing.Loads;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A canary replica beside two others. */
class CallShareTest {

    private final ReplicaLoad tried = load("tried");
    private final List<ReplicaLoad> others = List.of(load("one"), load("two"));

    @ParameterizedTest
    @CsvSource({"0.05, 0, 50", "0.05, 0.99, 50", "0.5, 0, 500", "0.001, 0, 1"})
    void theCanaryGetsItsShareOfCallsAndAtMostOneMore(double share, double phase, int expected) {
        assertThat(callsToTried(share, phase, 1_000)).isBetween(expected, expected + 1);
    }

    @Test
    void manyProcessesWithFewCallsTogetherReachTheShare() {
        SplittableRandom random = new SplittableRandom(3);
        int calls = 0;
        for (int process = 0; process < 1_000; process++) {
            calls += callsToTried(0.05, random.nextDouble(), 4);
        }
        assertThat(calls).isBetween(150, 250); // 5 % of 4,000
    }

    @Test
    void callsThatTheCanaryMissesWhileItIsFullAreNotMadeUpFor() {
        RunningReplicas running = running(new CallShare(0.1, 0));
        assertThat(tried.tryReserve(1)).isTrue();
        for (int i = 0; i < 500; i++) {
            choose(running).orElseThrow().release();
        }
        tried.release();

        int made = 0;
        for (int i = 0; i < 20; i++) {
            made += chooseTried(running) ? 1 : 0;
        }
        assertThat(made).isLessThanOrEqualTo(4);
    }

    private int callsToTried(double share, double phase, int calls) {
        RunningReplicas running = running(new CallShare(share, phase));
        int made = 0;
        for (int i = 0; i < calls; i++) {
            made += chooseTried(running) ? 1 : 0;
        }
        return made;
    }

    private boolean chooseTried(RunningReplicas running) {
        ReplicaLoad chosen = choose(running).orElseThrow();
        chosen.release();
        return chosen == tried;
    }

    private static Optional<ReplicaLoad> choose(RunningReplicas running) {
        return Loads.pick(running, 0, new SplittableRandom(1));
    }

    private RunningReplicas running(CallShare share) {
        return new RunningReplicas(
                1,
                Availability.DEPLOYED,
                "",
                new RoutingLimits(1, -1, Optional.empty()),
                others,
                new WaitingLine(),
                new CallHistory(),
                new Tried(List.of(tried), share));
    }

    private static ReplicaLoad load(String name) {
        return new ReplicaLoad(new ReplicaId(new DeploymentId("echo"), name));
    }
}

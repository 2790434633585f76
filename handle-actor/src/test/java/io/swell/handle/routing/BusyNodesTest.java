package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.Attempt;
import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.shared.balancing.Destination;
import io.swell.shared.balancing.NodeLoads;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestCompleted;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.payload.Payload;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three replicas share a node, and one has a node to itself. Two choices alone give that one a quarter of the calls. */
class BusyNodesTest {

    private final NodeLoads nodes = new NodeLoads();
    private final ReplicaLoad lone = replica("r0", "idle");
    private final List<ReplicaLoad> replicas =
            List.of(lone, replica("r1", "busy"), replica("r2", "busy"), replica("r3", "busy"));
    private final DrivenHandle handle = new DrivenHandle();
    private int loadOfOthers = 90;
    private @Nullable String key;
    private long now;

    @BeforeEach
    void route() {
        handle.route(Loads.table(1_000, replicas), now);
    }

    @Test
    void callsMoveToTheIdlerNode() {
        assertThat(shareOfLone(attempt -> answer(attempt, 40, 10))).isGreaterThan(0.95);
    }

    @Test
    void callsStayWhileNoNodeIsBusy() {
        loadOfOthers = 25;

        assertThat(shareOfLone(attempt -> answer(attempt, 1, 10))).isBetween(0.15, 0.35);
    }

    @Test
    void theAnswersOfAnotherDeploymentCount() {
        replica("other-1", "idle").destination().answered(20, MILLI, now);
        replica("other-2", "busy").destination().answered(80, MILLI, now);

        assertThat(List.of(send(), send(), send())).allMatch(attempt -> attempt.isAt(lone));
        assertThat(send().replica()).as("three calls have used up its lead").isNotSameAs(lone);
    }

    @Test
    void aReplicaThatFailsQuicklyAttractsNoCalls() {
        lone.destination().answered(1, MILLI, now);

        assertThat(shareOfLone(attempt -> handle.fail(attempt.id(), "IllegalStateException", now)))
                .isLessThan(0.3);
    }

    @Test
    void aReplicaThatIsSlowOnAnIdleNodeAttractsNoCalls() {
        assertThat(shareOfLone(attempt -> answer(attempt, 10, 25))).isBetween(0.15, 0.35);
    }

    @Test
    void aReplicaThatHangsOnAnIdleNodeAttractsFewCalls() {
        Destination neighbour = replica("other", "idle").destination();
        for (int i = 0; i < 400; i++) {
            neighbour.answered(1, MILLI, now);
            Attempt attempt = send();
            if (!attempt.isAt(lone)) {
                answer(attempt, loadOfOthers, 10);
            }
        }

        assertThat(lone.reserved()).isBetween(1, 5);
    }

    @Test
    void aReplicaThatWarmsUpAttractsNoCalls() {
        lone.setWarming(true);

        assertThat(shareOfLone(attempt -> answer(attempt, 10, 10))).isBetween(0.01, 0.35);
    }

    @Test
    void aNodeWithoutReportsKeepsItsShare() {
        assertThat(shareOfLone(attempt -> answer(attempt, NodeLoads.NO_REPORT, 10)))
                .isBetween(0.15, 0.35);
    }

    @Test
    void aNodeThatWasOnceFullGetsCallsAgain() {
        lone.destination().answered(400, 10 * MILLI, now);
        now += 11 * SECOND;

        assertThat(shareOfLone(attempt -> answer(attempt, 40, 10))).isGreaterThan(0.5);
    }

    @Test
    void keysStayWithTheirReplicas() {
        shareOfLone(attempt -> answer(attempt, 40, 10));
        key = "key-";

        assertThat(shareOfLone(attempt -> answer(attempt, 40, 10))).isBetween(0.15, 0.35);
    }

    @Test
    void aFullReplicaGetsNoCallHoweverIdleItsNodeIs() {
        Loads.fill(lone, 1_000);
        lone.destination().answered(1, MILLI, now);

        assertThat(shareOfLone(attempt -> {})).isZero();
    }

    /** Of 400 calls, one after the other. The load of the other node scatters by 5 points. */
    private double shareOfLone(Consumer<Attempt> atLone) {
        int calls = 0;
        for (int i = 0; i < 400; i++) {
            Attempt attempt = send();
            if (attempt.isAt(lone)) {
                calls++;
                atLone.accept(attempt);
            } else {
                answer(attempt, loadOfOthers + i % 11 - 5, 10);
            }
        }
        return calls / 400.0;
    }

    private Attempt send() {
        Call call = Loads.call(0, now, 60 * SECOND);
        call.keyedBy(key == null ? null : key + handle.sent.size());
        handle.dispatcher.call(call, now);
        return handle.sent.get(handle.sent.size() - 1);
    }

    private void answer(Attempt attempt, int nodeLoad, int afterMillis) {
        now += afterMillis * MILLI;
        handle.replies.completed(
                new RequestCompleted(attempt.id(), Payload.of("done"), false, false, 0, nodeLoad, Optional.empty()),
                () -> new RequestOutcome.Completed("done"),
                now);
    }

    private ReplicaLoad replica(String name, String node) {
        ReplicaLoad replica = new ReplicaLoad(new ReplicaId(Loads.ECHO, name), node, false);
        replica.balanceBy(nodes);
        return replica;
    }
}

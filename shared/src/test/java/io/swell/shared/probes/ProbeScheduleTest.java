package io.swell.shared.probes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProbeScheduleTest {

    private final List<NodeState> changes = new ArrayList<>();
    private final ProbeSchedule<Integer> schedule = new ProbeSchedule<>((node, state) -> changes.add(state));
    private final Map<Integer, NodeTraffic> nodes = new HashMap<>();

    @Test
    void aNodeIsSilentAtMostSixTicksAfterItsLastAnswer() {
        node(1).callBegins();
        node(1).answered();

        run(5, false);
        assertThat(changes).isEmpty();
        run(1, false);
        assertThat(changes).containsExactly(NodeState.SILENT);
        assertThat(ProbeSchedule.TICK.multipliedBy(6).toMillis()).isLessThan(1_500);
    }

    @Test
    void aSilentNodeIsProbedEverySecondUntilItAnswers() {
        node(1).callBegins();
        run(5, false);
        node(1).callEnds();

        assertThat(run(500, false)).isEqualTo(100);
        run(5, true);
        assertThat(changes).containsExactly(NodeState.SILENT, NodeState.REACHABLE);
    }

    @Test
    void aSilentNodeWhosePortRefusesIsDeadUntilItAnswers() {
        node(1).callBegins();
        run(4, false);
        assertThat(schedule.mayBeDead(1)).isFalse();
        run(1, false);
        assertThat(schedule.mayBeDead(1)).isTrue();

        schedule.refused(1);
        run(5, true);
        run(6, false);

        assertThat(changes).containsExactly(NodeState.SILENT, NodeState.DEAD, NodeState.REACHABLE, NodeState.SILENT);
    }

    @Test
    void aNodeWithALongJobStaysReachableByItsProbes() {
        node(1).callBegins();

        assertThat(run(1_000, true)).isEqualTo(500);
        assertThat(changes).isEmpty();
    }

    @Test
    void aNodeThatAnswersCallsIsNotProbed() {
        int probes = 0;
        for (int tick = 0; tick < 100; tick++) {
            call(1);
            probes += run(1, false);
        }

        assertThat(probes).isZero();
    }

    @Test
    void aReportOfTheClusterCountsOnlyIfTheNodeIsSilentHereToo() {
        schedule.reported(1, node(1), true);
        run(100, true);
        assertThat(changes).isEmpty();

        run(5, false);
        assertThat(changes).containsExactly(NodeState.UNREACHABLE);
    }

    @Test
    void aNodeThatDiesSoonAfterItsLastCallIsNoticedWithoutAnother() {
        call(1);
        run(100, true);
        run(5, false);

        assertThat(changes).containsExactly(NodeState.SILENT);
    }

    @Test
    void probesDoNotGrowWithTheClusterAndEndWithTheCalls() {
        IntStream.range(0, 1_000).forEach(this::call);

        assertThat(run(100, true)).isLessThanOrEqualTo(50 * ProbeSchedule.MOST_LINGERING);
        run(100, true);
        assertThat(schedule.isIdle()).isTrue();

        node(7).callBegins();
        assertThat(schedule.isIdle()).isFalse();
    }

    private NodeTraffic node(int address) {
        return nodes.computeIfAbsent(address, first -> new NodeTraffic(traffic -> schedule.watch(address, traffic)));
    }

    private void call(int address) {
        node(address).callBegins();
        node(address).answered();
        node(address).callEnds();
    }

    /** Returns the number of probes. */
    private int run(int ticks, boolean areAnswered) {
        int probes = 0;
        for (int tick = 0; tick < ticks; tick++) {
            List<Integer> probed = schedule.tick();
            probes += probed.size();
            if (areAnswered) {
                probed.forEach(schedule::answered);
            }
        }
        return probes;
    }
}

package io.swell.shared.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.load.Part;
import io.swell.shared.measure.OpenRequests.Totals;
import io.swell.shared.measure.OpenRequests.Unseen;
import io.swell.shared.measure.ServerGauge.Cpu;
import io.swell.shared.measure.ServerGauge.Parts;
import io.swell.shared.measure.ServerGauge.Reading;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerGaugeTest {

    private static final Cpu IDLE = new Cpu(2, 0, 0, 0);
    private static final PoolUse UNUSED_POOL = new PoolUse(10, 0, 0);

    private final ServerGauge gauge = new ServerGauge();

    private Unseen sample(int inside, PoolUse threads, PoolUse pool) {
        return gauge.sample(List.of(threads), List.of(pool), inside, Integer.MAX_VALUE);
    }

    private Reading read(double inside, Cpu cpu) {
        return gauge.read(new Totals(inside, inside, 0, 10, 0, 0, 0), cpu, 1);
    }

    @Test
    void aNodeIsAsFullAsItsFullestPart() {
        assertThat(sample(100, new PoolUse(200, 100, 0), new PoolUse(10, 10, 90)))
                .isEqualTo(new Unseen(0, 90));
        assertThat(read(100, IDLE))
                .extracting(Reading::utilization, Reading::fullest)
                .containsExactly(1.0, Part.CONNECTIONS);

        assertThat(sample(200, new PoolUse(200, 200, 400), UNUSED_POOL)).isEqualTo(new Unseen(400, 0));
        assertThat(read(200, IDLE))
                .extracting(Reading::utilization, Reading::fullest)
                .containsExactly(1.0, Part.THREADS);

        sample(2, new PoolUse(200, 2, 0), UNUSED_POOL);
        assertThat(read(2, new Cpu(2, 0.9, 0.8, 0)))
                .extracting(Reading::utilization, Reading::fullest)
                .containsExactly(0.5, Part.CPU);
    }

    @Test
    void threadsThatWaitForACpuAreQueuedRequests() {
        read(50, new Cpu(2, 2, 2, 48));

        assertThat(sample(50, new PoolUse(200, 50, 0), UNUSED_POOL).inside()).isEqualTo(48);
        assertThat(sample(2, new PoolUse(200, 2, 0), UNUSED_POOL).inside()).isZero();
    }

    @Test
    void aMomentOfTheApplicationsOwnWorkFillsNoNode() {
        sample(0, new PoolUse(200, 1, 0), new PoolUse(10, 10, 0));

        assertThat(read(0.01, new Cpu(2, 2, 0, 0)).utilization()).isCloseTo(0.02, within(0.005));
    }

    @Test
    void aPoolThatCannotOpenConnectionsFillsNoNode() {
        sample(200, new PoolUse(200, 200, 400), new PoolUse(10, 0, 200));

        assertThat(gauge.read(new Totals(200, 0, 600, 7, 7, 0, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::incurable, Reading::awaited)
                .containsExactly(0.0, 600.0, Part.CONNECTIONS);
    }

    @Test
    void aPoolThatGrowsAfterAResizeCanOpenConnections() {
        sample(100, new PoolUse(200, 100, 0), new PoolUse(40, 12, 88));
        sample(100, new PoolUse(200, 100, 0), new PoolUse(40, 20, 80));

        assertThat(gauge.read(new Totals(100, 16, 84, 30, 0, 0, 0), IDLE, 1).incurable())
                .isZero();
    }

    @Test
    void aNodeWhoseRequestsAreLateInAQueueIsFullForAnyCause() {
        sample(1, new PoolUse(0, 0, 30), UNUSED_POOL);

        assertThat(gauge.read(new Totals(1, 1, 30, 10, 10, 0, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::fullest)
                .containsExactly(1.0, Part.QUEUE);
    }

    @Test
    void aDatabaseThatIsDownLeavesTheQueueForAnotherOneCurable() {
        gauge.sample(
                List.of(new PoolUse(100, 100, 300)),
                List.of(new PoolUse(5, 0, 10), new PoolUse(20, 20, 70)),
                100,
                Integer.MAX_VALUE);

        assertThat(gauge.read(new Totals(100, 20, 380, 40, 40, 0, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::fullest, Reading::incurable)
                .containsExactly(1.0, Part.CONNECTIONS, 40.0);
    }

    @Test
    void healthyRequestsBehindThoseOfADeadDatabaseAreNoDemand() {
        gauge.sample(
                List.of(new PoolUse(100, 100, 300)),
                List.of(new PoolUse(5, 0, 98), new PoolUse(20, 2, 0)),
                100,
                Integer.MAX_VALUE);

        assertThat(gauge.read(new Totals(100, 2, 398, 40, 40, 0, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::incurable)
                .containsExactly(0.1, 398.0);
    }

    private double computeWithoutRequests(int seconds, double cpu) {
        for (int i = 1; i < seconds; i++) {
            read(0, new Cpu(2, cpu, 0, 0));
        }
        return read(0, new Cpu(2, cpu, 0, 0)).utilization();
    }

    @Test
    void aCpuThatStaysFullCountsOnAnyThreadAndAlsoOnceTwoNodesShareIt() {
        assertThat(computeWithoutRequests(5, 8))
                .as("a start on a large machine")
                .isZero();
        assertThat(computeWithoutRequests(60, 0.05)).isZero();
        assertThat(computeWithoutRequests(12, 1.8)).isCloseTo(1, within(0.01));
        assertThat(computeWithoutRequests(60, 0.9)).isCloseTo(0.5, within(0.01));
        assertThat(computeWithoutRequests(15, 0.05)).isZero();
    }

    @Test
    void requestsThatWaitForAnExecutorAreQueued() {
        Parts parts = new Parts(List.of(), List.of(), List.of(new PoolUse(4, 4, 26)), 0);

        assertThat(gauge.sample(parts, 30, Integer.MAX_VALUE)).isEqualTo(new Unseen(0, 26));
        assertThat(gauge.read(new Totals(30, 4, 26, 8, 0, 0, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::fullest, Reading::awaited)
                .containsExactly(1.0, Part.EXECUTOR, Part.EXECUTOR);
    }

    private double atOtherPool(int running, int waiting) {
        gauge.sample(new Parts(List.of(), List.of(), List.of(), waiting), running + waiting, Integer.MAX_VALUE);
        return gauge.read(new Totals(running + waiting, running, waiting, 10, 0, 0, 0), IDLE, 1)
                .utilization();
    }

    @Test
    void aPoolOfUnknownSizeKeepsTheSizeAtWhichItWasFullUntilMoreRequestsRun() {
        assertThat(atOtherPool(3, 0)).isLessThan(0.01);
        assertThat(atOtherPool(5, 20)).isOne();
        assertThat(atOtherPool(3, 0)).isEqualTo(0.6);
        assertThat(atOtherPool(9, 0)).isLessThan(0.01);
    }

    @Test
    void threadsThatWaitForConnectionsAreNotTheLimit() {
        sample(200, new PoolUse(200, 200, 400), new PoolUse(10, 10, 190));

        assertThat(read(200, IDLE).fullest()).isEqualTo(Part.CONNECTIONS);
    }
}

package io.swell.shared.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.load.OpenRequests.Totals;
import io.swell.shared.load.OpenRequests.Unseen;
import io.swell.shared.load.ServerGauge.Cpu;
import io.swell.shared.load.ServerGauge.Part;
import io.swell.shared.load.ServerGauge.Reading;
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
        return gauge.read(new Totals(inside, inside, 0, 10, 0, 0), cpu, 1);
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
    void theApplicationsOwnWorkFillsNoNode() {
        sample(0, new PoolUse(200, 1, 0), new PoolUse(10, 10, 0));

        assertThat(read(0.01, new Cpu(2, 2, 0, 0)).utilization()).isCloseTo(0.02, within(0.005));
    }

    @Test
    void aPoolThatCannotOpenConnectionsFillsNoNode() {
        sample(200, new PoolUse(200, 200, 400), new PoolUse(10, 0, 200));

        assertThat(read(200, IDLE))
                .extracting(Reading::utilization, Reading::lacksConnections)
                .containsExactly(0.0, true);
    }

    @Test
    void aNodeWhoseRequestsAreLateInAQueueIsFullForAnyCause() {
        sample(1, new PoolUse(0, 0, 30), UNUSED_POOL);

        assertThat(gauge.read(new Totals(1, 1, 30, 10, 10, 0), IDLE, 1))
                .extracting(Reading::utilization, Reading::fullest)
                .containsExactly(1.0, Part.QUEUE);
    }
}

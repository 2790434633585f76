package io.swell.shared.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.PoolReading;
import io.swell.shared.load.PoolReading.Holds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolGaugeTest {

    private static final long SECOND = 1_000_000_000;

    private final PoolGauge gauge = new PoolGauge(0);
    private final SizedPool pool = SizedPool.timed(SizedPool.Setting.database("size"), () -> new PoolUse(10, 7, 0));
    private long nanos;

    private List<PoolReading> after(int seconds) {
        List<PoolReading> readings = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            nanos += SECOND;
            gauge.everySecond(new DeploymentId("shop"), 0.1, nanos).ifPresent(readings::add);
        }
        return readings;
    }

    @Test
    void dividesBusyConnectionsAmongRoutesOtherWorkAndThoseThatAreNotReturned() {
        gauge.add(pool);
        gauge.held(pool, "export", 4 * SECOND);
        pool.returned(4 * SECOND, true);
        pool.returned(2 * SECOND, false);

        PoolReading.OfPool read = after(2).get(0).pools().get(0);

        assertThat(read.routes()).containsExactly(new Holds("export", 0.5, 2), new Holds("other work", 0.5, 1));
        assertThat(read.busy() - read.explained()).isEqualTo(4);
    }

    @Test
    void anUnusedPoolIsReportedTwiceAMinute() {
        assertThat(after(60)).isEmpty();
        gauge.add(pool);
        assertThat(after(60)).hasSize(2);
    }
}

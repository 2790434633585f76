package io.swell.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.shared.protocol.NodesStatus.PoolSettings;
import io.swell.shared.protocol.NodesStatus.PoolStatus;
import io.swell.shared.protocol.NodesStatus.RollStatus;
import io.swell.shared.protocol.NodesStatus.Timeline;
import io.swell.shared.protocol.NodesStatus.Usage;
import io.swell.shared.protocol.Term;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PoolMetersTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final PoolMeters meters = new PoolMeters(registry);

    @Test
    void countsNoSecondTwiceAfterAFailOverOrALateAnswer() {
        show(1, 100);
        show(1, 130);
        show(1, 120);
        assertThat(seconds("deployment", "echo")).isEqualTo(30);

        meters.hide();
        meters.show(new Term(3, 1), List.of());
        show(3, 900);
        show(3, 905);
        assertThat(seconds("deployment", "echo")).isEqualTo(35);
        assertThat(seconds("use", "spare")).isEqualTo(70);
    }

    @Test
    void showsTroublesAndPricesOnlyWhileTheControllerRunsHere() {
        show(1, 100);
        assertThat(registry.get("swell.pool.troubles")
                        .tag("pool", "general")
                        .gauge()
                        .value())
                .isEqualTo(1);
        assertThat(registry.get("swell.pool.price.per.hour").gauge().value()).isEqualTo(0.17);
        assertThat(registry.get("swell.pool.fixed.nodes").gauge().value()).isEqualTo(2);
        assertThat(registry.get("swell.pool.max.nodes").gauge().value()).isEqualTo(9);
        assertThat(registry.get("swell.pool.outdated.nodes").gauge().value()).isEqualTo(2);
        assertThat(registry.get("swell.pool.roll.stopped").gauge().value()).isEqualTo(1);

        meters.hide();
        assertThat(registry.find("swell.pool.troubles").gauges()).isEmpty();
    }

    private void show(long term, double seconds) {
        Usage usage = Usage.of(seconds, 3, 0.17, Map.of("echo", seconds), 2 * seconds, 0, 0, 0)
                .billed(0, 2);
        meters.show(
                new Term(term, 1),
                List.of(new PoolStatus(
                                "general",
                                "external",
                                0,
                                9,
                                3,
                                4,
                                0,
                                0,
                                "",
                                List.of("quota"),
                                List.of(),
                                usage,
                                Timeline.EMPTY,
                                Optional.empty(),
                                Optional.empty(),
                                /* reason= */ "")
                        .with(List.of(), new PoolSettings("", 0), Optional.of(new RollStatus(3, 2, true, "quota")))));
    }

    private double seconds(String label, String value) {
        return registry.get("swell.node").tag(label, value).counter().count();
    }
}

package io.swell.controller.nodes.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.protocol.NodesStatus.Usage;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Format 1 of {@link PoolMemory}, which may end after each of its three parts. */
class StoredPoolMemoryTest {

    private static final String POOLS = "01" + "00000001" + "000767656e6572616c" + "000000010000000000989680"
            + "000000010003776562404e000000000000" + "4059000000000000" + "00000002" + "4042000000000000"
            + "4034000000000000" + "4024000000000000" + "4014000000000000" + "4008000000000000";
    private static final String BILLS =
            "3ff8000000000000" + "00000003" + "00000002" + "4044000000000000" + "404e000000000000";
    private static final String PROCESSORS = "4020000000000000";

    private static final List<Long> STARTS = List.of(10_000_000L);
    private static final Usage USAGE = Usage.of(100, 2, 36, Map.of("web", 60.0), 20, 10, 5, 3);

    private static List<PoolMemory> read(String hex) {
        return PoolMemory.read(HexFormat.of().parseHex(hex));
    }

    @Test
    void readsStartTimesAndUsage() {
        assertThat(read(POOLS)).containsExactly(new PoolMemory("general", STARTS, USAGE, List.of(), 0));
    }

    @Test
    void readsBills() {
        assertThat(read(POOLS + BILLS))
                .containsExactly(new PoolMemory("general", STARTS, USAGE.billed(1.5, 3), List.of(40.0, 60.0), 0));
    }

    @Test
    void readsProcessors() {
        assertThat(read(POOLS + BILLS + PROCESSORS))
                .containsExactly(new PoolMemory("general", STARTS, USAGE.billed(1.5, 3), List.of(40.0, 60.0), 8));
    }
}

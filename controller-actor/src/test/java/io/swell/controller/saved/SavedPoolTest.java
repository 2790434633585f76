package io.swell.controller.saved;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.nodes.machines.PoolOrders;
import io.swell.shared.protocol.Term;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedPoolTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsARollAndADrainOfFormat1(boolean hasExpectsNodes) {
        String stored = """
                {"format":1,"term":3,"holder":-17,"revision":2,"settings":{"max-nodes":3},"orders":{"version":"1.4","rollIsDue":true,\
                "rolled":1,"stopped":"i-4 has exited","resources":{"cpu":8.0},"outdated":["i-1","i-2"],"drained":["i-3"]%s}}""".formatted(hasExpectsNodes ? ",\"expectsNodes\":true" : "");

        PoolOrders orders = new PoolOrders(
                "general",
                "1.4",
                Map.of("cpu", 8.0),
                true,
                Set.of("i-1", "i-2"),
                1,
                "i-4 has exited",
                Set.of("i-3"),
                hasExpectsNodes ? Optional.of(true) : Optional.empty());
        assertThat(SavedPool.parse("general", stored))
                .isEqualTo(new SavedPool(new Term(3, -17), 2, Optional.of("{\"max-nodes\":3}"), orders));
    }
}

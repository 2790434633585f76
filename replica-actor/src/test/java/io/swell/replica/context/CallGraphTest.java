package io.swell.replica.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.shared.trace.CallChain;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallGraphTest {

    private final CallGraph graph = new CallGraph();

    private CallChain call(String from, String to, long now) {
        return graph.add(CallChain.NONE.through(from), to, now);
    }

    @Test
    void findsACycleThatDifferentChainsForm() {
        assertThat(call("a", "b", 0).spareSlots()).isZero();
        assertThat(call("b", "c", 0).spareSlots()).isZero();
        assertThat(call("c", "a", 0).cycle()).isEqualTo("a → b → c → a");
        assertThat(call("c", "outside", 0).spareSlots()).isZero();
    }

    @Test
    void eachLevelOfACycleHasOneMoreSpareSlot() {
        assertThat(call("a", "a", 0).spareSlots()).isOne();
        assertThat(graph.add(CallChain.NONE.through("a").through("b"), "a", 0).spareSlots())
                .isEqualTo(2);
    }

    @Test
    void forgetsCallsThatAreNoLongerMade() {
        call("a", "b", 0);

        assertThat(call("b", "a", Duration.ofHours(1).toNanos()).cycle()).isEmpty();
    }
}

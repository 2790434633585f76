package io.swell.handle.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.WaitingMemory.Part;
import io.swell.handle.queue.WaitingMemory.Size;
import io.swell.handle.routing.Loads;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.RequestOutcome.Completed;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class WaitingMemoryTest {

    private static final long IMAGE = 1_000_000 - WaitingMemory.BYTES_PER_CALL;

    private final WaitingMemory memory = new WaitingMemory(64_000_000, request -> new Size(0, List.of()));
    private final List<Call> held = new ArrayList<>();

    @Test
    void eachDeploymentGetsThreeQuartersOfWhatIsLeft() {
        assertThat(fill("a", 0, Object::new)).isEqualTo(48);
        assertThat(fill("b", 0, Object::new)).isEqualTo(12);
        assertThat(fill("c", 0, Object::new)).isEqualTo(3);
    }

    @Test
    void aHigherPriorityHasRoomBesideALowerOneButNotTheOtherWayRound() {
        fill("a", 0, Object::new);

        assertThat(fill("a", -1, Object::new)).isZero();
        assertThat(fill("a", 1, Object::new)).isEqualTo(12);
    }

    @Test
    void anObjectThatRequestsShareCountsOnceAndAllIsReleased() {
        Object shared = new Object();
        assertThat(fill("a", 0, () -> shared)).isGreaterThan(40_000);

        held.forEach(call -> call.answer(new Completed("done"), 0));
        assertThat(memory.used()).isZero();
    }

    @Test
    void aSmallFirstCallAlwaysWaits() {
        for (int i = 0; i < 10; i++) {
            fill("full" + i, 0, Object::new);
        }

        assertThat(fill("large", 0, Object::new)).isZero();
        assertThat(memory.hold(Loads.ECHO, Loads.call(0, 0, 1), new Size(100, List.of())))
                .isTrue();
    }

    @Test
    void theBaggageCounts() {
        CallContext context = CallContext.NONE.withBaggage(Map.of("token", "x".repeat(8_000)));
        Call call = new Call("", context, CallChain.NONE, false, outcome -> {}, 0, 1);

        assertThat(memory.sizeOf(call).bytes()).isBetween(8_005L, 8_200L);
        assertThat(memory.sizeOf(Loads.call(0, 0, 1)).bytes()).isZero();
    }

    /** How many calls with an image each may wait. */
    private int fill(String deployment, int priority, Supplier<Object> images) {
        for (int count = 0; ; count++) {
            Call call = Loads.call(priority, 0, 1);
            if (!memory.hold(new DeploymentId(deployment), call, new Size(0, List.of(new Part(images.get(), IMAGE))))) {
                return count;
            }
            held.add(call);
        }
    }
}

package io.swell.handle.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WaitingLineTest {

    private final WaitingLine line = new WaitingLine();
    private final CountingWaiter a = new CountingWaiter();
    private final CountingWaiter b = new CountingWaiter();
    private final CountingWaiter c = new CountingWaiter();

    @Test
    void everyHandleMaySendWhileNoneWaits() {
        assertThat(line.isTurnOf(a)).isTrue();
        assertThat(line.isTurnOf(b)).isTrue();
    }

    @Test
    void noHandlePassesTheFirstInLine() {
        line.join(a, 0, 0);
        line.join(b, 0, 0);
        assertThat(line.isTurnOf(a)).isTrue();
        assertThat(line.isTurnOf(b)).isFalse();
        assertThat(line.isTurnOf(c)).as("a handle that does not wait").isFalse();
    }

    @Test
    void ordersByLevelAndThenByArrival() {
        line.join(a, 0, 20);
        line.join(b, 0, 10);
        line.join(c, 1, 30);
        assertThat(line.isTurnOf(c)).isTrue();
        line.passOn(c, 0, 15);
        assertThat(line.isTurnOf(b)).isTrue();
        line.leave(b);
        assertThat(line.isTurnOf(c)).isTrue();
    }

    @Test
    void aHandleIsInLineOnce() {
        assertThat(line.join(a, 0, 0)).isTrue();
        assertThat(line.join(a, 0, 0)).isFalse();
        line.leave(a);
        assertThat(line.isTurnOf(b)).isTrue();
    }

    @Test
    void wakesOnlyTheFirstHandleAndOnlyOnceUntilItTriesToSend() {
        line.join(a, 0, 0);
        line.join(b, 0, 0);
        line.slotFreed(c);
        line.slotFreed(c);
        assertThat(a.wakes).isEqualTo(1);
        assertThat(b.wakes).isZero();

        line.isTurnOf(a);
        line.slotFreed(null);
        assertThat(a.wakes).isEqualTo(2);
    }

    @Test
    void doesNotWakeTheHandleThatFreedTheSlot() {
        line.join(a, 0, 0);
        line.slotFreed(a);
        assertThat(a.wakes).isZero();
    }

    @Test
    void aHandleThatGotASlotAndNeedsMoreGoesToTheEnd() {
        line.join(a, 0, 0);
        line.join(b, 0, 0);
        line.passOn(a, 0, 0);
        assertThat(b.wakes).isEqualTo(1);
        assertThat(line.isTurnOf(b)).isTrue();
        line.leave(b);
        assertThat(a.wakes).isEqualTo(1);
    }

    @Test
    void aHandleThatWaitsAloneWakesNoOther() {
        line.join(a, 0, 0);
        line.passOn(a, 0, 0);
        assertThat(line.isTurnOf(a)).isTrue();
        assertThat(a.wakes).isZero();
    }

    @Test
    void theNextHandleIsWokenWhenTheFirstLeavesTheLine() {
        line.join(a, 0, 0);
        line.join(b, 0, 0);
        line.join(c, 0, 0);
        line.leave(b);
        assertThat(a.wakes + c.wakes).as("the first is still there").isZero();
        line.leave(a);
        assertThat(c.wakes).isEqualTo(1);
    }

    /** The first handle was woken but stops before it uses the slot; the slot must not be lost. */
    @Test
    void aHandleThatLeavesPassesItsTurnOn() {
        line.join(a, 0, 0);
        line.join(b, 0, 0);
        line.slotFreed(null);
        line.leave(a);
        assertThat(b.wakes).isEqualTo(1);
    }

    @Test
    void leavingWithoutStandingInLineIsHarmless() {
        line.leave(a);
        line.join(b, 0, 0);
        line.leave(a);
        line.passOn(a, 0, 0);
        assertThat(line.isTurnOf(b)).isTrue();
        assertThat(b.wakes).isZero();
    }

    private static final class CountingWaiter implements WaitingLine.Waiter {
        private int wakes;

        @Override
        public void wake() {
            wakes++;
        }
    }
}

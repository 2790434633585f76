package io.swell.controller.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.adaptive.AdaptiveSizing;
import io.swell.controller.bottleneck.Totals;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One replica, and 500 callers in a loop whose calls compute for 1 ms and take 200 ms. */
class DeploymentSlotsTest {

    private static final SlotConfig AUTO = new SlotConfig(200, true, 1);

    private DeploymentSlots slots = new DeploymentSlots(AUTO);
    private Totals totals = new Totals(0, 500, 0, 0, 0, 0, 495, 5, 1);
    private int connections = Integer.MAX_VALUE;
    private double heapPerCall;
    private boolean hostsMeasure = true;

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            int calls = slots.present();
            int answers = 5 * Math.min(calls, connections);
            totals = new Totals(
                    totals.atMicros() + 1_000_000,
                    totals.arrivals() + answers,
                    totals.answers() + answers,
                    0,
                    totals.waitedMicros() + (500 - calls) * 1_000_000L,
                    totals.workedMicros() + calls * 1_000_000L,
                    500 - calls,
                    calls,
                    1);
            slots.setUse(
                    hostsMeasure ? new CallUse(answers / 1e3, calls, 0, 0.1 + calls * heapPerCall, 0) : CallUse.NONE);
            slots.watch(totals, true);
        }
    }

    @Test
    void slotsGrowOnlyAsFarAsTheHeapHasCapacity() {
        heapPerCall = 0.01;
        run(100);

        assertThat(slots.present()).isBetween(25, 60);
        assertThat(slots.limit()).isEqualTo(SlotLimit.HEAP);
        assertThat(slots.clearsQueue()).as("the queue is left to more replicas").isFalse();
    }

    @Test
    void aHeapThatRunsShortTakesSlotsBackUntilItHasCapacityAgain() {
        run(30);
        heapPerCall = 0.004;
        run(2);
        assertThat(slots.present()).isEqualTo(100);

        heapPerCall = 0;
        run(60);
        assertThat(slots.present()).isEqualTo(200);
    }

    @Test
    void theNextControllerKnowsTheCeilingAndGetsThePolicysState() {
        connections = 16;
        run(60);
        int learned = slots.reach();
        DeploymentSlots next = new DeploymentSlots(AUTO);

        assertThat(next.restoreFrom(slots.saveWith(new byte[] {1, 2}))).containsExactly(1, 2);
        assertThat(next.present()).isEqualTo(learned).isBetween(16, 24);
        assertThat(next.limit()).isEqualTo(SlotLimit.CONTENTION);
    }

    @Test
    void aCeilingHoldsThroughADayOfFullSlotsAndEndsWithTheContention() {
        connections = 16;
        run(86_400);
        assertThat(slots.reach()).isBetween(16, 24);

        connections = Integer.MAX_VALUE;
        run(3_700);
        assertThat(slots.present()).isEqualTo(200);
    }

    @Test
    void onlyLongWaitsForACpuMakeCallsLate() {
        run(30);
        assertThat(slots.shareLateForCpu(0.1)).isZero();

        slots.setUse(new CallUse(1, 200, 2, 0, 0)); // 2 ms each
        assertThat(slots.shareLateForCpu(0.1)).isLessThan(1e-9);

        slots.setUse(new CallUse(1, 200, 100, 0, 0)); // 100 ms each
        assertThat(slots.shareLateForCpu(0.1)).isBetween(0.3, 0.4);
    }

    @Test
    void theStateOfAnEarlierVersionIsAllThePolicys() {
        byte[] saved = new AdaptiveSizing(0.5, 0.01, 5, 10, 1).save();

        assertThat(slots.restoreFrom(saved)).isEqualTo(saved);
        assertThat(new DeploymentSlots(SlotConfig.fixed(5)).saveWith(saved)).isEqualTo(saved);
    }

    @Test
    void slotsThatWereNotSavedYetAreTakenFromTheHosts() {
        slots.setUse(new CallUse(0.1, 60, 0, 0, 80));

        assertThat(slots.present()).isEqualTo(80);
    }

    @Test
    void hostsThatDoNotMeasureLeaveTheDefault() {
        hostsMeasure = false;
        run(10);

        assertThat(List.of(slots.present(), slots.reach())).containsOnly(5);
        assertThat(slots.clearsQueue()).isFalse();
    }

    @Test
    void aWrittenNumberStaysExact() {
        slots = new DeploymentSlots(new SlotConfig(7, false, 1));
        run(60);

        assertThat(List.of(slots.present(), slots.reach())).containsOnly(7);
        assertThat(slots.clearsQueue()).isFalse();
    }

    @Test
    void cpuUseWithoutCallsIsNoLoad() {
        slots.setUse(new CallUse(1.8, 0, 0, 0, 0));

        assertThat(slots.busyReplicas(0)).isZero();
        assertThat(slots.busyReplicas(2)).isEqualTo(2);
    }

    @Test
    void aChangeToAutoBeginsWithTheWrittenNumber() {
        assertThat(new DeploymentSlots(new SlotConfig(64, false, 1)).with(AUTO).present())
                .isEqualTo(64);
    }
}

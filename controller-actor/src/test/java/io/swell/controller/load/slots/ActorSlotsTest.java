package io.swell.controller.load.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.throughput.Totals;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ten replicas whose handler is an actor get 25 calls a second. */
class ActorSlotsTest {

    private static final int REPLICAS = 10;
    private static final int RATE = 25;
    private static final ActorUse BLOCKS = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, true, 1);
    private static final ActorUse BLOCKS_UNDER_A_CAP = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2, false, 1);
    private static final ActorUse OVERLAPS = new ActorUse(ActorUse.Kind.MANY, 0, 0.00002, true);
    private static final ActorUse STASHES = new ActorUse(ActorUse.Kind.INNER_QUEUE, 1, 0.2, true, 1);
    private static final ActorUse REPLIES_LATER = new ActorUse(ActorUse.Kind.UNKNOWN, 0, 0.00002, true);

    private LoadAccount account = new LoadAccount(new SlotConfig(200, SlotConfig.Kind.AUTO, 1));
    private Totals totals = new Totals(0, 0, 0, 0, 0, 0, 0, 0, REPLICAS);
    private double running = 5;
    private int failures;

    /** Returns the slots of each second. */
    private List<Integer> run(ActorUse actor, int seconds) {
        List<Integer> each = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            totals = new Totals(
                    totals.atMicros() + 1_000_000,
                    totals.arrivals() + RATE + failures,
                    totals.answers() + RATE,
                    totals.failures() + failures,
                    0,
                    totals.workedMicros() + (long) (1e6 * running),
                    0,
                    (int) running,
                    REPLICAS);
            account.take(new CallUse(
                    0.01,
                    5,
                    0,
                    new CallHeap.Reading(0.1, 5, REPLICAS),
                    0,
                    0,
                    actor,
                    /* longJobs= */ 0,
                    /* heapLimit= */ 0,
                    /* heapRoom= */ 0));
            account.take(new ActorStates(actor.hasWindow(), 0, 0, false, ActorCounts.NONE), REPLICAS);
            account.watch(totals, 0, null);
            each.add(account.capacity().present());
        }
        return each;
    }

    private double busyReplicas() {
        return account.fullness(running).busyReplicas();
    }

    @Test
    void anActorThatBlocksGetsOneSlotAndIsFullWithOneCall() {
        assertThat(run(BLOCKS, 600).subList(2, 600)).containsOnly(1);
        assertThat(busyReplicas()).isCloseTo(5, within(0.01));
        assertThat(account.capacity().limit()).isEqualTo(SlotLimit.ACTOR);
        assertThat(account.capacity().causeOfWaits()).isEqualTo(Part.ACTOR);
    }

    @Test
    void anActorThatAnswersIsBusyEvenIfALongQueueHidesItsRunningCalls() {
        account = new LoadAccount(SlotConfig.fixed(5));
        run(BLOCKS_UNDER_A_CAP, 30);

        assertThat(account.fullness(0).busyReplicas()).isBetween(3.9, 5.0);
    }

    @Test
    void anActorThatRepliesLaterIsPlannedWithAllSlots() {
        run(REPLIES_LATER, 30);

        assertThat(account.capacity().atHosts()).isEqualTo(200);
        assertThat(busyReplicas()).isLessThan(0.1);
    }

    @Test
    void anActorThatOverlapsItsCallsHasAllSlotsUntilTheyFail() {
        assertThat(run(OVERLAPS, 30)).endsWith(200);

        running = 100;
        failures = 200;
        assertThat(run(OVERLAPS, 3)).endsWith(MeasuredSlots.FIRST);
        assertThat(account.capacity().limit()).isEqualTo(SlotLimit.FAILURES);
        assertThat(account.capacity().atHosts()).isEqualTo(MeasuredSlots.FIRST);

        running = 5;
        failures = 0;
        assertThat(run(OVERLAPS, 1_800)).as("the ceiling fades").endsWith(200);
    }

    @Test
    void aColdHostDoesNotLimitAnActorThatIsQuickElsewhere() {
        ActorUse quick = new ActorUse(ActorUse.Kind.MANY, 0, 0.00005, true);

        assertThat(BLOCKS.with(1, quick, 1)).isEqualTo(quick);
        assertThat(quick.with(1, STASHES, 1)).isEqualTo(STASHES);
    }

    @Test
    void anActorIsFullBeforeItsWrittenSlotsAre() {
        account = new LoadAccount(SlotConfig.fixed(5));
        run(BLOCKS_UNDER_A_CAP, 30);

        assertThat(busyReplicas()).isCloseTo(5, within(0.01));
        assertThat(account.replicasFor(8)).isCloseTo(8, within(0.01));
        assertThat(account.capacity().causeOfWaits()).isEqualTo(Part.ACTOR);
    }

    @Test
    void anActorThatRepliesBeforeItWorksIsFullWithoutOpenCalls() {
        running = 0.025;
        run(BLOCKS, 30);

        assertThat(busyReplicas()).isCloseTo(5, within(0.01));
    }

    @Test
    void theLimitOutlastsATimeWithoutReports() {
        run(BLOCKS, 10);
        for (int i = 0; i < 60; i++) {
            totals = new Totals(
                    totals.atMicros() + 3_000_000,
                    totals.arrivals(),
                    totals.answers(),
                    0,
                    0,
                    totals.workedMicros(),
                    0,
                    0,
                    1);
            account.take(CallUse.NONE);
            account.watch(totals, 0, null);
        }

        assertThat(account.capacity().present()).isOne();
    }
}

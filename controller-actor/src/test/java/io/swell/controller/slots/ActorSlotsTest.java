package io.swell.controller.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.controller.account.ChainLoad;
import io.swell.controller.account.LoadAccount;
import io.swell.controller.throughput.Totals;
import io.swell.shared.load.Part;
import io.swell.shared.protocol.hosts.ActorUse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Ten replicas whose handler is an actor get 25 calls a second. */
class ActorSlotsTest {

    private static final int REPLICAS = 10;
    private static final int RATE = 25;
    private static final ActorUse BLOCKS = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.2);
    private static final ActorUse STASHES = new ActorUse(ActorUse.Kind.INNER_QUEUE, 1, 0.2);
    private static final ActorUse REPLIES_LATER = new ActorUse(ActorUse.Kind.UNKNOWN, 0, 0.00002);

    private LoadAccount account = new LoadAccount(new SlotConfig(200, SlotConfig.Kind.AUTO, 1));
    private Totals totals = new Totals(0, 0, 0, 0, 0, 0, 0, 0, REPLICAS);
    private double running = 5;

    /** Returns the slots of each second. */
    private List<Integer> run(ActorUse actor, int seconds) {
        List<Integer> each = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            totals = new Totals(
                    totals.atMicros() + 1_000_000,
                    totals.arrivals() + RATE,
                    totals.answers() + RATE,
                    0,
                    0,
                    totals.workedMicros() + (long) (1e6 * running),
                    0,
                    (int) running,
                    REPLICAS);
            account.take(new CallUse(0.01, 5, 0, new CallHeap.Reading(0.1, 5, REPLICAS), 0, 0, actor));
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
        run(BLOCKS, 30);

        assertThat(account.fullness(0).busyReplicas()).isBetween(3.9, 5.0);
    }

    @Test
    void anActorThatRepliesLaterIsPlannedWithAllSlots() {
        run(REPLIES_LATER, 30);

        assertThat(account.capacity().reach()).isEqualTo(200);
        assertThat(busyReplicas()).isCloseTo(5.0 / 200, within(0.001));
        assertThat(account.capacity().causeOfWaits()).isEqualTo(Part.LIMIT);
    }

    @Test
    void anActorThatOverlapsItsCallsHasSlotsForASteepRiseUntilTheyGetSlow() {
        ActorUse overlaps = new ActorUse(ActorUse.Kind.MANY, 0, 0.00002);
        assertThat(run(overlaps, 30)).endsWith(40);

        running = 100;
        assertThat(run(overlaps, 10)).as("twenty times as slow").endsWith(MeasuredSlots.FIRST);
    }

    @Test
    void anActorKeepsThoseSlotsIfItsCalleesMakeItSlow() {
        ActorUse overlaps = new ActorUse(ActorUse.Kind.MANY, 0, 0.00002);
        run(overlaps, 30);
        account.chain().set(ChainLoad.Held.NONE, new ChainLoad.Blocked(0, 0, true));

        running = 100;
        assertThat(run(overlaps, 10)).endsWith(40);
    }

    @Test
    void anActorThatHasNotOverlappedItsCallsGetsSlotsThatAreNotCountedOn() {
        assertThat(run(new ActorUse(ActorUse.Kind.ONE_SO_FAR, 0, 0.00002), 10)).endsWith(MeasuredSlots.FIRST);
        assertThat(account.capacity().fullness(2, 3).busyReplicas()).isEqualTo(2);
        assertThat(account.capacity().fullness(12, 3).busyReplicas())
                .as("the others wait")
                .isEqualTo(3);
    }

    @Test
    void aColdHostDoesNotLimitAnActorThatIsQuickElsewhere() {
        ActorUse quick = new ActorUse(ActorUse.Kind.MANY, 0, 0.00005);

        assertThat(BLOCKS.with(1, quick, 1)).isEqualTo(quick);
        assertThat(quick.with(1, STASHES, 1)).isEqualTo(STASHES);
    }

    @Test
    void anActorIsFullBeforeItsWrittenSlotsAre() {
        account = new LoadAccount(SlotConfig.fixed(5));
        run(BLOCKS, 30);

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
    void anInferredLimitIsTestedEverMoreRarelyWithoutChangingThePlan() {
        List<Integer> slots = run(STASHES, 62);
        assertThat(slots.get(61)).isEqualTo(2);
        assertThat(busyReplicas()).isCloseTo(5, within(0.01));

        assertThat(run(STASHES, 1_000)).filteredOn(each -> each == 2).hasSizeBetween(5, 10);
    }

    @Test
    void theLimitEndsWhenNoHostReportsIt() {
        run(BLOCKS, 10);

        assertThat(run(REPLIES_LATER, 8)).startsWith(1, 1).endsWith(MeasuredSlots.FIRST);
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

package io.swell.controller.load.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.controller.autoscaling.adaptive.AdaptiveSizing;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.throughput.ThroughputWindow;
import io.swell.controller.load.throughput.Totals;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostUse;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One replica, and 500 callers in a loop whose calls compute for 1 ms and take 200 ms. */
class AutoSlotsTest {

    private static final SlotConfig AUTO = new SlotConfig(200, SlotConfig.Kind.AUTO, 1);

    private LoadAccount account = new LoadAccount(AUTO);
    private Totals totals = new Totals(0, 500, 0, 0, 0, 0, 495, 5, 1);
    private int connections = Integer.MAX_VALUE;
    private int callers = 500;
    private int quota = Integer.MAX_VALUE;
    private double failingShare;
    private double cpuWaitShare;
    private double heapOfOthers = 0.1;
    private double heapPerCall;
    private boolean hostsMeasure = true;

    private Capacity slots() {
        return account.capacity();
    }

    /** Returns the slots of each second. */
    private List<Integer> run(int seconds) {
        List<Integer> each = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            int calls = slots().present();
            int ended = 5 * Math.min(calls, connections);
            int answers = (int) Math.round((1 - failingShare) * Math.min(ended, 5.0 * quota));
            totals = new Totals(
                    totals.atMicros() + 1_000_000,
                    totals.arrivals() + ended,
                    totals.answers() + answers,
                    totals.failures() + ended - answers,
                    totals.waitedMicros() + (callers - calls) * 1_000_000L,
                    totals.workedMicros() + calls * 1_000_000L,
                    callers - calls,
                    calls,
                    1);
            double heap = heapOfOthers + calls * heapPerCall;
            account.take(hostsMeasure ? new CallUse(ended / 1e3, calls, cpuWaitShare * calls, heap, 0) : CallUse.NONE);
            account.watch(totals, 0, null);
            each.add(slots().present());
        }
        return each;
    }

    @Test
    void slotsGrowUntilTheirCallsFillTheHeapAsFarAsPlacementWould() {
        heapPerCall = 0.01;

        assertThat(run(100)).allMatch(each -> each <= 70);
        assertThat(slots().present()).isBetween(60, 70);
        assertThat(slots().limit()).isEqualTo(SlotLimit.HEAP);
        assertThat(account.areSlotsGrowing())
                .as("the queue is left to more nodes")
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.57, 0.75, 0.95})
    void aFullHeapDoesNotLimitCallsThatHoldNothing(double ofOthers) {
        heapOfOthers = ofOthers;
        assertThat(run(30)).isSorted().endsWith(200);

        heapOfOthers = 0.1;
        run(10);
        heapOfOthers = ofOthers;
        assertThat(run(60)).containsOnly(200);
    }

    @Test
    void aLimitOfTheHeapEndsWithItsCause() {
        heapPerCall = 0.003;
        run(30);
        heapOfOthers = 0.65;
        assertThat(run(30).subList(1, 30)).allMatch(each -> each >= 40 && each <= 50);

        heapOfOthers = 0.1;
        assertThat(run(10)).endsWith(200);
    }

    @Test
    void aStallGetsFiveSlotsAndItsEndTheEarlierOnes() {
        run(30);
        connections = 0;
        assertThat(run(40).subList(2, 40)).containsOnly(5);

        connections = Integer.MAX_VALUE;
        assertThat(run(1)).containsOnly(200);
    }

    @Test
    void callsThatNeverEndGetNoMoreSlots() {
        connections = 0;

        assertThat(run(600)).containsOnly(5);
    }

    @Test
    void slotsReturnToTheLastNumberThatWorkedIfCallsFail() {
        callers = 100;
        quota = 30;

        assertThat(run(600).subList(10, 600)).filteredOn(each -> each > 30).hasSizeLessThan(20);
        assertThat(slots().limit()).isEqualTo(SlotLimit.FAILURES);
        assertThat(slots().reach()).as("so replicas are added").isBetween(20, 30);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.02, 0.3})
    void callsThatFailWithAnyNumberOfSlotsLimitNone(double share) {
        failingShare = share;

        assertThat(run(300).subList(60, 300)).containsOnly(200);
    }

    @ParameterizedTest
    @CsvSource({"1, 14, 4, 10", "2, 22, 8, 7", "4, 18, 8, 5", "1, 14, 0.9, 200", "1, 100, 5, 200"})
    void callsThatHostsSeeWaitingForAConnectionSetTheLimitThoughSlotsAreFree(
            int replicas, int calls, double waiting, int limit) {
        DeploymentId id = new DeploymentId("orders");
        HostUse.Share share = new HostUse.Share(
                id,
                replicas,
                0.01,
                false,
                0,
                calls,
                0,
                5,
                waiting,
                Optional.empty(),
                Optional.empty(),
                /* lacksThreads= */ false);
        account.take(Objects.requireNonNull(
                CallUse.of(List.of(new HostUse(4, 0.01, false, 0, 0, List.of(share)).withCollectedHeap(0.1)))
                        .get(id)));
        account.watch(new Totals(0, 0, 0, 0, 0, 0, 0, calls, replicas), 0, null);
        account.watch(new Totals(1_000_000, 10, 10, 0, 0, calls * 1_000_000L, 0, calls, replicas), 0, null);

        assertThat(((AutoSlots) slots()).most()).isEqualTo(limit);
    }

    @Test
    void aPoolThatIsOverloadedWhenAutoIsAppliedSetsTheLimitOnceTheWaitsHaveLasted() {
        account = new LoadAccount(SlotConfig.fixed(50));
        account.reconfigure(AUTO);
        DeploymentId id = new DeploymentId("orders");
        List<Integer> limits = new ArrayList<>();
        long workedMicros = 0;
        for (int second = 0; second < 30; second++) {
            int calls = Math.min(30, slots().present());
            HostUse.Share share = new HostUse.Share(
                    id,
                    1,
                    0.01,
                    false,
                    0,
                    calls,
                    0,
                    50,
                    Math.max(0, calls - 10),
                    Optional.empty(),
                    Optional.empty(),
                    /* lacksThreads= */ false);
            account.take(Objects.requireNonNull(
                    CallUse.of(List.of(new HostUse(4, 0.01, false, 0, 0, List.of(share)).withCollectedHeap(0.1)))
                            .get(id)));
            workedMicros += calls * 1_000_000L;
            account.watch(
                    new Totals(second * 1_000_000L, 20L * second, 20L * second, 0, 0, workedMicros, 0, calls, 1),
                    0,
                    null);
            limits.add(((AutoSlots) slots()).most());
        }

        assertThat(limits.get(10))
                .as("the pool may still be opening connections")
                .isGreaterThan(15);
        assertThat(limits).endsWith(10);
    }

    @Test
    void aTestOfAPoolsLimitCanRaiseItButNotLowerIt() {
        MeasuredSlots rule = new MeasuredSlots(200, new UsualTime());
        rule.adopt(9);
        rule.fitPool(9);
        for (int second = 0; second < 60 && !rule.isOnTrial(); second++) {
            rule.watch(new ThroughputWindow(1, 45, 45, 0, 300, 9, true), 1, Double.POSITIVE_INFINITY, true);
        }

        rule.fitPool(7);
        assertThat(rule.most()).isEqualTo(9);
        rule.fitPool(10);
        assertThat(rule.most()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"0, CONTENTION", "0.3, BOUND"})
    void aWaitForACpuIsNoContention(double share, SlotLimit limit) {
        run(2);
        connections = 6;
        cpuWaitShare = share;
        run(10);

        assertThat(slots().limit()).isEqualTo(limit);
    }

    @Test
    void slotsOnTrialAreNoCapacity() {
        run(2);

        assertThat(slots().isOnTrial()).isTrue();
        assertThat(List.of(slots().present(), slots().proven())).containsExactly(20, 5);
    }

    @Test
    void theNextControllerKnowsTheCeilingAndGetsThePolicysState() {
        connections = 16;
        run(60);
        int learned = slots().reach();
        Capacity next = new LoadAccount(AUTO).capacity();

        assertThat(AutoSlots.restore(next, AutoSlots.save(slots(), new byte[] {1, 2})))
                .containsExactly(1, 2);
        assertThat(next.present()).isEqualTo(learned).isBetween(16, 24);
        assertThat(next.limit()).isEqualTo(SlotLimit.CONTENTION);
    }

    @Test
    void aCeilingHoldsThroughADayOfFullSlotsAndEndsWithTheContention() {
        connections = 16;
        run(86_400);
        assertThat(slots().reach()).isBetween(16, 24);

        connections = Integer.MAX_VALUE;
        run(3_700);
        assertThat(slots().present()).isEqualTo(200);
    }

    @Test
    void readsFormat1() {
        byte[] stored = HexFormat.of().parseHex("736c6f010000000a0000000a3de63239000102");

        assertThat(AutoSlots.restore(slots(), stored)).containsExactly(1, 2);
        assertThat(slots().present()).isEqualTo(10);
        assertThat(slots().limit()).isEqualTo(SlotLimit.CONTENTION);
    }

    @Test
    void aStateWithoutSlotsIsAllThePolicys() {
        byte[] saved = new AdaptiveSizing(0.5, 0.01, 5, 10, 1).save(1);

        assertThat(AutoSlots.restore(slots(), saved)).isEqualTo(saved);
        assertThat(AutoSlots.save(new LoadAccount(SlotConfig.fixed(5)).capacity(), saved))
                .isEqualTo(saved);
    }

    @Test
    void slotsThatWereNotSavedYetAreTakenFromTheHosts() {
        account.take(new CallUse(0.1, 60, 0, 0, 80));

        assertThat(slots().present()).isEqualTo(80);
    }

    @Test
    void hostsThatDoNotMeasureLeaveTheDefault() {
        hostsMeasure = false;
        run(10);

        assertThat(List.of(slots().present(), slots().reach())).containsOnly(5);
        assertThat(account.areSlotsGrowing()).isFalse();
    }

    @Test
    void aWrittenNumberStaysExact() {
        account = new LoadAccount(new SlotConfig(7, SlotConfig.Kind.FIXED, 1));
        run(60);

        assertThat(List.of(slots().present(), slots().reach())).containsOnly(7);
        assertThat(account.areSlotsGrowing()).isFalse();
    }

    @Test
    void cpuUseWithoutCallsIsNoLoad() {
        account.take(new CallUse(1.8, 0, 0, 0, 0));

        assertThat(account.replicasFor(0)).isZero();
        assertThat(account.replicasFor(2)).isEqualTo(2);
    }

    @Test
    void aChangeToAutoBeginsWithTheWrittenNumber() {
        account = new LoadAccount(SlotConfig.fixed(64));
        account.reconfigure(AUTO);

        assertThat(slots().present()).isEqualTo(64);
    }
}

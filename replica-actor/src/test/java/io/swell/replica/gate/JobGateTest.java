package io.swell.replica.gate;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.replica.gate.NodeProbe.Activity;
import io.swell.replica.heap.HeapBook.Collected;
import io.swell.shared.protocol.hosts.GateState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node with a quarter of a processor and 250 MiB, of which 40 are in use. Time is virtual. */
final class JobGateTest {

    private static final long MILLI = 1_000_000;
    private static final long MIB = 1 << 20;
    private static final long START = -7_000 * MILLI;

    /** A replica with a thread of its own, whose readings are played. */
    private final class Replica implements Runnable {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        final JobGate own;
        final @Nullable GatedActor actor = pool == null && !areActors ? null : new GatedActor(pool, this);

        @Nullable
        GatedJob job;

        Activity activity = Activity.WAITS;
        double cpuShare;
        long cpuNanos;
        long bytes;
        int wakes;

        Replica(JobGate own) {
            this.own = own;
            on(() -> replicas.put(Thread.currentThread(), this));
        }

        @Override
        public void run() {
            wakes++;
        }

        boolean begins(String kind, Activity what, long mib, long waitedMillis) {
            GatedJob begun = own.tryBegin(kind, false, actor, waitedMillis * MILLI, this, now);
            if (begun != null) {
                job = begun;
                on(() -> begun.entered(now));
                activity = what;
                cpuShare = what == Activity.COMPUTES ? 0.25 : 0;
                bytes += mib * MIB;
                heap = new NodeProbe.Heap(heap.collections(), heap.latest(), heap.usedBytes() + mib * MIB);
            }
            return begun != null;
        }

        void ends() {
            on(() -> requireNonNull(job).left(now));
        }

        private void on(Runnable task) {
            CompletableFuture.runAsync(task, thread).join();
        }
    }

    private final class Probe implements NodeProbe {
        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            planned.add(Map.entry(now + delayNanos, task));
        }

        @Override
        public int cores() {
            return cores;
        }

        @Override
        public Activity activity(Thread thread) {
            return requireNonNull(replicas.get(thread)).activity;
        }

        @Override
        public long cpuNanos(Thread thread) {
            return requireNonNull(replicas.get(thread)).cpuNanos;
        }

        @Override
        public long allocatedBytes(Thread thread) {
            return requireNonNull(replicas.get(thread)).bytes;
        }

        @Override
        public long maxHeapBytes() {
            return 250 * MIB;
        }

        @Override
        public Heap heap() {
            return heap;
        }
    }

    private final Map<Thread, Replica> replicas = new ConcurrentHashMap<>();
    private final List<Map.Entry<Long, Runnable>> planned = new ArrayList<>();
    private long now = START;
    private int cores = 1;
    private NodeProbe.Heap heap = new NodeProbe.Heap(1, new Collected(40 * MIB, false), 40 * MIB);
    private final JobGate.Node node = new JobGate.Node(new Probe(), true);
    private JobGate gate = new JobGate(node);
    private @Nullable FirstJobs pool;
    private boolean areActors;

    @AfterEach
    void stopThreads() {
        replicas.values().forEach(replica -> replica.thread.shutdown());
    }

    /** The host reads once a second. */
    private void pass(long millis) {
        for (long i = 0; i < millis; i += 10) {
            now += 10 * MILLI;
            replicas.values().forEach(it -> it.cpuNanos += (long) (it.cpuShare * 10 * MILLI));
            List<Map.Entry<Long, Runnable>> due =
                    planned.stream().filter(it -> it.getKey() <= now).toList();
            planned.removeAll(due);
            due.forEach(it -> it.getValue().run());
            if (now % (1_000 * MILLI) == 0) {
                gate.read();
            }
        }
    }

    /** Sends one request to each of so many idle replicas, as old as the test, and returns those that begin it. */
    private List<Replica> batch(int requests, String kind, Activity activity, long mib) {
        List<Replica> begun = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            Replica idle = new Replica(gate);
            if (idle.begins(kind, activity, mib, (now - START) / MILLI)) {
                begun.add(idle);
            }
        }
        return begun;
    }

    @Test
    void aPoolRunsNoMoreJobsOfANewKindThanItHadActors() {
        cores = 16;
        pool = new FirstJobs(3);
        List<Replica> first = batch(10, "download", Activity.WAITS, 0);
        pass(2_000);

        assertThat(first).hasSize(3);
        assertThat(batch(10, "download", Activity.WAITS, 0)).isEmpty();

        first.getFirst().ends();

        assertThat(replicas.values()).anyMatch(it -> it.wakes > 0);
        assertThat(batch(10, "download", Activity.WAITS, 0)).hasSize(10);
        assertThat(batch(10, "render", Activity.WAITS, 0)).hasSize(3);
    }

    @Test
    void aJobThatSeemsToHangStaysAFirstJobOfItsPool() {
        cores = 16;
        pool = new FirstJobs(2);
        List<Replica> first = batch(2, "download", Activity.WAITS, 0);

        first.forEach(it -> requireNonNull(it.job).drop());

        assertThat(batch(5, "download", Activity.WAITS, 0)).isEmpty();
        first.getFirst().ends();
        assertThat(batch(5, "download", Activity.WAITS, 0)).hasSize(5);
    }

    @Test
    void jobsThatHangKeepTheirHeapButLetOneMoreRun() {
        cores = 16;
        oneByOne(3, "render", 10, 40);
        List<Replica> first = batch(10, "render", Activity.WAITS, 40);
        assertThat(first).hasSizeBetween(2, 4);

        first.forEach(it -> requireNonNull(it.job).drop());

        assertThat(batch(10, "render", Activity.WAITS, 40)).hasSize(1);
    }

    @Test
    void eachPoolHasItsOwnFirstJobs() {
        cores = 16;
        pool = new FirstJobs(2);
        assertThat(batch(5, "download", Activity.WAITS, 0)).hasSize(2);

        pool = new FirstJobs(3);
        assertThat(batch(5, "download", Activity.WAITS, 0)).hasSize(3);
    }

    private List<Replica> computing(int requests) {
        return batch(requests, "job", Activity.COMPUTES, 0);
    }

    private void oneByOne(int requests, String kind, long millisApart, long mib) {
        Replica replica = new Replica(gate);
        for (int i = 0; i < requests; i++) {
            assertThat(replica.begins(kind, Activity.COMPUTES, mib, 0)).isTrue();
            replica.ends();
            pass(millisApart);
        }
    }

    private void collect(long mib, boolean isComplete) {
        pass(10);
        heap = new NodeProbe.Heap(heap.collections() + 1, new Collected(mib * MIB, isComplete), mib * MIB);
        gate.read();
    }

    @Test
    void eachCoreBeginsOneOfTheFirstJobs() {
        cores = 2;
        gate.setJobsPerCore(1);

        assertThat(computing(8)).hasSize(2);
        pass(30_000);

        assertThat(computing(8)).isEmpty();
        assertThat(gate.read()).isEqualTo(new GateState(2, 1, 0, 0));
        assertThat(replicas.values()).allMatch(it -> it.wakes == 0);
    }

    @Test
    void aFewQuickMessagesDoNotVouchForALaterBatch() {
        gate.setJobsPerCore(1);
        oneByOne(6, "job", 200, 0);

        assertThat(computing(10)).hasSize(1);
    }

    @Test
    void theEndOfALongJobLetsOneMoreBegin() {
        gate.setJobsPerCore(1);
        Replica first = computing(4).get(0);
        pass(3_000);

        first.ends();

        assertThat(replicas.values()).filteredOn(it -> it.wakes > 0).hasSize(1);
        assertThat(batch(4, "job", Activity.WAITS, 0)).hasSize(1);
        pass(500);
        assertThat(computing(4)).as("it may only load its input").isEmpty();
    }

    @Test
    void jobsShareACoreIfNoOtherIsToBeHad() {
        gate.setJobsPerCore(1);
        computing(4);
        pass(3_000);

        gate.setJobsPerCore(2);
        assertThat(computing(4)).hasSize(1);
        pass(3_000);

        gate.setJobsPerCore(0);
        assertThat(computing(4)).hasSize(4);
    }

    @Test
    void messagesThatAreKnownToBeQuickPassALongJob() {
        gate.setJobsPerCore(1);
        oneByOne(1, "ping", 0, 0);
        computing(1);
        pass(3_000);

        oneByOne(3, "ping", 1_000, 0);
        assertThat(computing(1)).isEmpty();
    }

    @Test
    void aRareLongJobDoesNotHoldUpAStreamOfShortOnesOfItsClass() {
        gate.setJobsPerCore(1);
        oneByOne(50, "job", 100, 0);
        computing(1);

        oneByOne(50, "job", 100, 0);

        assertThat(gate.read().longJobs()).isOne();
    }

    @Test
    void jobsThatWaitLetOthersBegin() {
        gate.setJobsPerCore(1);
        List<Integer> begun = new ArrayList<>();

        for (int round = 0; round < 3; round++) {
            begun.add(batch(20, "job", Activity.WAITS, 0).size());
            pass(20);
        }

        assertThat(begun).containsExactly(1, 4, 16);
    }

    @Test
    void nativeCodeComputesOnlyIfItUsesCpuTime() {
        gate.setJobsPerCore(1);
        Replica reading = batch(1, "job", Activity.IN_NATIVE_CODE, 0).get(0);
        Replica zipping = batch(1, "zip", Activity.IN_NATIVE_CODE, 0).get(0);
        zipping.cpuShare = 0.12;

        pass(3_000);

        assertThat(requireNonNull(reading.job).computes()).isFalse();
        assertThat(requireNonNull(zipping.job).computes()).isTrue();
    }

    @Test
    void anEndlessLoopGivesUpItsCoreAfterTheLongestJob() {
        gate.setJobsPerCore(1);
        gate.setLongestJob(Duration.ofSeconds(100));
        Replica looping = computing(1).get(0);

        pass(390_000);
        assertThat(requireNonNull(looping.job).computes()).isTrue();
        pass(20_000);

        assertThat(requireNonNull(looping.job).computes()).isFalse();
        assertThat(computing(2)).hasSize(1);
    }

    @Test
    void aMuchOlderRequestGetsTheFreeCore() {
        gate.setJobsPerCore(1);
        Replica first = computing(2).get(0);
        Replica keeper = new Replica(gate);
        pass(3_000);
        keeper.begins("job", Activity.COMPUTES, 0, 2_900);

        first.ends();

        assertThat(first.begins("job", Activity.COMPUTES, 0, 0)).isFalse();
        assertThat(keeper.wakes).isOne();
        assertThat(keeper.begins("job", Activity.COMPUTES, 0, 2_900)).isTrue();
    }

    @Test
    void jobsRunOnlyAsFarAsTheHeapHoldsThem() {
        oneByOne(4, "job", 1_000, 30);
        assertThat(gate.read()).isEqualTo(new GateState(0, 0, 0, 4));

        List<Replica> running = batch(20, "job", Activity.WAITS, 30);
        collect(160, false);

        assertThat(running).hasSize(4);
        assertThat(batch(5, "job", Activity.WAITS, 30)).isEmpty();
        assertThat(gate.read().heapLimit()).isEqualTo(4);
        running.get(0).ends();
        assertThat(batch(5, "job", Activity.WAITS, 30)).hasSize(1);
    }

    @Test
    void theFirstJobsShowWhatTheOthersNeed() {
        assertThat(batch(20, "job", Activity.WAITS, 20)).hasSize(4);
        pass(20);

        assertThat(batch(20, "job", Activity.WAITS, 20)).hasSize(2);
    }

    @Test
    void aCollectionThatMeetsJobsAtTheirEndLetsNoMoreBegin() {
        oneByOne(2, "job", 1_000, 30);
        batch(4, "job", Activity.WAITS, 30);
        collect(165, true);

        collect(45, true);
        collect(45, true);

        assertThat(batch(5, "job", Activity.WAITS, 30)).isEmpty();
    }

    @Test
    void jobsThatTakeThePlaceOfOldGarbageStillCount() {
        collect(160, false);
        pass(40_000);
        collect(160, false);
        oneByOne(2, "job", 0, 10);
        assertThat(batch(20, "job", Activity.WAITS, 10)).hasSize(3);

        collect(70, true);

        assertThat(batch(20, "job", Activity.WAITS, 10)).hasSize(9);
    }

    @Test
    void jobsThatOnlyMakeGarbageDoubleWithEachCollection() {
        oneByOne(4, "job", 1_000, 30);
        List<Integer> begun = new ArrayList<>();

        for (int round = 0; round < 3; round++) {
            begun.add(batch(20, "job", Activity.WAITS, 30).size());
            collect(40, false);
        }

        assertThat(begun).containsExactly(4, 4, 9);
    }

    @Test
    void theGarbageOfOneKindSaysNothingOfAnother() {
        oneByOne(4, "render", 1_000, 30);
        oneByOne(4, "export", 1_000, 30);
        List<Replica> exports = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            exports.addAll(batch(20, "export", Activity.WAITS, 30));
            collect(40, false);
        }
        exports.forEach(Replica::ends);

        assertThat(exports).hasSize(17);
        assertThat(batch(20, "render", Activity.WAITS, 30)).hasSize(4);
    }

    @Test
    void aKindThatHoldsItsHeapStillCountsBesideGarbage() {
        oneByOne(4, "render", 1_000, 30);
        oneByOne(4, "export", 1_000, 30);
        List<Replica> running = batch(1, "render", Activity.WAITS, 30);
        for (int round = 0; round < 3; round++) {
            running.addAll(batch(20, "export", Activity.WAITS, 30));
            collect(70, false);
        }
        running.forEach(Replica::ends);

        assertThat(running).hasSizeGreaterThan(4);
        assertThat(batch(20, "render", Activity.WAITS, 30)).hasSize(4);
    }

    @Test
    void smallJobsRunEvenInAFullHeap() {
        collect(240, true);
        oneByOne(1, "job", 0, 20); // it loads classes
        oneByOne(1, "job", 0, 0);

        assertThat(batch(50, "job", Activity.WAITS, 0)).hasSize(50);
        assertThat(gate.read().heapLimit()).isZero();
    }

    @Test
    void deploymentsShareTheHeapAndEachRunsOneJob() {
        oneByOne(2, "job", 0, 30);
        batch(10, "job", Activity.WAITS, 30);

        gate = new JobGate(node);
        oneByOne(2, "job", 0, 30);

        assertThat(batch(10, "job", Activity.WAITS, 30)).hasSize(1);
    }

    /** An actor whose first job of that kind has allocated so much, and whose second has allocated nothing. */
    private Replica loaded(String kind, long mib) {
        areActors = true;
        node.setMostKept(160 * MIB);
        Replica actor = new Replica(gate);
        for (long allocated : new long[] {mib, 0}) {
            assertThat(actor.begins(kind, Activity.WAITS, allocated, 0)).isTrue();
            actor.ends();
        }
        return actor;
    }

    private void measureKept(long mib) {
        assertThat(gate.needsCollection()).isTrue();
        gate.collected(mib * MIB, now);
    }

    private List<Replica> lackingHeap() {
        return replicas.values().stream()
                .filter(it -> it.actor != null && it.actor.lacksHeap())
                .toList();
    }

    @Test
    void actorsThatGetTheirFirstMessageTogetherLoadOnlyTheModelsThatFit() {
        Replica first = loaded("job", 40);

        List<Replica> loading = batch(9, "job", Activity.WAITS, 40);
        assertThat(loading).hasSize(3);
        assertThat(lackingHeap()).as("nothing is measured yet").isEmpty();
        loading.forEach(Replica::ends);
        measureKept(170);

        assertThat(batch(6, "job", Activity.WAITS, 40)).isEmpty();
        assertThat(lackingHeap()).hasSize(6);
        assertThat(first.begins("job", Activity.WAITS, 0, 0)).isTrue();
        assertThat(gate.kept()).isEqualTo(new KeptHeap.Measured(40 * MIB, 160 * MIB));
        assertThat(gate.read().heapLimit()).isEqualTo(4);
    }

    @Test
    void anActorThatEndsLeavesItsRoomToOneThatLacksIt() {
        Replica first = loaded("job", 100);
        measureKept(110);
        assertThat(batch(1, "job", Activity.WAITS, 100)).isEmpty();
        Replica second = lackingHeap().getFirst();

        gate.remove(requireNonNull(first.actor));

        assertThat(second.wakes).isOne();
        assertThat(second.begins("job", Activity.WAITS, 100, 0)).isTrue();
    }

    @Test
    void aModelCountsWhicheverMessagesCameBeforeIt() {
        Replica first = loaded("ping", 0);
        List<Replica> others = batch(5, "ping", Activity.WAITS, 0);
        others.forEach(Replica::ends);
        first.begins("job", Activity.WAITS, 100, 0);
        first.ends();
        first.begins("other job", Activity.WAITS, 0, 0);
        first.ends();
        measureKept(110);

        assertThat(others.get(0).begins("job", Activity.WAITS, 100, 0)).isFalse();
        assertThat(others.get(1).begins("other job", Activity.WAITS, 100, 0)).isFalse();
    }

    @Test
    void theGarbageOfAFirstMessageHoldsNoActorBack() {
        loaded("job", 100);
        measureKept(0);

        assertThat(batch(9, "job", Activity.WAITS, 0)).hasSize(9);
        assertThat(gate.kept()).isEqualTo(KeptHeap.Measured.NONE);
    }

    @Test
    void aModelThatAllShareCountsOnce() {
        loaded("job", 70);
        measureKept(80);
        batch(1, "job", Activity.WAITS, 0).getFirst().ends();

        assertThat(batch(9, "job", Activity.WAITS, 0)).hasSize(9);
        assertThat(gate.kept()).isEqualTo(new KeptHeap.Measured(0, 70 * MIB));
    }

    @Test
    void jobsThatAllAllocateAlikeKeepNothing() {
        areActors = true;
        oneByOne(2, "job", 0, 30);

        assertThat(gate.needsCollection()).isFalse();
    }

    @Test
    void aPoolsOwnSizeAndDeclaredMemoryAreKnownToFit() {
        pool = new FirstJobs(3);
        loaded("job", 100);
        measureKept(110);
        assertThat(batch(9, "job", Activity.WAITS, 0)).hasSize(2);

        gate.setMemoryDeclared(true);
        assertThat(batch(9, "job", Activity.WAITS, 0)).hasSize(9);
    }

    @Test
    void furtherActorsWaitWhileTheVeryFirstJobFillsTheHeap() {
        areActors = true;
        cores = 16;
        Replica first = batch(1, "job", Activity.COMPUTES, 1).getFirst();
        for (int i = 0; i < 10; i++) {
            assertThat(computing(1)).isEmpty();
            first.bytes += MIB;
            pass(50);
        }

        first.cpuShare = 0;
        pass(1_000);
        assertThat(computing(1)).as("it has had no processor").isEmpty();
        first.cpuShare = 1;
        pass(300);
        assertThat(computing(3)).hasSize(3);
    }

    @Test
    void withoutTheGuardItOnlyMeasures() {
        gate = new JobGate(new JobGate.Node(new Probe(), false));
        gate.setJobsPerCore(1);

        assertThat(batch(10, "job", Activity.COMPUTES, 30)).hasSize(10);
    }
}

package io.swell.handle.statistics;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.SimulatedCalls;
import io.swell.handle.routing.SimulatedCalls.Work;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.testsupport.Seeds;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls of 10 ms go to a warm replica, which a cold one joins. */
final class SlowStartTest {

    private static final Work CALL = new Work(10 * MILLI, false);

    private static final class Pair {
        final SimulatedCalls swell = new SimulatedCalls();
        final ReplicaLoad cold;
        int slowness;
        boolean coldFails;
        long timeout = 60 * SECOND;
        int atCold;
        int mostAtCold;
        int answered;
        int failed;

        Pair(int slots, int maxQueued, int timesSlower, boolean warmsUp) {
            slowness = timesSlower;
            swell.maxQueued = maxQueued;
            swell.run(2, slots);
            cold = swell.replicas().get(1);
            swell.atReplica = (replica, work) -> replica == 0 ? work : atCold(work);
            cold.setNodeState(NodeState.UNREACHABLE);
            steady(50, 3);
            cold.setNodeState(NodeState.REACHABLE);
            cold.setWarming(warmsUp);
        }

        Pair(int slots, int timesSlower) {
            this(slots, -1, timesSlower, true);
        }

        private Work atCold(Work work) {
            atCold++;
            mostAtCold = Math.max(mostAtCold, cold.reserved());
            return new Work(work.nanos() * slowness, coldFails);
        }

        /** Returns the cold replica's share of the calls. */
        double steady(int perSecond, int seconds) {
            atCold = 0;
            for (int i = 0; i < perSecond * seconds; i++) {
                swell.clock.after(i * SECOND / perSecond, () -> call(() -> {}));
            }
            swell.clock.run();
            return (double) atCold / (perSecond * seconds);
        }

        /** The answers that so many clients get in five seconds. */
        int throughput(int clients) {
            answered = 0;
            for (int i = 0; i < clients; i++) {
                callUntil(swell.clock.now + 5 * SECOND);
            }
            swell.clock.run();
            return answered;
        }

        private void callUntil(long end) {
            if (swell.clock.now < end) {
                call(() -> callUntil(end));
            }
        }

        void call(Runnable then) {
            swell.call(0, CALL, 0, timeout, outcome -> {
                answered++;
                failed += outcome instanceof RequestOutcome.Failure ? 1 : 0;
                then.run();
            });
        }

        void burst(int calls) {
            for (int i = 0; i < calls; i++) {
                call(() -> {});
            }
            swell.clock.run();
        }
    }

    @Test
    void aColdReplicaGetsFewCallsOneAtATimeAndMoreAsItGetsFaster() {
        Pair pair = new Pair(50, 10);
        assertThat(pair.steady(100, 10)).isBetween(0.02, 0.1);
        assertThat(pair.mostAtCold).isEqualTo(1);
        pair.slowness = 3;
        assertThat(pair.steady(100, 10)).isBetween(0.1, 0.3);
        pair.slowness = 1;
        assertThat(pair.steady(3_000, 2)).isBetween(0.45, 0.55);
    }

    @Test
    void aNearlyWarmReplicaGetsMostCallsOfALightLoadUntilItIsWarm() {
        Pair pair = new Pair(5, 1);
        assertThat(pair.steady(50, 20)).isBetween(0.8, 0.95);

        pair.cold.setWarming(false);
        assertThat(pair.steady(50, 20)).isBetween(0.4, 0.6);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.4, 0.6", "4, 0.02, 0.2"})
    void longCallsGoToANewReplicaByItsSpeedFromTheFirstMinuteOn(int slowness, double least, double most) {
        SimulatedCalls swell = new SimulatedCalls();
        swell.run(2, 200);
        ReplicaLoad cold = swell.replicas().get(1);
        cold.setNodeState(NodeState.UNREACHABLE);
        cold.setWarming(true);
        swell.clock.after(60 * SECOND, () -> cold.setNodeState(NodeState.REACHABLE));
        int[] calls = new int[2];
        swell.atReplica = (replica, work) -> {
            calls[replica] += swell.clock.now >= 60 * SECOND ? 1 : 0;
            return new Work(work.nanos() * (replica == 1 ? slowness : 1), false);
        };
        SplittableRandom random = new SplittableRandom(1);
        for (long at = 0; at < 120 * SECOND; at += 100 * MILLI) {
            Work work = new Work(Math.round(4e9 * (1 + random.nextExponential())), false);
            swell.clock.after(at, () -> swell.call(0, work, 0, 600 * SECOND, outcome -> {}));
        }
        swell.clock.run();

        assertThat((double) calls[1] / (calls[0] + calls[1])).isBetween(least, most);
    }

    @Test
    void aShortQueueWaitsForTheWarmReplica() {
        Pair pair = new Pair(5, 20);
        pair.burst(12);
        assertThat(pair.atCold).isEqualTo(1);
    }

    @Test
    void noSlotStaysFreeBesideWaitingCallsForMoreThanHalfASecond() {
        Pair pair = new Pair(50, 1);
        for (int i = 0; i < 100; i++) {
            pair.swell.call(i % 3, new Work(10 * SECOND, false), i % 2, 60 * SECOND, outcome -> {});
        }
        pair.swell.clock.after(
                510 * MILLI, () -> assertThat(pair.cold.reserved()).isEqualTo(50));
        pair.swell.clock.run();
    }

    @Test
    void noCallIsRejectedWhileAColdSlotIsFree() {
        Pair pair = new Pair(5, 1, 20, true);
        pair.burst(11);
        assertThat(pair.failed).isZero();
    }

    @Test
    void withoutAWarmReplicaNoCallWaits() {
        Pair pair = new Pair(5, 1);
        pair.swell.replicas().get(0).drains();
        pair.burst(5);
        assertThat(pair.mostAtCold).isEqualTo(5);
    }

    @Test
    void throughputUnderOverloadIsThatWithoutAWarmUp() {
        Seeds.check(50, random -> {
            int slots = random.nextInt(1, 20);
            int slowness = random.nextInt(1, 6);
            int clients = random.nextInt(2 * slots, 6 * slots);
            assertThat((double) new Pair(slots, slowness).throughput(clients))
                    .isGreaterThan(0.95 * new Pair(slots, -1, slowness, false).throughput(clients));
        });
    }

    @Test
    void coldCallsMakeNoOutlierButFailuresDo() {
        Pair pair = new Pair(5, 10);
        pair.steady(100, 20);
        pair.cold.setWarming(false);
        pair.slowness = 1;
        pair.steady(100, 5);
        assertThat(pair.swell.events).isEmpty();

        pair.cold.setWarming(true);
        pair.coldFails = true;
        pair.steady(100, 5);
        assertThat(pair.swell.events).contains(CallEvent.OUTLIER_FAILING);
    }

    @Test
    void aTrialCountsTheErrorsOfAColdReplicaButNotItsTimeouts() {
        Pair pair = new Pair(5, 10);
        CallCounts counts = new CallCounts();
        pair.cold.countIn(counts);
        pair.timeout = 50 * MILLI;
        pair.steady(100, 2);
        assertThat(pair.failed).isPositive();
        assertThat(counts.failed()).isZero();

        pair.slowness = 1;
        pair.coldFails = true;
        pair.steady(100, 2);
        assertThat(counts.failed()).isPositive();
    }

    @Test
    void keysMoveGraduallyAndNeverBack() {
        Pair pair = new Pair(5, 10);
        Set<Integer> first = keysAtCold(pair);
        pair.slowness = 2;
        Set<Integer> later = keysAtCold(pair);
        pair.slowness = 10;
        assertThat(keysAtCold(pair)).containsAll(later);
        pair.cold.setWarming(false);
        pair.slowness = 1;

        assertThat(first).hasSizeBetween(25, 75);
        assertThat(later).containsAll(first).hasSizeGreaterThan(3 * first.size() / 2);
        assertThat(keysAtCold(pair)).containsAll(later).hasSizeBetween(170, 230);
    }

    private static Set<Integer> keysAtCold(Pair pair) {
        Set<Integer> keys = new HashSet<>();
        for (int key = 0; key < 400; key++) {
            int before = pair.atCold;
            pair.swell.call(0, CALL, "customer-" + key, 0, SECOND, outcome -> {});
            pair.swell.clock.run();
            if (pair.atCold > before) {
                keys.add(key);
            }
        }
        return keys;
    }

    @Test
    void keysFindTheirCacheAsOftenAsWithoutAWarmUp() {
        Seeds.check(20, random -> {
            long seed = random.nextLong();
            assertThat((double) misses(new SplittableRandom(seed), true))
                    .isLessThan(1.02 * misses(new SplittableRandom(seed), false));
        });
    }

    /** A replica joins others after 5 s, and is slow for 10 s. Each replica caches the keys that it has seen. */
    private static int misses(SplittableRandom random, boolean warmsUp) {
        SimulatedCalls swell = new SimulatedCalls();
        swell.run(random.nextInt(2, 5), 5);
        ReplicaLoad cold = swell.replicas().get(0);
        cold.setNodeState(NodeState.UNREACHABLE);
        cold.setWarming(warmsUp);
        swell.clock.after(5 * SECOND, () -> cold.setNodeState(NodeState.REACHABLE));
        swell.clock.after(19 * SECOND, () -> cold.setWarming(false));
        Set<String> cached = new HashSet<>();
        swell.atReplica = (replica, work) -> {
            cached.add(replica + " " + work.nanos());
            return new Work(work.nanos() * (replica == 0 && swell.clock.now < 15 * SECOND ? 4 : 1), false);
        };
        int keys = random.nextInt(50, 500);
        for (int i = 0; i < 3_000; i++) {
            int key = random.nextInt(keys);
            Work work = new Work(10 * MILLI + key, false); // its time tells the replica the key
            swell.clock.after(
                    random.nextLong(25 * SECOND),
                    () -> swell.call(0, work, "customer-" + key, 0, SECOND, outcome -> {}));
        }
        swell.clock.run();
        return cached.size();
    }
}

package io.swell.handle.routing;

import static io.swell.handle.routing.DrivenHandle.MILLI;
import static io.swell.handle.routing.DrivenHandle.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.replicas.KeyedChoice;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.SimulatedCalls.Work;
import io.swell.shared.protocol.RequestOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** 1,000 keys on 10 replicas with 8 slots, in simulated time. A request takes 100 ms on average. */
class KeyedCallsTest {

    private static final int KEYS = 1_000;
    private static final int REPLICAS = 10;
    private static final int CALLS = 20_000;

    /** @param atHome share of the calls that ran at the first replica of their key */
    private record Result(double atHome, double busiestToMean, double meanWaitMillis) {}

    @Test
    void oneMoreReplicaTakesOnlyItsShareOfTheKeys() {
        List<String> moved = IntStream.range(0, KEYS)
                .filter(key -> home("tenant-" + key, REPLICAS) != home("tenant-" + key, REPLICAS + 1))
                .mapToObj(key -> "tenant-" + key)
                .toList();

        assertThat(moved).hasSizeBetween(50, 150).allMatch(key -> home(key, REPLICAS + 1) == REPLICAS);
    }

    @Test
    void callsGoToTheReplicaOfTheirKey() {
        assertThat(run(0.4, 0, true).atHome()).isGreaterThan(0.95);
        assertThat(run(0.4, 0, false).atHome()).isLessThan(0.15);
    }

    @Test
    void aHotKeySpreadsAndDelaysNoOther() {
        assertThat(run(0.4, 0.5, true).busiestToMean()).isLessThan(1.5);
        assertThat(run(0.95, 0.5, true).meanWaitMillis())
                .isLessThan(1.1 * run(0.95, 0.5, false).meanWaitMillis());
    }

    @Test
    void aSingleKeyStaysAtOneReplicaWhileThatIsIdle() {
        List<ReplicaLoad> replicas = Loads.replicas(REPLICAS);
        for (int i = 0; i < 1_000; i++) {
            ReplicaLoad chosen = new KeyedChoice(replicas, "only").reserve(8, any -> true);
            assertThat(chosen).isSameAs(replicas.get(home("only", REPLICAS)));
            replicas.get(home("only", REPLICAS)).release();
        }
    }

    @Test
    void keysKeepTheirReplicasUnderOverloadWithoutLongerWaits() {
        Result keyed = run(1.2, 0, true);

        assertThat(keyed.atHome()).isGreaterThan(0.7);
        assertThat(keyed.meanWaitMillis()).isLessThan(1.1 * run(1.2, 0, false).meanWaitMillis());
    }

    private static int home(String key, int count) {
        List<ReplicaLoad> replicas = Loads.replicas(count);
        return replicas.indexOf(new KeyedChoice(replicas, key).first(any -> true));
    }

    /** @param load share of all slots that the calls need */
    private static Result run(double load, double hotShare, boolean isKeyed) {
        SplittableRandom random = new SplittableRandom(1);
        SimulatedCalls calls = new SimulatedCalls();
        calls.run(REPLICAS, 8);
        Map<Work, Integer> homes = new HashMap<>();
        List<Integer> chosen = new ArrayList<>();
        List<Long> waits = new ArrayList<>();
        int[] atHome = {0};
        calls.atReplica = (replica, work) -> {
            chosen.add(replica);
            atHome[0] += replica.equals(homes.get(work)) ? 1 : 0;
            return work;
        };
        long at = 0;
        for (int i = 0; i < CALLS; i++) {
            at += (long) (random.nextExponential() * 100 * MILLI / (load * REPLICAS * 8));
            boolean isHot = random.nextDouble() < hotShare;
            String key = isHot ? "hot" : "tenant-" + random.nextInt(KEYS);
            Work work = new Work((long) (random.nextExponential() * 100 * MILLI), false);
            homes.put(work, home(key, REPLICAS));
            long arrived = at;
            int handle = i % 3;
            @Nullable String given = isKeyed ? key : null;
            calls.clock.after(
                    at,
                    () -> calls.call(handle, work, given, 0, 600 * SECOND, outcome -> {
                        assertThat(outcome).isInstanceOf(RequestOutcome.Completed.class);
                        if (!isHot) {
                            waits.add(calls.clock.now - arrived - work.nanos());
                        }
                    }));
        }
        calls.clock.run();
        assertThat(chosen).hasSize(CALLS);
        long busiest = IntStream.range(0, REPLICAS)
                .mapToLong(
                        replica -> chosen.stream().filter(it -> it == replica).count())
                .max()
                .orElseThrow();
        Result result = new Result(
                (double) atHome[0] / CALLS,
                (double) busiest * REPLICAS / CALLS,
                waits.stream().mapToLong(it -> it).average().orElseThrow() / MILLI);
        System.out.println("load " + load + ", hot " + hotShare + ", keyed " + isKeyed + ": " + result);
        return result;
    }
}

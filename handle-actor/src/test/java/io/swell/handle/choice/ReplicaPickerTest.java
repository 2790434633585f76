package io.swell.handle.choice;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.handle.queue.Call;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.routing.Loads;
import io.swell.shared.probes.NodeState;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaPickerTest {

    private static final int MAX = 4;
    private static final long NOW = 1_000;

    private final RandomGenerator random = new SplittableRandom(7);

    @Test
    void choosesNoReplicaIfNoneRuns() {
        assertThat(Loads.pick(Loads.table(MAX, List.of()), NOW, random)).isEmpty();
    }

    @ParameterizedTest(name = "the only one of {0} with room is found")
    @ValueSource(ints = {1, 2, 3, 5, 50, 1000})
    void findsTheOnlyReplicaWithRoom(int count) {
        List<ReplicaLoad> replicas = Loads.replicas(count);
        replicas.forEach(replica -> Loads.fill(replica, MAX));
        ReplicaLoad free = replicas.get(count / 2);
        free.release();
        RunningReplicas table = Loads.table(MAX, replicas);

        assertThat(Loads.pick(table, NOW, random)).containsSame(free);
        assertThat(free.reserved()).as("the slot is taken").isEqualTo(MAX);
        assertThat(Loads.pick(table, NOW, random)).isEmpty();
    }

    @Test
    void aCallInACycleFindsASpareSlotAfterTheSlotsWereCutBelowTheRunningCalls() {
        List<ReplicaLoad> one = Loads.replicas(1);
        Loads.fill(one.get(0), 40);
        RunningReplicas before = Loads.table(40, one);
        RunningReplicas cut = new RunningReplicas(
                2,
                before.availability(),
                "",
                Loads.table(MAX, one).limits(),
                one,
                before.line(),
                before.history(),
                null);
        CallChain cycle = CallChain.NONE.through("a").withCycle("a → a");
        Call back = new Call("back", CallContext.NONE, cycle, false, outcome -> {}, NOW, 1_000);

        assertThat(Loads.pick(cut, NOW, random)).isEmpty();
        assertThat(ReplicaPicker.pick(cut, back, 0, NOW, random)).isEqualTo(new ReplicaPicker.Slot(one.get(0)));
    }

    @Test
    void prefersTheLessLoadedOfTwo() {
        List<ReplicaLoad> two = Loads.replicas(2);
        Loads.fill(two.get(0), 2);
        for (int i = 0; i < 2; i++) {
            assertThat(Loads.pick(Loads.table(MAX, two), NOW, random)).containsSame(two.get(1));
        }
    }

    @Test
    void usesEveryReplica() {
        List<ReplicaLoad> replicas = Loads.replicas(10);
        RunningReplicas table = Loads.table(1_000, replicas);
        for (int i = 0; i < 1_000; i++) {
            Loads.pick(table, NOW, random);
        }
        assertThat(replicas)
                .allSatisfy(replica -> assertThat(replica.reserved()).isBetween(90, 110));
    }

    @Test
    void sharesEvenlyAmongTheReplicasWithRoom() {
        List<ReplicaLoad> replicas = Loads.replicas(4);
        Loads.fill(replicas.get(1), 1_000);
        RunningReplicas table = Loads.table(1_000, replicas);
        for (int i = 0; i < 900; i++) {
            Loads.pick(table, NOW, random);
        }
        assertThat(List.of(replicas.get(0), replicas.get(2), replicas.get(3)))
                .allSatisfy(replica -> assertThat(replica.reserved()).isBetween(280, 320));
    }

    /** In random states, a chosen replica has room, and none is chosen only if none has room. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void neverRoutesToAReplicaWithoutRoom(long seed) {
        RandomGenerator chance = new SplittableRandom(seed);
        for (int round = 0; round < 2_000; round++) {
            List<ReplicaLoad> replicas = Loads.replicas(chance.nextInt(12));
            replicas.forEach(replica -> disturb(replica, chance));
            List<ReplicaLoad> withRoom =
                    replicas.stream().filter(r -> r.hasRoom(MAX, NOW)).toList();

            Optional<ReplicaLoad> chosen = Loads.pick(Loads.table(MAX, replicas), NOW, chance);

            assertThat(chosen.isPresent()).as("round %d", round).isEqualTo(!withRoom.isEmpty());
            chosen.ifPresent(replica -> assertThat(withRoom).contains(replica));
        }
    }

    private static void disturb(ReplicaLoad replica, RandomGenerator chance) {
        Loads.fill(replica, chance.nextInt(MAX + 1));
        switch (chance.nextInt(6)) {
            case 0 -> replica.drains();
            case 1 -> replica.setNodeState(NodeState.UNREACHABLE);
            case 2 -> replica.pause().refused(NOW - 5, 10, 10);
            case 3 -> replica.pause().refused(NOW - 50, 10, 10);
            default -> {
                // only its load limits its requests
            }
        }
    }
}

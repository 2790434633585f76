package io.swell.handle.choice;

import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.statistics.SlowStart;
import io.swell.shared.balancing.Destination;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a replica for a request: draws replicas at random until two with a free slot are found; if there are few, it
 * checks all. The one with fewer reserved slots gets the request, unless its node is busy and {@link Destination} knows an idler one
 * (docs/development/adr/0040-routing-by-two-choices.md).
 *
 * <p>Nodes run different numbers of replicas, so an even spread over replicas would leave full nodes beside idle ones.
 * Each successful answer reports its node's load: the open calls of all deployments, weighted by their CPU use, plus
 * the JVM's other CPU use. A JVM that gets less than one answer from a node in 10 s gains little from that.
 */
final class PowerOfTwoChoices {

    private static final int DRAWS = 4;

    private record Fitting(List<ReplicaLoad> replicas, Predicate<ReplicaLoad> test) implements Destination.Candidates {
        @Override
        public int size() {
            return replicas.size();
        }

        @Override
        public Destination get(int index) {
            return replicas.get(index).destination();
        }

        @Override
        public boolean fits(int index) {
            return !replicas.get(index).isWarming() && test.test(replicas.get(index));
        }

        @Override
        public int calls(int index) {
            return replicas.get(index).reserved();
        }
    }

    private PowerOfTwoChoices() {}

    /** Reserves a slot at a replica that fits and has fewer than {@code max} reserved; null if there is none. */
    static @Nullable ReplicaLoad reserve(
            List<ReplicaLoad> replicas, int max, Predicate<ReplicaLoad> fits, long nowNanos, RandomGenerator random) {
        while (!replicas.isEmpty()) {
            ReplicaLoad chosen = replicas.size() > DRAWS ? draw(replicas, fits, random) : null;
            if (chosen == null) {
                chosen = search(replicas, fits, random);
            }
            if (chosen != null) {
                chosen = orIdler(chosen, replicas, fits, nowNanos, random);
            }
            if (chosen == null || chosen.tryReserve(max)) {
                return chosen;
            }
            // another handle took the slot in between: try again
        }
        return null;
    }

    /** The chosen replica, unless its node is busy and one on an idler node fits. */
    static ReplicaLoad orIdler(
            ReplicaLoad chosen,
            List<ReplicaLoad> replicas,
            Predicate<ReplicaLoad> fits,
            long nowNanos,
            RandomGenerator random) {
        int idler = chosen.destination().mayBeBusy(nowNanos)
                ? chosen.destination().idlerAmong(new Fitting(replicas, fits), nowNanos, random)
                : Destination.STAY;
        return idler == Destination.STAY ? chosen : replicas.get(idler);
    }

    private static @Nullable ReplicaLoad draw(
            List<ReplicaLoad> replicas, Predicate<ReplicaLoad> fits, RandomGenerator random) {
        ReplicaLoad first = null;
        for (int i = 0; i < DRAWS; i++) {
            ReplicaLoad candidate = replicas.get(random.nextInt(replicas.size()));
            if (candidate == first || !fits.test(candidate)) {
                continue;
            }
            if (first != null) {
                return lessLoaded(first, candidate, random);
            }
            first = candidate;
        }
        return null;
    }

    /** Draws two of the replicas with a free slot, each pair with equal probability, in one pass. */
    private static @Nullable ReplicaLoad search(
            List<ReplicaLoad> replicas, Predicate<ReplicaLoad> fits, RandomGenerator random) {
        ReplicaLoad first = null;
        ReplicaLoad second = null;
        int withRoom = 0;
        for (ReplicaLoad candidate : replicas) {
            if (!fits.test(candidate)) {
                continue;
            }
            withRoom++;
            int place = withRoom <= 2 ? withRoom - 1 : random.nextInt(withRoom);
            if (place == 0) {
                first = candidate;
            } else if (place == 1) {
                second = candidate;
            }
        }
        if (first == null || second == null) {
            return first;
        }
        return random.nextBoolean() ? lessLoaded(first, second, random) : lessLoaded(second, first, random);
    }

    private static ReplicaLoad lessLoaded(ReplicaLoad first, ReplicaLoad second, RandomGenerator random) {
        int more = second.reserved() - first.reserved();
        SlowStart start = second.score().slowStart();
        return more < 0 || (more == 0 && start != null && start.winsTie(random.nextDouble())) ? second : first;
    }
}

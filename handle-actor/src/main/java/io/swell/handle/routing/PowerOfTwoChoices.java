package io.swell.handle.routing;

import io.swell.handle.routing.RunningReplicas.Tried;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a replica for a request: draws replicas at random until two with a free slot are found; if there are few, it
 * checks all. The one with fewer reserved slots gets the request (docs/adr/0040-routing-by-two-choices.md).
 */
public final class PowerOfTwoChoices {

    private static final int DRAWS = 4;

    private PowerOfTwoChoices() {}

    /**
     * A replica with a reserved slot, which the caller must release; empty if none is free. Never a replica that drains,
     * has just refused a request, cannot be reached or has had an attempt of the same call.
     */
    public static Optional<ReplicaLoad> choose(
            RunningReplicas running, PendingRequest request, long nowNanos, RandomGenerator random) {
        int spare = request.chain().spareSlots();
        int max = (int) Math.min(Integer.MAX_VALUE, (long) running.limits().maxOngoingRequests() + spare);
        Predicate<ReplicaLoad> fits =
                replica -> (spare == 0 ? replica.hasRoom(max, nowNanos) : replica.hasSpareRoom(max, nowNanos))
                        && !request.hasTried(replica);
        Tried tried = running.tried();
        Optional<ReplicaLoad> chosen = tried != null && tried.share().isDue()
                ? reserve(tried.replicas(), max, fits, random)
                : Optional.empty();
        boolean isTried = chosen.isPresent();
        if (chosen.isEmpty() && running.history().hasOutliers()) {
            chosen = reserve(
                            running.replicas(),
                            max,
                            fits.and(replica -> !replica.score().isAvoided(nowNanos)),
                            random)
                    .or(() ->
                            reserve(running.replicas(), max, fits.and(lastResort(running, request, nowNanos)), random));
        } else if (chosen.isEmpty()) {
            chosen = reserve(running.replicas(), max, fits, random);
        }
        if (tried != null && chosen.isPresent()) {
            tried.share().given(isTried);
        }
        return chosen;
    }

    /**
     * The outliers to use when no other replica has room. A slow one is better than waiting. A failing one would empty the
     * queue with its failures, so it is only used if there is no other replica to wait for.
     */
    private static Predicate<ReplicaLoad> lastResort(RunningReplicas running, PendingRequest request, long nowNanos) {
        Predicate<ReplicaLoad> works = replica -> !replica.score().isFailing(nowNanos);
        boolean canWait = running.replicas().stream()
                .anyMatch(works.and(replica -> replica.isUsable() && !request.hasTried(replica)));
        return canWait ? works : replica -> true;
    }

    private static Optional<ReplicaLoad> reserve(
            List<ReplicaLoad> replicas, int max, Predicate<ReplicaLoad> fits, RandomGenerator random) {
        while (!replicas.isEmpty()) {
            ReplicaLoad chosen = replicas.size() > DRAWS ? draw(replicas, fits, random) : null;
            if (chosen == null) {
                chosen = search(replicas, fits, random);
            }
            if (chosen == null) {
                return Optional.empty();
            }
            if (chosen.tryReserve(max)) {
                return Optional.of(chosen);
            }
            // another handle took the slot in between: try again
        }
        return Optional.empty();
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
                return lessLoaded(first, candidate);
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
        return random.nextBoolean() ? lessLoaded(first, second) : lessLoaded(second, first);
    }

    private static ReplicaLoad lessLoaded(ReplicaLoad first, ReplicaLoad second) {
        return second.reserved() < first.reserved() ? second : first;
    }
}

package io.swell.shared.load;

import io.swell.shared.id.DeploymentId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts service times by deployment until they are taken. Thread-safe; an idle deployment needs no memory. */
public final class ServiceTally {

    /** Index of the sum in microseconds, after the buckets. */
    private static final int SUM = WaitHistogram.BUCKETS;

    private final Map<DeploymentId, long[]> deployments = new ConcurrentHashMap<>();

    /** Counts requests that have each used a replica for this long. */
    public void count(DeploymentId deployment, long nanos, int requests) {
        deployments.compute(deployment, (id, known) -> {
            long[] cells = known == null ? new long[SUM + 1] : known;
            cells[WaitHistogram.bucket(nanos)] += requests;
            cells[SUM] += requests * nanos / 1_000;
            return cells;
        });
    }

    /** Everything that was counted since the last call. For one reader. */
    public List<ServiceTimes> take() {
        List<ServiceTimes> taken = new ArrayList<>();
        for (DeploymentId deployment : Set.copyOf(deployments.keySet())) {
            long[] cells = Objects.requireNonNull(deployments.remove(deployment));
            int used = SUM;
            while (cells[used - 1] == 0) {
                used--;
            }
            int[] counts = Arrays.stream(cells, 0, used)
                    .mapToInt(count -> (int) Math.min(Integer.MAX_VALUE, count))
                    .toArray();
            taken.add(new ServiceTimes(deployment, cells[SUM] / 1e6, counts));
        }
        return taken;
    }
}

package io.swell.replica.heap;

import io.swell.shared.config.ReplicaHostSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;

/**
 * Estimates the live heap and each replica's part of it, and decides when a collection is worth its pause. Pure; sizes are bytes.
 *
 * <p>The heap after an ordinary collection includes old garbage, and may show a cache of 30 % as 99 %. So such a reading only lowers the
 * estimate. It is raised by a complete collection, by the growth across a start, and, where no complete one is to be had, by a heap that
 * stays full through many collections.
 */
public final class HeapBook {

    /**
     * The heap after a collection.
     *
     * @param isComplete whether no garbage was left
     */
    public record Collected(long bytes, boolean isComplete) {}

    /** @param each of a further actor, beside {@code all} of the present ones */
    private record Kept(long each, long all) {}

    /** Shares of the heap that starts must allocate to be measured: immediately, or once no more follow. */
    private static final double LARGE = 0.05;

    private static final double NOTABLE = 0.01;

    /** Loading the classes of a first replica allocates about this much. */
    private static final long NOISE = 4L * HostHeap.MIB;

    /** Any start may allocate this much, for its actors and reports. Thousands of small starts must not add up to a large one. */
    private static final long OF_ANY_START = HostHeap.MIB;

    /** The first reading may include this much garbage of the JVM's start. */
    private static final long GARBAGE_OF_START = 16L * HostHeap.MIB;

    private static final double WORTH_CONFIRMING = 0.7;
    private static final int SHORTEST_PAUSE_SECONDS = 2;
    private static final int LONGEST_PAUSE_SECONDS = 120;

    /** Collectors clear old garbage before it fills the heap, and are done within so many seconds with a collection. */
    private static final int PERSISTENT = 16;

    /** A node that has not collected for so many seconds makes little garbage, so its latest reading may be far behind a leak. */
    private static final int QUIET_SECONDS = 5;

    /** About the time that a pool needs to start another node. A collector stalls at nine tenths, which a fast leak reaches sooner. */
    private static final int REPLACEMENT_SECONDS = 60;

    private final long max;
    private long own;
    private final Growth growth = new Growth(REPLACEMENT_SECONDS);
    private final Deque<Long> latest = new ArrayDeque<>();
    /** What all replicas of each deployment took to start. */
    private final Map<DeploymentId, Long> taken = new HashMap<>();
    /** What the actors of each deployment keep after their first messages. */
    private final Map<DeploymentId, Kept> kept = new HashMap<>();

    /** What the threads of each deployment have allocated in starts that are not measured yet. */
    private final Map<DeploymentId, Long> unmeasured = new HashMap<>();

    /** How many of each deployment's starts have ended, and are not in {@link #taken} yet. */
    private final Map<DeploymentId, Integer> endedUnmeasured = new HashMap<>();

    /** What all threads have allocated in such starts, since a start may use others. */
    private long allocated;

    /** The part of that beyond {@link #OF_ANY_START} for each. */
    private long excess;

    private int endedSinceReading;

    /** What small starts have allocated since the latest collection, and may have kept. */
    private long ofSmallStarts;

    private long beforeStarts;
    private long live;
    private int pauseSeconds = SHORTEST_PAUSE_SECONDS;
    private long waitedSeconds;
    private long secondsSinceReading;
    private long risePerSecond;
    private boolean canBeComplete;

    /** @param own what the process uses without replicas */
    public HeapBook(long max, long own) {
        this.max = max;
        this.live = own;
        this.own = own;
        latest.add(own);
    }

    /** Takes in a collection that the JVM has made by itself; at most one a second. */
    public void observe(Collected heap) {
        long kept = Math.max(0, Math.min(ofSmallStarts, heap.bytes() - latest.getLast()));
        ofSmallStarts = 0;
        live += kept;
        if (kept >= NOTABLE * max) {
            growth.excuse((double) live / max);
        }
        if (!heap.isComplete()) {
            risePerSecond = (heap.bytes() - latest.getLast()) / Math.max(1, secondsSinceReading);
        }
        secondsSinceReading = 0;
        latest.add(heap.bytes());
        if (latest.size() > PERSISTENT) {
            latest.remove();
        }
        if (heap.isComplete()) {
            live = heap.bytes();
        } else if (!canBeComplete) {
            live = Math.max(Math.min(live, heap.bytes()), lastingFill());
        } else {
            live = Math.min(live, heap.bytes());
        }
        own = Math.min(own, live);
        if (unmeasured.values().stream().allMatch(bytes -> bytes < NOTABLE * max)) {
            growth.observe((double) live / max);
        }
    }

    /**
     * The least of the latest readings if all show a full heap, or else 0. It proves little: a concurrent collector that lacks CPU time ends
     * each cycle with much new garbage.
     */
    private long lastingFill() {
        long floor = Collections.min(latest);
        return latest.size() == PERSISTENT && floor >= ReplicaHostSettings.FULL_HEAP * max ? floor : 0;
    }

    /**
     * Notes what starts have allocated since the last call. The first call for a start precedes it.
     *
     * @param byDeployment by the threads of each deployment that is starting
     * @param all by the whole process
     */
    public void starting(Map<DeploymentId, Long> byDeployment, long all) {
        if (unmeasured.isEmpty()) {
            beforeStarts = latest.getLast();
        }
        byDeployment.forEach((deployment, bytes) -> unmeasured.merge(deployment, bytes + 1, Long::sum));
        allocated += all;
        long largest = unmeasured.values().stream().max(Long::compare).orElse(0L);
        excess = Math.max(0, Math.max(largest - OF_ANY_START, excess + all - endedSinceReading * OF_ANY_START));
        if (excess == 0 && endedSinceReading > 0) {
            leaveToNextCollection();
        }
        endedSinceReading = 0;
    }

    /** The starts that have ended are too small for a size of their own. They count once the JVM has collected by itself. */
    private void leaveToNextCollection() {
        for (DeploymentId deployment : endedUnmeasured.keySet()) {
            ofSmallStarts += Objects.requireNonNullElse(unmeasured.remove(deployment), 0L);
        }
        endedUnmeasured.clear();
        allocated = 0;
        beforeStarts = latest.getLast();
    }

    /** A start has ended. Until it is measured it does not count, or the replicas before it would seem smaller. */
    public void started(DeploymentId deployment) {
        endedUnmeasured.merge(deployment, 1, Integer::sum);
        endedSinceReading++;
    }

    /** The share of the heap that was in use after the latest collection. It may include old garbage, but shows what calls hold at once. */
    public double fill() {
        return (double) latest.getLast() / max;
    }

    /** Whether so many bytes matter in this heap. */
    public boolean isNotable(long bytes) {
        return bytes >= Math.max((double) NOISE, NOTABLE * max);
    }

    /** Whether the starts so far must be measured before the next one. */
    public boolean hasLargeStarts() {
        return excess >= LARGE * max;
    }

    /**
     * To be called once a second while no replica starts; returns whether to collect now.
     *
     * @param canBeComplete whether a complete collection is to be had without a long pause
     */
    public boolean isCollectionDue(boolean canBeComplete) {
        this.canBeComplete = canBeComplete;
        growth.tick();
        if (isNotable(excess)) {
            return true;
        }
        leaveToNextCollection();
        forgetStarts();
        long unseenRise = ++secondsSinceReading < QUIET_SECONDS ? 0 : risePerSecond * secondsSinceReading;
        long upper = latest.getLast() + Math.max(0, unseenRise);
        boolean isInDoubt = upper - live >= NOTABLE * max
                || live >= ReplicaHostSettings.FULL_HEAP * max
                || pauseSeconds == SHORTEST_PAUSE_SECONDS;
        boolean isTime = ++waitedSeconds >= pauseSeconds || lastingFill() - live >= NOTABLE * max;
        return isTime && canBeComplete && upper >= WORTH_CONFIRMING * max && isInDoubt;
    }

    /** Takes in a collection that was asked for. Starts share the growth by what they have allocated. */
    public void measured(Collected heap) {
        long before = live;
        long grown = Math.max(0, Math.min(allocated, heap.bytes() - beforeStarts));
        double weights =
                unmeasured.values().stream().mapToDouble(Long::doubleValue).sum();
        unmeasured.forEach(
                (deployment, bytes) -> taken.merge(deployment, Math.round(grown * (bytes / weights)), Long::sum));
        live = Math.min(heap.bytes(), live + grown);
        if (grown >= NOTABLE * max) {
            growth.excuse((double) live / max);
        }
        // Each report visits them, and has only whole MiB.
        taken.values().removeIf(bytes -> bytes < OF_ANY_START / 2);
        forgetStarts();
        observe(heap);
        risePerSecond = grown > 0 ? 0 : (live - before) / Math.max(1, waitedSeconds);
        pauseSeconds = live - before >= NOTABLE * max
                ? SHORTEST_PAUSE_SECONDS
                : Math.min(LONGEST_PAUSE_SECONDS, 2 * pauseSeconds);
        waitedSeconds = 0;
    }

    private void forgetStarts() {
        unmeasured.clear();
        endedUnmeasured.clear();
        allocated = 0;
        excess = 0;
    }

    /**
     * A replica has ended. Its part counts as free, until a collection shows otherwise.
     *
     * @param left replicas of its deployment
     */
    public void ended(DeploymentId deployment, int left) {
        long part = taken.getOrDefault(deployment, 0L) / (left + 1);
        taken.computeIfPresent(deployment, (same, all) -> left == 0 ? null : all - part);
        live = Math.max(0, live - part);
        if (part > 0) {
            beforeStarts -= part;
            latest.add(Math.max(live, latest.removeLast() - part));
        }
    }

    /** The most of this heap that the deployment's actors can have kept after their first messages. */
    public long unexplained(Collected heap, DeploymentId deployment) {
        long ofStarts = taken.values().stream().mapToLong(Long::longValue).sum();
        return heap.bytes()
                - Math.max(0, own - GARBAGE_OF_START)
                - ofStarts
                - (allKept() - keptBy(deployment).all());
    }

    /** Sets what the deployment's actors keep after their first messages. It counts like their starts. */
    public void keeps(DeploymentId deployment, long each, long all) {
        long more = all - keptBy(deployment).all();
        kept.compute(deployment, (_, _) -> all == 0 ? null : new Kept(each, all));
        if (more > 0) {
            live = Math.max(live, Math.min(latest.getLast(), live + more));
        } else {
            live = Math.max(own, live + more);
        }
        if (more >= NOTABLE * max) {
            growth.excuse((double) live / max);
        }
    }

    public boolean hasKept(DeploymentId deployment) {
        return kept.containsKey(deployment);
    }

    /** What the actors of all deployments may keep, below the limit that placement uses. */
    public long mostKept() {
        return (long) (ReplicaHostSettings.FULL_HEAP * max) - live + allKept();
    }

    private Kept keptBy(DeploymentId deployment) {
        return kept.getOrDefault(deployment, new Kept(0, 0));
    }

    private long allKept() {
        return kept.values().stream().mapToLong(Kept::all).sum();
    }

    /** The estimates, given the number of each deployment's replicas whose start has ended. */
    public HostHeap report(ToIntFunction<DeploymentId> replicas, boolean isMeasuring, String otherLeak) {
        Map<String, Integer> sizes = new HashMap<>();
        taken.forEach((deployment, all) -> {
            int measured = replicas.applyAsInt(deployment) - endedUnmeasured.getOrDefault(deployment, 0);
            int each = mib(all / Math.max(1, measured));
            if (each > 0 && all >= NOTABLE / 2 * max) {
                sizes.put(deployment.name(), each);
            }
        });
        kept.forEach((deployment, its) -> {
            if (isNotable(its.each()) || its.all() >= LARGE * max) {
                sizes.merge(deployment.name(), mib(its.each()), Integer::sum);
            }
        });
        sizes.values().removeIf(each -> each == 0);
        String leak = growth.isLeak()
                ? "the live heap keeps growing, and is at " + mib(live) + " of " + mib(max) + " MiB"
                : otherLeak;
        return new HostHeap(mib(live), mib(Math.min(own, live)), mib(max), sizes, isMeasuring, leak);
    }

    private static int mib(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, Math.round((double) bytes / HostHeap.MIB));
    }
}

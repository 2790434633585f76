package io.swell.handle.replicas;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a replica for a call with a key, by rendezvous hashing with bounded loads. Each key orders the replicas by a hash of
 * both names, so all processes agree without a message, and one more replica takes only its own share of the keys.
 *
 * <p>A busy replica that has had more than its share of the recent calls is passed over, so a hot key spreads over the first few
 * of its order. The share counts calls, since the number of running requests is so small that chance would often exceed a bound.
 */
public final class KeyedChoice {

    /** Times the mean. */
    private static final double MOST_SHARE = 1.25;

    /** Calls by which a replica may exceed its share, for the time in which there have been few. */
    private static final int CHANCE = 16;

    /** Mean of calls per replica at which all counts are halved. */
    private static final int REMEMBERED = 256;

    private final List<ReplicaLoad> replicas;
    private final long key;
    private final double mean;

    public KeyedChoice(List<ReplicaLoad> replicas, String key) {
        this.replicas = replicas;
        this.key = hash(key);
        // A replica that warms up gets less than its share, so beside it all others would seem to exceed theirs.
        this.mean = Math.max(meanCalls(replicas, false), meanCalls(replicas, true));
    }

    private static double meanCalls(List<ReplicaLoad> replicas, boolean warming) {
        long calls = 0;
        int usable = 0;
        for (ReplicaLoad replica : replicas) {
            if (replica.isUsable() && replica.isWarming() == warming) {
                calls += replica.keyedCalls.get();
                usable++;
            }
        }
        return (double) calls / Math.max(1, usable);
    }

    /** The first of these replicas in the key's order, if possible one that is within its share; null if there are none. */
    public @Nullable ReplicaLoad first(Predicate<ReplicaLoad> among) {
        ReplicaLoad within = highest(key, replicas, replica -> !isOverShare(replica) && among.test(replica));
        return within != null ? within : highest(key, replicas, among);
    }

    /** Reserves a slot at the {@link #first} replica that fits. */
    public @Nullable ReplicaLoad reserve(int max, Predicate<ReplicaLoad> fits) {
        ReplicaLoad chosen = first(fits);
        while (chosen != null && !chosen.tryReserve(max)) {
            chosen = first(fits); // another handle took the slot in between
        }
        if (chosen != null) {
            chosen.keyedCalls.incrementAndGet();
            if (mean > REMEMBERED) {
                replicas.forEach(replica -> replica.keyedCalls.updateAndGet(calls -> calls / 2));
            }
        }
        return chosen;
    }

    private boolean isOverShare(ReplicaLoad replica) {
        return replica.reserved() > 0 && replica.keyedCalls.get() > MOST_SHARE * mean + CHANCE;
    }

    /** The first replica in a key's order, however busy it is. As in Akka, one that cannot be reached gives up its keys. */
    public static @Nullable ReplicaLoad homeOf(long key, List<ReplicaLoad> replicas) {
        return highest(mix(key), replicas, ReplicaLoad::isReachable);
    }

    private static @Nullable ReplicaLoad highest(long key, List<ReplicaLoad> replicas, Predicate<ReplicaLoad> among) {
        ReplicaLoad best = null;
        long bestWeight = Long.MIN_VALUE;
        for (ReplicaLoad replica : replicas) {
            long weight = mix(key ^ replica.nameHash);
            if (weight >= bestWeight && among.test(replica)) {
                best = replica;
                bestWeight = weight;
            }
        }
        return best;
    }

    /** A number from 0 to 1 that is the same for the key in all processes. */
    public static double lot(String key) {
        return (hash(key) >>> 11) * 0x1.0p-53;
    }

    /** FNV-1a. All processes must compute the same value. */
    static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return mix(hash);
    }

    /** The finalizer of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}

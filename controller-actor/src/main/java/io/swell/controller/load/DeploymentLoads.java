package io.swell.controller.load;

import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static java.util.Objects.requireNonNull;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.LoadCounters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The load of every deployment over all processes, updated entry by entry: columns of primitives, indexed by the
 * deployment's ordinal. A report changes a thousand deployments that are no longer in the processor's cache, so the
 * cost of an entry is the memory it must fetch: two neighbouring cache lines here, ten scattered ones with an object
 * per deployment.
 *
 * <p>The cluster-wide integral at {@code now} is the sum over processes of {@code I + c (now - a)}: the integral {@code
 * I} of the last entry, continued at its count {@code c} since its arrival {@code a}. Split into {@code sum(I) + now
 * sum(c) - sum(c a)} it costs three sums, however many processes there are. All are integers, so that adding and
 * subtracting leaves no rounding errors.
 */
final class DeploymentLoads {

    private final Map<String, DeploymentLoad> byName = new HashMap<>();
    /** Null for ordinals that are free. */
    private final List<@Nullable DeploymentLoad> byOrdinal = new ArrayList<>();

    private final BitSet vacant = new BitSet();
    /** Ordinals that no process uses any more, but that may be among the changes. */
    private final BitSet unused = new BitSet();
    /** Ordinals that were asked for by name, which are never freed. */
    private final BitSet kept = new BitSet();
    /** Rows of processes by ordinal. */
    private int[] rows = {};

    private int[] handles = {};
    private int[] queued = {};
    private int[] ongoing = {};
    private int[] missingOngoing = {};
    private long[] settledMicros = {};
    private long[] countTimesArrival = {};

    /** A column for each of the {@link LoadCounters}; those of present values stay empty. */
    private final long[][] counters = new long[LoadCounters.REPORTED][0];

    /** The deployment of that name, if it is known. */
    @Nullable
    DeploymentLoad named(String name) {
        return byName.get(name);
    }

    /** The deployment's ordinal; a new one if it was not known. */
    DeploymentLoad of(DeploymentId id) {
        DeploymentLoad known = byName.get(id.name());
        if (known == null) {
            known = new DeploymentLoad(id, place(), this);
            byName.put(id.name(), known);
            byOrdinal.set(known.ordinal(), known);
        }
        return known;
    }

    private int place() {
        int ordinal = vacant.nextSetBit(0);
        if (ordinal < 0) {
            ordinal = byOrdinal.size();
            byOrdinal.add(null);
            reserve(byOrdinal.size());
        }
        vacant.clear(ordinal);
        return ordinal;
    }

    /** As {@link #of}, but the ordinal is never freed. */
    DeploymentLoad keep(DeploymentId id) {
        DeploymentLoad load = of(id);
        kept.set(load.ordinal());
        return load;
    }

    /** The deployment may be forgotten once no process uses it. */
    void release(DeploymentId id) {
        DeploymentLoad load = byName.get(id.name());
        if (load != null) {
            load.removed();
            kept.clear(load.ordinal());
            unused.set(load.ordinal(), rows[load.ordinal()] == 0);
        }
    }

    /** A process has a row for the deployment. */
    void rowAdded(int ordinal) {
        rows[ordinal]++;
        unused.clear(ordinal);
    }

    /** A process has no row for it any more; its load no longer counts. */
    void rowRemoved(int ordinal) {
        if (--rows[ordinal] == 0 && !kept.get(ordinal)) {
            unused.set(ordinal);
        }
    }

    /** Frees the ordinals that no process uses. To be called only when all changes have been taken. */
    void forgetUnused() {
        unused.andNot(kept);
        unused.stream().forEach(this::forget);
        unused.clear();
    }

    private void forget(int ordinal) {
        byName.remove(id(ordinal).name());
        byOrdinal.set(ordinal, null);
        vacant.set(ordinal);
        settledMicros[ordinal] = 0;
        countTimesArrival[ordinal] = 0;

        for (int counter = QUEUED_MICROS; counter < counters.length; counter++) {
            counters[counter][ordinal] = 0;
        }
    }

    DeploymentLoad at(int ordinal) {
        return requireNonNull(byOrdinal.get(ordinal));
    }

    DeploymentId id(int ordinal) {
        return at(ordinal).id();
    }

    Collection<DeploymentLoad> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    int handles(int ordinal) {
        return handles[ordinal];
    }

    int queued(int ordinal) {
        return queued[ordinal];
    }

    int ongoing(int ordinal) {
        return ongoing[ordinal];
    }

    int missingOngoing(int ordinal) {
        return missingOngoing[ordinal];
    }

    long integralMicros(int ordinal, long nowMicros) {
        return settledMicros[ordinal] + ongoing[ordinal] * nowMicros - countTimesArrival[ordinal];
    }

    long counted(int ordinal, int counter) {
        return counters[counter][ordinal];
    }

    /** Removes the load that a process had since {@code arrivedMicros}. */
    void release(int ordinal, int queuedCount, int ongoingCount, long arrivedMicros) {
        move(ordinal, -queuedCount, -ongoingCount, -ongoingCount * arrivedMicros);
    }

    /** Replaces the load that a process had since {@code heldSinceMicros}. */
    void replace(
            int ordinal,
            int queuedGrowth,
            int ongoingBefore,
            int ongoingNow,
            long heldSinceMicros,
            long nowMicros,
            long settled) {
        move(
                ordinal,
                queuedGrowth,
                ongoingNow - ongoingBefore,
                ongoingNow * nowMicros - ongoingBefore * heldSinceMicros);
        settledMicros[ordinal] += settled;
    }

    /** Unchanged columns are not written, since they would have to be fetched from memory. */
    private void move(int ordinal, int queuedGrowth, int ongoingGrowth, long countTimesArrivalGrowth) {
        if (queuedGrowth != 0) {
            queued[ordinal] += queuedGrowth;
        }
        ongoing[ordinal] += ongoingGrowth;
        countTimesArrival[ordinal] += countTimesArrivalGrowth;
    }

    /** Adds request-microseconds that are final. */
    void settle(int ordinal, long micros) {
        settledMicros[ordinal] += micros;
    }

    void count(int ordinal, int counter, long growth) {
        if (growth == 0) {
            return;
        }
        counters[counter][ordinal] += growth;
    }

    void handlesChanged(int ordinal, int before, int after) {
        handles[ordinal] += after - before;
    }

    void missing(int ordinal, int ongoingChange) {
        missingOngoing[ordinal] += ongoingChange;
    }

    private void reserve(int deployments) {
        if (deployments <= handles.length) {
            return;
        }
        int capacity = Math.max(64, deployments + deployments / 4);
        rows = Arrays.copyOf(rows, capacity);
        handles = Arrays.copyOf(handles, capacity);
        queued = Arrays.copyOf(queued, capacity);
        ongoing = Arrays.copyOf(ongoing, capacity);
        missingOngoing = Arrays.copyOf(missingOngoing, capacity);
        settledMicros = Arrays.copyOf(settledMicros, capacity);
        countTimesArrival = Arrays.copyOf(countTimesArrival, capacity);

        for (int counter = QUEUED_MICROS; counter < counters.length; counter++) {
            counters[counter] = Arrays.copyOf(counters[counter], capacity);
        }
    }
}

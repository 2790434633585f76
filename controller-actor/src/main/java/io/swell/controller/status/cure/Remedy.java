package io.swell.controller.status.cure;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.swell.shared.load.Part;
import io.swell.shared.load.PoolReading.Holds;
import java.util.List;
import java.util.Map;

/** What to do about a wait, with the numbers that show it. The kinds that outlast their peak are saved by the names of their components. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Remedy.LargerPools.class, name = "pools"),
    @JsonSubTypes.Type(value = Remedy.FullDatabase.class, name = "database"),
    @JsonSubTypes.Type(value = Remedy.LargerHeap.class, name = "heap"),
    @JsonSubTypes.Type(value = Remedy.Worded.class, name = "worded")
})
public sealed interface Remedy {

    /** That requests wait for. */
    Part part();

    default Relief byNodes() {
        return Relief.UNLIKELY;
    }

    /** The values that must change together, by their keys. */
    default Map<String, String> settings() {
        return Map.of();
    }

    /** That would do afterwards; 0 if that is not predicted. */
    default int nodes() {
        return 0;
    }

    /**
     * For how long a thread or connection was held.
     *
     * @param seconds 0, like {@code calmSeconds}, if the same routes were not seen under low load
     * @param holders the routes that held most
     */
    record Held(double seconds, double calmSeconds, List<Holds> holders) {}

    /**
     * The size of a pool on all nodes together.
     *
     * @param nodes that ran
     * @param savedNodes those of them that ran only for their pools
     */
    record Totals(int nodes, int savedNodes, int before, int after) {}

    /**
     * The connections that a database would get from larger pools. Each is 0 unless it is worth a word.
     *
     * @param inRollout if that exceeds {@code max-connections}
     * @param atMaxReplicas if no {@code max-connections} is set
     */
    record Burden(long inRollout, long atMaxReplicas) {

        public static final Burden NONE = new Burden(0, 0);
    }

    /** The sizes for a peak of {@code perSecond} requests. */
    record LargerPools(
            Part part,
            Map<String, String> settings,
            int nodes,
            double perSecond,
            Totals totals,
            Held held,
            Burden burden)
            implements Remedy {

        @Override
        public Relief byNodes() {
            return Relief.LIKELY;
        }
    }

    /** A full pool without evidence that a larger one would help. */
    record UnprovenPool(Part part, String key, Doubt doubt, Held held) implements Remedy {

        /** What speaks against a larger pool. */
        public enum Doubt {
            NO_CALM_TIME,
            CHANGED_HOLDS,
            OPEN_HOLDS,
            BUSY_NODES,
            DATABASE_WAS_FULL
        }

        @Override
        public Relief byNodes() {
            return Relief.UNPROVEN;
        }
    }

    /** Holds that had grown while so many connections were {@code busy}. */
    record FullDatabase(long busy, Held held) implements Remedy {

        @Override
        public Part part() {
            return Part.DATABASE;
        }
    }

    /** So many connections of all do not come back. */
    record Leak(long lost, long all) implements Remedy {

        @Override
        public Part part() {
            return Part.CONNECTIONS;
        }
    }

    /**
     * A heap whose live data leaves the garbage collector too little room.
     *
     * @param live share of the heap
     * @param paused share of the time
     * @param memoryMib of its container; 0 if that is not known
     */
    record LargerHeap(Map<String, String> settings, int nodes, int heapMib, double live, double paused, int memoryMib)
            implements Remedy {

        @Override
        public Part part() {
            return Part.HEAP;
        }
    }

    /** What usually helps, where no pool or heap gives a value. */
    record Usual(Part part, Relief byNodes) implements Remedy {}

    /** As format 1 of {@link SavedBooks} has it. */
    record Worded(Part part, Relief byNodes, Map<String, String> settings, int nodes, String sentence)
            implements Remedy {}
}

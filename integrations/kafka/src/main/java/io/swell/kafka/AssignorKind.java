package io.swell.kafka;

import java.util.BitSet;
import java.util.List;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;

/** Classifies a Kafka partition assignor by how many consumers it gives records to, which limits the useful replicas. */
enum AssignorKind {

    /** Each topic on its own, in runs of neighbouring partitions, from the first member. */
    RANGE,

    /** The partitions of all topics in turn. */
    ROUND_ROBIN,

    /** Evenly over all topics: by lag, or in a way that cannot be foreseen. */
    EVEN;

    /** A member more is of use while more than this share of the members gets records. */
    private static final double BUSY_SHARE = 0.75;

    /**
     * A partition with lag.
     *
     * @param number within its topic
     * @param ofTopic number of partitions of its topic
     * @param place among all partitions, in the order of topic and number
     */
    record Lagging(int number, int ofTopic, int place) {}

    /** By the class of a consumer's assignor, or the name of a broker's. */
    static AssignorKind by(String assignor) {
        if (assignor.equals(RangeAssignor.class.getName()) || assignor.equals(RangeAssignor.RANGE_ASSIGNOR_NAME)) {
            return RANGE;
        }
        return assignor.equals(RoundRobinAssignor.class.getName()) ? ROUND_ROBIN : EVEN;
    }

    /** The most members of which nearly all get a partition with lag. */
    int usefulMembers(List<Lagging> partitions) {
        int members = partitions.size();
        while (this != EVEN && members > 1 && busy(partitions, members) <= BUSY_SHARE * members) {
            members--;
        }
        return members;
    }

    private int busy(List<Lagging> partitions, int members) {
        BitSet busy = new BitSet(members);
        partitions.forEach(each -> busy.set(this == RANGE ? ownerOfRange(each, members) : each.place() % members));
        return busy.cardinality();
    }

    /** The first members get one partition more than the rest. */
    private static int ownerOfRange(Lagging partition, int members) {
        int each = partition.ofTopic() / members;
        int withMore = partition.ofTopic() % members;
        return partition.number() < withMore * (each + 1)
                ? partition.number() / (each + 1)
                : (partition.number() - withMore) / each;
    }
}

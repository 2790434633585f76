package io.swell.kafka;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import io.swell.kafka.RecordProbe.Position;
import io.swell.worker.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the lag of a consumer group without joining it, and keeps the group's place while it has no members: it commits where the
 * group is to begin, and commits again what the broker has dropped after {@code offsets.retention.minutes}. Kafka refuses
 * that while the group has any member, so the backlog then asks for a replica. Not thread-safe.
 */
final class GroupLag {

    private static final Logger LOG = LoggerFactory.getLogger(GroupLag.class);

    /** Each change is a rebalance. This leaves a minute between two, even if one takes half a minute. */
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(90);

    private static final String BY_DURATION = "by_duration:";

    /** Reading a timestamp fetches a batch of records. */
    private static final int READINGS_PER_TIMESTAMP = 5;

    /** One reading of a partition. */
    private static final class Partition {
        final TopicPartition id;
        final Uuid topicId;
        final AssignorKind.Lagging place;
        final boolean hasLeader;

        /** Where the next member begins; null for the start, or if {@code problem} says why it cannot. */
        @Nullable
        OffsetAndMetadata next;

        /** Whether the broker has yet to learn {@code next}. */
        boolean needsCommit;

        /** What a search from {@code next} has found so far. */
        Position first = new Position(0, false);

        /** Whether the group has committed since the last reading. */
        boolean hasMoved;

        /** The end at the first reading. The records before it were not seen to arrive. */
        long firstEnd;

        long start;
        long end;
        boolean hasGrown;
        String problem = "";

        Partition(TopicDescription topic, TopicPartitionInfo info, int place) {
            this.id = new TopicPartition(topic.name(), info.partition());
            this.topicId = topic.topicId();
            this.place = new AssignorKind.Lagging(
                    info.partition(), topic.partitions().size(), place);
            this.hasLeader = info.leader() != null && !info.leader().isEmpty();
        }

        long position() {
            return next == null ? start : next.offset();
        }

        long firstRecord() {
            return Math.max(position(), first.offset());
        }

        long behind() {
            return Math.max(0, end - firstRecord());
        }

        /** Records that a member could run. */
        long lag() {
            return problem.isEmpty() ? behind() : 0;
        }

        boolean needsTimestamp() {
            return firstRecord() < firstEnd;
        }

        /** The broker's timestamp counts only where the offsets tell nothing. */
        Backlog.Partition state() {
            long ageMillis = System.currentTimeMillis() - first.timestamp();
            boolean hasAge = needsTimestamp() && first.timestamp() > 0 && ageMillis >= 0;
            return new Backlog.Partition(
                    id.toString(),
                    end,
                    behind(),
                    hasAge ? Optional.of(Duration.ofMillis(ageMillis)) : Optional.empty());
        }

        boolean isStuck() {
            return next != null && next.offset() < end && !StuckNote.in(next).isEmpty();
        }

        void beginAt(OffsetAndMetadata offset) {
            next = offset;
            needsCommit = true;
        }
    }

    private final ConsumerSettings settings;
    private final Admin admin;
    private final RecordProbe probe;
    private boolean hasOtherTopics;
    private long readings;

    /** Null before the first reading. */
    private @Nullable Map<TopicPartition, Partition> last;

    GroupLag(ConsumerSettings settings, Admin admin) {
        this.settings = settings;
        this.admin = admin;
        this.probe = new RecordProbe(settings);
    }

    /** Commits nothing. */
    Map<TopicPartition, Long> byPartition() throws ExecutionException, InterruptedException {
        return readPartitions(new ArrayList<>()).stream().collect(toMap(each -> each.id, Partition::lag));
    }

    Backlog read() throws ExecutionException, InterruptedException {
        List<String> problems = new ArrayList<>();
        List<Partition> partitions = readPartitions(problems);
        skipToRecords(partitions);
        last = partitions.stream().collect(toMap(each -> each.id, each -> each));
        String needsReplica = problems.isEmpty() ? "" : problems.getFirst(); // a consumer may create a missing topic
        if (!commit(partitions)) {
            needsReplica = "group " + settings.group() + " lacks offsets that only a member can commit";
        }
        if (isShared()) {
            needsReplica = "group " + settings.group() + " also reads other topics, so Swell cannot keep its offsets";
        }
        long waiting = 0;
        List<AssignorKind.Lagging> lagging = new ArrayList<>();
        for (Partition partition : partitions) {
            // A stuck record counts as one, which keeps a replica that tries it again.
            waiting += partition.isStuck() ? 1 : partition.lag();
            if (!partition.problem.isEmpty()) {
                problems.add("partition " + partition.id + " " + partition.problem);
            } else if (partition.lag() > 0 || partition.hasGrown) { // it had lag meanwhile, even if its member keeps up
                lagging.add(partition.place);
            }
        }
        return Backlog.of(waiting)
                .usefulReplicas(settings.assignor().usefulMembers(lagging))
                .minTimeBetweenChanges(BETWEEN_CHANGES)
                .needsReplica(needsReplica)
                .traits(Set.of(Backlog.Trait.KEEPS_JOBS))
                .partitions(partitions.size())
                .byPartition(partitions.stream()
                        .filter(each -> each.hasLeader)
                        .map(Partition::state)
                        .toList())
                .problem(
                        problems.size() <= 1
                                ? String.join("", problems)
                                : problems.getFirst() + " (and " + (problems.size() - 1) + " more)");
    }

    /** Searches only where the group stands still or a timestamp is needed, since a search fetches records. */
    private void skipToRecords(List<Partition> partitions) {
        for (Partition partition : partitions) {
            Partition before = last == null ? null : last.get(partition.id);
            partition.firstEnd = partition.end;
            if (before != null && before.topicId.equals(partition.topicId)) {
                partition.firstEnd = before.hasLeader ? before.firstEnd : partition.end;
                partition.hasMoved = before.position() != partition.position();
                if (!partition.hasMoved && before.first.offset() <= partition.end) {
                    partition.first = before.first;
                }
            }
        }
        boolean readsTimestamps = ++readings % READINGS_PER_TIMESTAMP == 0;
        Map<TopicPartition, Position> found = probe.search(partitions.stream()
                .filter(each -> each.lag() > 0 && !each.first.isRecord())
                .filter(each -> !each.hasMoved || (readsTimestamps && each.needsTimestamp()))
                .collect(toMap(each -> each.id, each -> new RecordProbe.Range(each.firstRecord(), each.end))));
        partitions.forEach(each -> each.first = found.getOrDefault(each.id, each.first));
    }

    /**
     * Whether members of the group read other topics. The broker then drops the offsets of topics without a member, and accepts no
     * commit from outside. No member has partitions during a rebalance, so the last answer stays.
     */
    private boolean isShared() throws ExecutionException, InterruptedException {
        Collection<MemberDescription> members = List.of();
        try {
            members = requireNonNull(admin.describeConsumerGroups(List.of(settings.group()))
                            .describedGroups()
                            .get(settings.group()))
                    .get()
                    .members();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof GroupIdNotFoundException)) {
                throw e;
            }
        }
        List<String> topics = members.stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(TopicPartition::topic)
                .toList();
        if (members.isEmpty() || !topics.isEmpty()) {
            hasOtherTopics = !settings.topics().containsAll(topics);
        }
        return hasOtherTopics;
    }

    void close() {
        probe.close();
    }

    /** All records after the group's offsets at the last reading, also those behind a stuck one. */
    long total() {
        return last == null
                ? 0
                : last.values().stream().mapToLong(Partition::behind).sum();
    }

    private List<Partition> readPartitions(List<String> problems) throws ExecutionException, InterruptedException {
        List<Partition> partitions = describe(problems);
        List<Partition> online =
                partitions.stream().filter(each -> each.hasLeader).toList();
        Map<TopicPartition, OffsetAndMetadata> commits = admin.listConsumerGroupOffsets(settings.group())
                .partitionsToOffsetAndMetadata()
                .get();
        list(online, OffsetSpec.earliest(), settings.isolation(), (each, offset) -> each.start = offset);
        list(online, OffsetSpec.latest(), settings.isolation(), (each, offset) -> each.end = offset);
        partitions.forEach(each -> follow(each, commits.get(each.id)));
        forgetOutOfRange(online);
        reset(online.stream().filter(each -> each.next == null).toList());
        for (Partition partition : partitions) {
            if (!partition.hasLeader) {
                partition.problem = "has no leader";
            } else if (partition.isStuck()) {
                OffsetAndMetadata next = requireNonNull(partition.next);
                partition.problem = "is stuck at offset " + next.offset() + ", which " + StuckNote.in(next);
            }
        }
        return partitions;
    }

    private List<Partition> describe(List<String> problems) throws ExecutionException, InterruptedException {
        List<Partition> partitions = new ArrayList<>();
        for (var topic : new TreeMap<>(admin.describeTopics(settings.topics()).topicNameValues()).entrySet()) {
            try {
                TopicDescription description = topic.getValue().get();
                description
                        .partitions()
                        .forEach(each -> partitions.add(new Partition(description, each, partitions.size())));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
                problems.add("topic " + topic.getKey() + " does not exist");
            }
        }
        return partitions;
    }

    /** Takes the broker's commit, or else what the last reading knew. */
    private void follow(Partition partition, @Nullable OffsetAndMetadata commit) {
        Partition before = last == null ? null : last.get(partition.id);
        partition.next = commit;
        if (before != null && before.topicId.equals(partition.topicId)) {
            partition.hasGrown = partition.end > before.end;
            if (commit == null && before.next != null) {
                partition.beginAt(before.next);
            }
        } else if (commit == null && last != null && skipsOldRecords()) {
            partition.beginAt(new OffsetAndMetadata(partition.start)); // a new partition has no old records
        }
    }

    /** Records at the commit were deleted, or the log was truncated below it. */
    private void forgetOutOfRange(List<Partition> partitions) throws ExecutionException, InterruptedException {
        List<Partition> doubtful = partitions.stream()
                .filter(each -> each.next != null && (each.next.offset() < each.start || each.next.offset() > each.end))
                .toList();
        // Beyond the last stable offset is still within the log.
        list(doubtful, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED, (each, logEnd) -> {
            long next = requireNonNull(each.next).offset();
            if (next < each.start || next > logEnd) {
                each.next = null;
                each.needsCommit = false;
            }
        });
    }

    /** Applies {@code auto.offset.reset} now. A member would apply it when it joins, and skip the records that woke it. */
    private void reset(List<Partition> partitions) throws ExecutionException, InterruptedException {
        String reset = settings.reset();
        if (reset.equals("none")) {
            partitions.forEach(each -> each.problem = "has no valid offset, and auto.offset.reset is none");
        } else if (reset.equals("latest")) {
            partitions.forEach(each -> each.beginAt(new OffsetAndMetadata(each.end)));
        } else if (reset.startsWith(BY_DURATION)) {
            Instant since = Instant.now().minus(Duration.parse(reset.substring(BY_DURATION.length())));
            list(
                    partitions,
                    OffsetSpec.forTimestamp(Math.max(0, since.toEpochMilli())),
                    settings.isolation(),
                    (each, offset) -> each.beginAt(new OffsetAndMetadata(offset < 0 ? each.end : offset)));
        }
    }

    private boolean skipsOldRecords() {
        return settings.reset().equals("latest") || settings.reset().startsWith(BY_DURATION);
    }

    /** Returns whether the broker now has every offset. */
    private boolean commit(List<Partition> partitions) throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        partitions.stream().filter(each -> each.needsCommit).forEach(each -> offsets.put(each.id, each.next));
        if (offsets.isEmpty()) {
            return true;
        }
        try {
            admin.alterConsumerGroupOffsets(settings.group(), offsets).all().get();
            LOG.info(
                    "Committed offsets that a group without members lacked. group={} partitions={}",
                    settings.group(),
                    offsets.size());
            return true;
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof UnknownMemberIdException)) {
                throw e;
            }
            return false; // the group has members
        }
    }

    private void list(
            Collection<Partition> partitions, OffsetSpec spec, IsolationLevel isolation, ObjLongConsumer<Partition> use)
            throws ExecutionException, InterruptedException {
        if (partitions.isEmpty()) {
            return;
        }
        var offsets = admin.listOffsets(
                partitions.stream().collect(toMap(each -> each.id, _ -> spec)), new ListOffsetsOptions(isolation));
        for (Partition partition : partitions) {
            use.accept(partition, offsets.partitionResult(partition.id).get().offset());
        }
    }
}

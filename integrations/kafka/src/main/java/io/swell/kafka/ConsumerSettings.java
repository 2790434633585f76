package io.swell.kafka;

import static org.apache.kafka.clients.consumer.ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.GROUP_ID_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.GROUP_INSTANCE_ID_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.GROUP_PROTOCOL_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.GROUP_REMOTE_ASSIGNOR_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.ISOLATION_LEVEL_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.MAX_POLL_RECORDS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.IsolationLevel;

/** The user's settings for a Kafka consumer, validated, with the values that Swell derives from them. */
final class ConsumerSettings {

    private static final int ADMIN_TIMEOUT_MILLIS = 5_000;

    /** One batch of the producer's default size. The broker also returns a larger one. */
    private static final int PROBE_BYTES = 16_384;

    /** Below any usual session, also where the broker sets it and the consumer cannot know it. */
    private static final Duration LONGEST_LEASE = Duration.ofSeconds(10);

    private static final int SHORTEST_POLL_INTERVAL_MILLIS = 1_000;

    /** Kafka's own defaults follow, so that the group may have members without Swell's assignor. */
    private static final List<String> ASSIGNORS = Stream.of(
                    LagAssignor.class, RangeAssignor.class, CooperativeStickyAssignor.class)
            .map(Class::getName)
            .toList();

    private final Map<String, Object> values;
    private final List<String> topics;
    private final ConsumerConfig parsed;
    private final boolean hadInstanceId;

    ConsumerSettings(Map<String, ?> given, List<String> topics) {
        if (!(given.get(GROUP_ID_CONFIG) instanceof String group) || group.isBlank() || topics.isEmpty()) {
            throw new IllegalArgumentException("a Kafka queue needs a group.id and a topic");
        }
        this.topics = topics.stream().distinct().toList();
        this.values = new HashMap<>(given);
        this.hadInstanceId = values.remove(GROUP_INSTANCE_ID_CONFIG) != null;
        values.put(ENABLE_AUTO_COMMIT_CONFIG, false);
        values.putIfAbsent(AUTO_OFFSET_RESET_CONFIG, "earliest");
        if (isClassic(parse(values))) {
            values.putIfAbsent(PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ASSIGNORS);
        }
        this.parsed = parse(values);
        check();
    }

    /** The public constructors would log all settings, as each consumer does anyway. */
    private static ConsumerConfig parse(Map<String, Object> values) {
        return new ConsumerConfig(values, false) {};
    }

    private static boolean isClassic(ConsumerConfig config) {
        return config.getString(GROUP_PROTOCOL_CONFIG).equalsIgnoreCase("classic");
    }

    /** Kafka reports these late, or without the setting's name. */
    private void check() {
        require(!parsed.getList(BOOTSTRAP_SERVERS_CONFIG).isEmpty(), BOOTSTRAP_SERVERS_CONFIG, "name a broker");
        require(
                !parsed.getList(PARTITION_ASSIGNMENT_STRATEGY_CONFIG).isEmpty(),
                PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                "name an assignor");
        require(
                parsed.getInt(HEARTBEAT_INTERVAL_MS_CONFIG) < parsed.getInt(SESSION_TIMEOUT_MS_CONFIG),
                HEARTBEAT_INTERVAL_MS_CONFIG,
                "be below " + SESSION_TIMEOUT_MS_CONFIG);
        require(
                parsed.getInt(MAX_POLL_INTERVAL_MS_CONFIG) >= SHORTEST_POLL_INTERVAL_MILLIS,
                MAX_POLL_INTERVAL_MS_CONFIG,
                "be at least " + SHORTEST_POLL_INTERVAL_MILLIS);
    }

    private void require(boolean isMet, String key, String rule) {
        if (!isMet) {
            throw new IllegalArgumentException(
                    key + " must " + rule + ", was: " + parsed.values().get(key));
        }
    }

    /** The same connection and deserializers for the group that runs dead records again. */
    ConsumerSettings forDeadLetters(String topic) {
        Map<String, Object> changed = new HashMap<>(values);
        changed.put(GROUP_ID_CONFIG, group() + ".dead");
        changed.put(AUTO_OFFSET_RESET_CONFIG, "earliest");
        return new ConsumerSettings(changed, List.of(topic));
    }

    /** For the member of the group. */
    Map<String, Object> forConsumer() {
        return new HashMap<>(values);
    }

    /** For other clients: servers, security, and what plug-ins of those may read. */
    Map<String, Object> forConnection() {
        Map<String, Object> connection = new HashMap<>(values);
        connection
                .keySet()
                .removeIf(key -> ConsumerConfig.configNames().contains(key)
                        && !AdminClientConfig.configNames().contains(key));
        return connection;
    }

    /** For a consumer outside of the group, which fetches as little as it can. */
    Map<String, Object> forProbe() {
        Map<String, Object> probe = forConnection();
        probe.computeIfPresent(ConsumerConfig.CLIENT_ID_CONFIG, (key, id) -> id + "-swell-lag");
        probe.put(ISOLATION_LEVEL_CONFIG, parsed.getString(ISOLATION_LEVEL_CONFIG));
        probe.put(AUTO_OFFSET_RESET_CONFIG, "none");
        probe.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        probe.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 0);
        probe.put(MAX_PARTITION_FETCH_BYTES_CONFIG, PROBE_BYTES);
        return probe;
    }

    Admin newAdmin() {
        Map<String, Object> config = forConnection();
        config.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, ADMIN_TIMEOUT_MILLIS);
        config.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ADMIN_TIMEOUT_MILLIS);
        return Admin.create(config);
    }

    String group() {
        return parsed.getString(GROUP_ID_CONFIG);
    }

    List<String> topics() {
        return topics;
    }

    /** Whether {@code group.instance.id} was set. It is left out: replicas with one id would take over each other's running records. */
    boolean hadInstanceId() {
        return hadInstanceId;
    }

    /** The value of {@code auto.offset.reset}. */
    String reset() {
        return parsed.getString(AUTO_OFFSET_RESET_CONFIG);
    }

    IsolationLevel isolation() {
        return IsolationLevel.valueOf(parsed.getString(ISOLATION_LEVEL_CONFIG).toUpperCase(Locale.ROOT));
    }

    AssignorKind assignor() {
        Object assignor = isClassic(parsed)
                ? ((List<?>) parsed.getList(PARTITION_ASSIGNMENT_STRATEGY_CONFIG)).getFirst()
                : parsed.getString(GROUP_REMOTE_ASSIGNOR_CONFIG);
        return AssignorKind.by(assignor instanceof Class<?> type ? type.getName() : String.valueOf(assignor));
    }

    int maxPollRecords() {
        return parsed.getInt(MAX_POLL_RECORDS_CONFIG);
    }

    int maxPartitionFetchBytes() {
        return parsed.getInt(MAX_PARTITION_FETCH_BYTES_CONFIG);
    }

    Duration maxPollInterval() {
        return Duration.ofMillis(parsed.getInt(MAX_POLL_INTERVAL_MS_CONFIG));
    }

    /** The group waits {@code max.poll.interval.ms} for a member, which learns of a rebalance up to a heartbeat late. */
    Duration rebalanceWait() {
        Duration interval = maxPollInterval();
        Duration safe = interval.minus(interval.dividedBy(10)).minusMillis(parsed.getInt(HEARTBEAT_INTERVAL_MS_CONFIG));
        return Collections.max(List.of(safe, interval.dividedBy(4)));
    }

    /** A rebalance waits for members that are busy, and for those that have died. */
    Duration longestJoin() {
        return maxPollInterval().plusMillis(parsed.getInt(SESSION_TIMEOUT_MS_CONFIG));
    }

    /** For how long after a commit no other member can have its partitions. */
    Duration lease() {
        return Collections.min(List.of(
                LONGEST_LEASE,
                Duration.ofMillis(parsed.getInt(SESSION_TIMEOUT_MS_CONFIG) / 2),
                maxPollInterval().dividedBy(2)));
    }
}

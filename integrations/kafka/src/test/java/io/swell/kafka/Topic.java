package io.swell.kafka;

import static org.awaitility.Awaitility.await;

import io.swell.testsupport.ForkedJvmCommand;
import io.swell.testsupport.KafkaBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/** A new topic, and a group of the same name. */
record Topic(Cluster cluster, String name) {

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** A broker with quick heartbeats, and clients of it. */
    record Cluster(KafkaBroker broker, Admin admin, KafkaProducer<String, String> producer) implements AutoCloseable {

        static Cluster start(Path folder) throws IOException {
            KafkaBroker broker = new KafkaBroker(
                    folder,
                    ForkedJvmCommand.testsClassPath(),
                    "auto.create.topics.enable=false",
                    "group.consumer.min.heartbeat.interval.ms=100",
                    "group.consumer.heartbeat.interval.ms=100");
            return new Cluster(
                    broker, Admin.create(Map.of("bootstrap.servers", broker.address())), newProducer(broker, Map.of()));
        }

        static KafkaProducer<String, String> newProducer(KafkaBroker broker, Map<String, ?> more) {
            Map<String, Object> config = new HashMap<>(more);
            config.put("bootstrap.servers", broker.address());
            config.put("retry.backoff.ms", 20);
            return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        }

        Topic topic(int partitions) throws Exception {
            return new Topic(this, "topic" + NUMBERS.incrementAndGet()).create(partitions);
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
            admin.close(Duration.ZERO);
            broker.close();
        }
    }

    static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .ignoreExceptions();
    }

    Topic create(int partitions) throws Exception {
        return create(partitions, Map.of());
    }

    Topic create(int partitions, Map<String, String> configs) throws Exception {
        cluster.admin()
                .createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(configs)))
                .all()
                .get();
        var ends = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(this::partition, any -> OffsetSpec.latest()));
        eventually().until(() -> cluster.admin().listOffsets(ends).all().get().size() == partitions);
        return this;
    }

    TopicPartition partition(int number) {
        return new TopicPartition(name, number);
    }

    void add(int partition, String... values) throws Exception {
        var sent = new ArrayList<Future<?>>();
        for (String value : values) {
            sent.add(cluster.producer().send(new ProducerRecord<>(name, partition, "key", value)));
        }
        for (var each : sent) {
            each.get();
        }
    }

    /** The settings of a consumer, with further ones such as {@code "a=1 b=2"}. */
    Map<String, Object> settings(String more) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("bootstrap.servers", cluster.broker().address());
        settings.put("group.id", name);
        settings.put("key.deserializer", StringDeserializer.class);
        settings.put("value.deserializer", StringDeserializer.class);
        settings.put("retry.backoff.ms", 20);
        settings.put("fetch.max.wait.ms", 50);
        if (!more.contains("group.protocol=consumer")) {
            settings.put("heartbeat.interval.ms", 100);
        }
        for (String each : more.split(" ", -1)) {
            if (!each.isEmpty()) {
                settings.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
            }
        }
        return Map.copyOf(settings);
    }

    KafkaQueue<String, String> queue(String moreSettings) {
        return new KafkaQueue<>(settings(moreSettings), name);
    }

    /** The group's offset, or -1. */
    long committed(int partition) throws Exception {
        OffsetAndMetadata commit = cluster.admin()
                .listConsumerGroupOffsets(name)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition(partition));
        return commit == null ? -1 : commit.offset();
    }

    /** The number of partitions of each member of the group. */
    List<Integer> shares() throws Exception {
        return cluster
                .admin()
                .describeConsumerGroups(List.of(name))
                .describedGroups()
                .values()
                .iterator()
                .next()
                .get()
                .members()
                .stream()
                .map(member -> member.assignment().topicPartitions().size())
                .toList();
    }
}

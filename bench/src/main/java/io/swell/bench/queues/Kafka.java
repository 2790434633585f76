package io.swell.bench.queues;

import io.swell.kafka.KafkaQueue;
import io.swell.testsupport.KafkaBroker;
import io.swell.worker.QueueWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Topics with one partition for each slot. The group has the name of the topic. */
final class Kafka implements QueueKind {

    /** Written by {@code bench/run}. The broker's many libraries stay off the class path of the other benches. */
    private static final String BROKER_CLASS_PATH = "integrations/kafka/target/test-classpath";

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public List<Load> loads() {
        return List.of(new Load(1, 400_000), new Load(8, 400_000));
    }

    @Override
    public Server start() throws IOException {
        return new Broker();
    }

    @Override
    public QueueWorker<?> worker(Queue queue, Task task) {
        return QueueWorker.of(
                new KafkaQueue<String, String>(config(queue), queue.name()),
                record -> task.run(Long.parseLong(record.value())));
    }

    @Override
    public List<Rival> rivals() {
        return List.of(
                new Rival("hand-written loop", 0.5, (queue, task) -> loop(queue, task, false)),
                new Rival("loop with auto-commit", 0, (queue, task) -> loop(queue, task, true)));
    }

    /** Polls, runs each record, and commits. With auto-commit that happens only every 5 s, and nothing waits for it. */
    private static Closeable loop(Queue queue, Task task, boolean autoCommit) {
        Map<String, Object> config = new HashMap<>(config(queue));
        config.put("enable.auto.commit", autoCommit);
        AtomicBoolean isClosed = new AtomicBoolean();
        FutureTask<Boolean> loop = new FutureTask<>(() -> {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config)) {
                consumer.subscribe(List.of(queue.name()));
                while (!isClosed.get()) {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                        task.run(Long.parseLong(record.value()));
                    }
                    if (!autoCommit) {
                        consumer.commitSync();
                    }
                }
            }
            return true;
        });
        new Thread(loop, "hand-written").start();
        return () -> {
            isClosed.set(true);
            loop.get();
        };
    }

    private static Map<String, Object> config(Queue queue) {
        return Map.ofEntries(
                Map.entry("bootstrap.servers", queue.address()),
                Map.entry("group.id", queue.name()),
                Map.entry("key.deserializer", StringDeserializer.class),
                Map.entry("value.deserializer", StringDeserializer.class),
                Map.entry("auto.offset.reset", "earliest"),
                Map.entry("session.timeout.ms", queue.leaseSeconds() * 1_000),
                Map.entry("heartbeat.interval.ms", 1_000));
    }

    private static final class Broker implements Server {

        private final Path folder = Files.createTempDirectory("swell-kafka");
        private final KafkaBroker broker;
        private final Admin admin;
        private final KafkaProducer<String, String> producer;

        Broker() throws IOException {
            Path classPath = Path.of(System.getProperty("bench.root", ".")).resolve(BROKER_CLASS_PATH);
            broker = new KafkaBroker(folder, Files.readString(classPath).strip());
            admin = Admin.create(Map.of("bootstrap.servers", address(), "default.api.timeout.ms", 120_000));
            producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", address(), "linger.ms", 100, "batch.size", 100_000),
                    new StringSerializer(),
                    new StringSerializer());
        }

        @Override
        public String address() {
            return broker.address();
        }

        @Override
        public void create(Queue queue) throws ExecutionException, InterruptedException {
            admin.createTopics(List.of(new NewTopic(queue.name(), queue.slots(), (short) 1)))
                    .all()
                    .get();
            producer.partitionsFor(queue.name());
            for (int number = 0; number < queue.slots(); number++) {
                // Waits for the partition's leader.
                admin.listOffsets(Map.of(new TopicPartition(queue.name(), number), OffsetSpec.latest()))
                        .all()
                        .get();
            }
        }

        @Override
        public void add(Queue queue, long first, int count) {
            for (long job = first; job < first + count; job++) {
                var _ = producer.send(
                        new ProducerRecord<>(queue.name(), (int) (job % queue.slots()), "", Long.toString(job)));
            }
            producer.flush();
        }

        @Override
        public void close() throws IOException {
            producer.close(Duration.ZERO);
            admin.close(Duration.ZERO);
            broker.close();
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}

package io.swell.testsupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A broker of Kafka in a JVM of its own, on free ports of the loopback address. */
public final class KafkaBroker implements AutoCloseable {

    private static final String CLUSTER_ID = "c3dlbGwtdGVzdC1icm9rZQ";
    private static final String LOGGING = """
            <configuration>
              <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%msg%n</pattern></encoder></appender>
              <logger name="kafka.server.KafkaRaftServer" level="INFO"/>
              <root level="WARN"><appender-ref ref="OUT"/></root>
            </configuration>
            """;

    private final List<Integer> ports = FreePorts.several(2);
    private final String classPath;
    private final String settings;
    private final Path logging;
    private ForkedJvm jvm;

    /**
     * Starts a new broker, and waits until it answers.
     *
     * @param classPath with {@code org.apache.kafka:kafka_2.13} and Logback
     * @param moreSettings lines for {@code server.properties}
     */
    public KafkaBroker(Path folder, String classPath, String... moreSettings) throws IOException {
        this.classPath = classPath;
        this.logging = Files.writeString(folder.resolve("logback.xml"), LOGGING);
        String usual = """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$s
                log.dirs=%3$s
                log.cleaner.dedupe.buffer.size=2097152
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                transaction.state.log.num.partitions=1
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                group.initial.rebalance.delay.ms=0
                initial.broker.registration.timeout.ms=180000
                """.formatted(address(), ports.get(1), folder.resolve("data"));
        this.settings = Files.writeString(folder.resolve("server.properties"), usual + String.join("\n", moreSettings))
                .toString();
        try (ForkedJvm format =
                fork("kafka.tools.StorageTool", "format", "--cluster-id=" + CLUSTER_ID, "--config=" + settings)) {
            if (format.awaitExit(Duration.ofMinutes(2)) != 0) {
                throw new IOException("cannot format the broker's folder:\n" + format.tail());
            }
        }
        this.jvm = start();
    }

    private ForkedJvm start() {
        ForkedJvm broker = fork("kafka.Kafka", settings);
        broker.awaitLine("Kafka Server started", Duration.ofMinutes(3));
        return broker;
    }

    private ForkedJvm fork(String main, String... arguments) {
        return new ForkedJvmCommand(main, List.of(arguments))
                .classPath(classPath)
                .jvmFlags("-Xmx512m", "-Dlogback.configurationFile=" + logging)
                .start(main);
    }

    public String address() {
        return "127.0.0.1:" + ports.get(0);
    }

    public void kill() {
        jvm.kill();
        jvm.awaitExit(Duration.ofMinutes(1));
    }

    public void restart() {
        jvm.close();
        jvm = start();
    }

    @Override
    public void close() {
        kill();
        jvm.close();
    }
}

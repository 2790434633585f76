package io.swell.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** A broker in a JVM of its own, on free ports of the loopback address. */
final class KafkaBroker implements AutoCloseable {

    private final List<Integer> ports = FreePorts.several(2);
    private final String settings;
    private ForkedJvm jvm;

    KafkaBroker(Path folder) throws Exception {
        this.settings = Files.writeString(
                        folder.resolve("server.properties"),
                        """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$s
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%2$s
                log.dirs=%3$s
                log.cleaner.dedupe.buffer.size=2097152
                num.partitions=4
                offsets.topic.num.partitions=1
                offsets.topic.replication.factor=1
                group.initial.rebalance.delay.ms=0
                initial.broker.registration.timeout.ms=180000
                """
                                .formatted(address(), ports.get(1), folder.resolve("data")))
                .toString();
        try (ForkedJvm format = fork(
                "kafka.tools.StorageTool", "format", "--cluster-id=" + Uuid.randomUuid(), "--config=" + settings)) {
            assertThat(format.awaitExit(Duration.ofMinutes(2))).as(format::tail).isZero();
        }
        this.jvm = fork("kafka.Kafka", settings);
    }

    private static ForkedJvm fork(String main, String... arguments) throws ClassNotFoundException {
        return ForkedJvm.of(Class.forName(main), arguments).jvmFlags("-Xmx512m").start(main);
    }

    String address() {
        return "127.0.0.1:" + ports.get(0);
    }

    void kill() {
        jvm.kill();
        jvm.awaitExit(Duration.ofMinutes(1));
    }

    void restart() throws ClassNotFoundException {
        jvm.close();
        jvm = fork("kafka.Kafka", settings);
    }

    @Override
    public void close() {
        jvm.kill();
        jvm.close();
    }
}

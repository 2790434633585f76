package io.swell.spring.listeners;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A real broker on the loopback address, and an application that listens to it. */
interface TestBroker {

    Duration PATIENCE = Duration.ofMinutes(3);

    /**
     * Has the deployment {@code invoices} with a concurrency of 2 on the queue that the property {@code queue} names. Its containers would
     * cut a job off after 0.1 s.
     */
    Class<?> application();

    /** Connect the application to this broker. */
    List<String> properties();

    /** Its failed messages go to the queue with the suffix {@code -dead}. */
    void create(String queue) throws Exception;

    void delete(String queue) throws Exception;

    void send(String queue, List<String> messages) throws Exception;

    default void restart() throws IOException {
        throw new UnsupportedOperationException("this broker keeps nothing on disk");
    }

    /** May be called again. */
    void kill();

    static ConditionFactory await() {
        return Awaitility.await().atMost(PATIENCE);
    }

    /** Skips the test if {@code .ci/brokers} has not written this class path. */
    static String classPath(String name) throws IOException {
        Path file = Path.of("../../target/brokers", name);
        assumeTrue(Files.exists(file), "run .ci/brokers first");
        return Files.readString(file).strip();
    }
}

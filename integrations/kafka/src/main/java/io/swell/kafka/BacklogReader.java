package io.swell.kafka;

import io.swell.worker.Backlog;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** Reads the lag of a queue's group and of its dead-letter topic. It connects at the first reading. Thread-safe. */
final class BacklogReader {

    private record Connection(
            Admin admin, GroupLag waiting, @Nullable GroupLag dead) {}

    private final ConsumerSettings settings;
    private final @Nullable ConsumerSettings deadSettings;
    private @Nullable Connection connection;

    BacklogReader(ConsumerSettings settings, @Nullable ConsumerSettings deadSettings) {
        this.settings = settings;
        this.deadSettings = deadSettings;
    }

    synchronized Backlog read() throws ExecutionException, InterruptedException {
        if (connection == null) {
            Admin admin = settings.newAdmin();
            connection = new Connection(
                    admin,
                    new GroupLag(settings, admin),
                    deadSettings == null ? null : new GroupLag(deadSettings, admin));
        }
        Backlog backlog = connection.waiting().read();
        GroupLag deadLag = connection.dead();
        if (deadLag == null) {
            return backlog;
        }
        Backlog dead = deadLag.read();
        return backlog.dead(deadLag.total()).problem(backlog.problem().isEmpty() ? dead.problem() : backlog.problem());
    }

    synchronized void close() {
        if (connection != null) {
            connection.admin().close(Duration.ZERO);
            connection.waiting().close();
            if (connection.dead() != null) {
                connection.dead().close();
            }
        }
    }
}

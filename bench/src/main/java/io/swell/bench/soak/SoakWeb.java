package io.swell.bench.soak;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The web application of the soak test, which knows nothing of Swell. */
@RestController
class SoakWeb {

    static final Duration CONNECTION_LEAK = Duration.ofSeconds(75);

    private final Journal journal;
    private final DataSource pool;
    private final ApplicationAvailability availability;

    SoakWeb(Journal journal, DataSource pool, ApplicationAvailability availability) {
        this.journal = journal;
        this.pool = pool;
        this.availability = availability;
    }

    /** Stands for the name of a replica in the journal and in failures. */
    static String name(long pid) {
        return "web#" + pid;
    }

    @PostMapping("/orders/{call}")
    String order(@PathVariable("call") long call) {
        journal.note(Journal.Event.CALL, call);
        return Long.toString(Database.echo(pool, call));
    }

    /** Borrows every connection, and gives them back only after the time {@link #CONNECTION_LEAK}. */
    @PostMapping("/leak")
    void leak() throws SQLException {
        Executor later = CompletableFuture.delayedExecutor(CONNECTION_LEAK.toSeconds(), TimeUnit.SECONDS);
        pool.getConnection().close(); // HikariCP knows its size only once it has started
        for (int left = pool.unwrap(HikariDataSource.class).getMaximumPoolSize(); left > 0; left--) {
            Connection leaked = pool.getConnection();
            later.execute(() -> giveBack(leaked));
        }
    }

    private static void giveBack(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** As Actuator's readiness probe. */
    @GetMapping("/readyz")
    ResponseEntity<Void> ready() {
        return ResponseEntity.status(availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC ? 200 : 503)
                .build();
    }
}

package io.swell.bench.soak;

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

    /** As Actuator's readiness probe. */
    @GetMapping("/readyz")
    ResponseEntity<Void> ready() {
        return ResponseEntity.status(availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC ? 200 : 503)
                .build();
    }
}

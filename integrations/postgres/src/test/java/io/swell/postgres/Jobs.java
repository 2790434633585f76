package io.swell.postgres;

import io.swell.postgres.PostgresQueue.Job;
import java.util.Map;

/** The jobs that tests expect from a queue. */
final class Jobs {

    private Jobs() {}

    /** Of a row with a numeric id, without columns. */
    static Job job(long id, int attempt) {
        return new Job(Long.toString(id), attempt, Map.of());
    }
}

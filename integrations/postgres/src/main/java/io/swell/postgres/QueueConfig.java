package io.swell.postgres;

import io.swell.worker.Backoff;
import java.util.List;

/** The settings of a {@link PostgresQueue}. The table's name is quoted; those of the columns are not. */
record QueueConfig(String table, long leaseMillis, int maxAttempts, Backoff backoff, List<String> columns) {}

package io.swell.postgres;

import io.swell.worker.Backoff;
import java.util.List;

/** What a program has told a {@link PostgresQueue}. The table's name is quoted; those of the columns are not. */
record QueueConfig(String table, long leaseMillis, int maxAttempts, Backoff backoff, List<String> columns) {}

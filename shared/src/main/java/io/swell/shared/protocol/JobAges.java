package io.swell.shared.protocol;

import com.fasterxml.jackson.annotation.JsonCreator;
import io.swell.shared.annotation.InternalApi;
import java.util.Optional;

/**
 * What the reader of a backlog knows of the waiting jobs. The numbers are coarse, since each change is reported.
 *
 * @param oldestSeconds for which the oldest job has been due; 0 if none waits
 * @param mayBeOlder whether that job was there before the reader, for an unknown time
 * @param parallelism the waiting jobs, divided by those of the longest partition; 0 without partitions, or if no job has waited
 * @param held the waiting jobs that consumers have fetched, and that no new replica can get
 * @param overtakenSeconds since the queue was last empty, if its jobs overtake each other; otherwise 0
 * @param mayDrop whether the queue may have a limit at which it drops jobs
 * @param unmeasured why the count of late jobs may be too low
 */
@InternalApi
public record JobAges(
        long oldestSeconds,
        boolean mayBeOlder,
        double parallelism,
        long held,
        long overtakenSeconds,
        boolean mayDrop,
        Optional<String> unmeasured) {

    @JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
    public JobAges {}

    /** Of a queue whose counts tell everything. */
    public JobAges(long oldestSeconds, boolean mayBeOlder, double parallelism) {
        this(oldestSeconds, mayBeOlder, parallelism, 0, 0, false, Optional.empty());
    }
}

package io.swell.bench.batches;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Batches with round numbers. */
final class Rounds {

    /** Jobs get the whole limit, and a node starts in 9 s, so one that the ideal orders works from 10 s on. */
    static final Platform PLATFORM = new Platform(Platform.CPU, 9);

    private Rounds() {}

    static Batch of(int count, Job job, Double... rounds) {
        List<Job> jobs = Stream.of(rounds)
                .flatMap(round -> Collections.nCopies(count, job.sentAt(round)).stream())
                .toList();
        return new Batch("1", "", Way.ROUTER, Batch.USUAL_WAIT, jobs, List.of(rounds), 0);
    }

    static Batch computing(int count, double seconds) {
        return of(count, Batch.computing(seconds, false), 0.0);
    }
}

package io.swell.bench.batches;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Batches with round numbers. */
final class Rounds {

    /** Jobs get the whole limit, and a node starts in 9 s, so one that the ideal orders works from 10 s on. */
    static final Platform PLATFORM = new Platform(Platform.CPU, 9, 3);

    private Rounds() {}

    static BenchBatch of(int count, Job job, Double... rounds) {
        List<Job> jobs = Stream.of(rounds)
                .flatMap(round -> Collections.nCopies(count, job.sentAt(round)).stream())
                .toList();
        return new BenchBatch("1", "", JobWay.ROUTER, BenchBatch.USUAL_WAIT, jobs, List.of(rounds), 0);
    }

    static BenchBatch computing(int count, double seconds) {
        return of(count, BenchBatch.computing(seconds, false), 0.0);
    }
}

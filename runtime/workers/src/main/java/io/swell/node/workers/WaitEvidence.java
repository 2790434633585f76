package io.swell.node.workers;

import io.swell.shared.protocol.JobAges;
import io.swell.shared.protocol.JobTally;
import io.swell.worker.Backlog.Trait;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the two measures of waits, and says when neither holds. Timestamps are exact, but those of a replay are old, and a
 * producer's clock may be ahead. So they count only while the queue's counts allow such waits. Counts need no clock, but assume that jobs begin in order. In any order, no job
 * has waited for longer than since the queue was empty. Times are in seconds.
 */
final class WaitEvidence {

    /** By how much the counts may understate a wait, since beginnings are reported late. */
    private static final double TOLERANCE = 4;

    /** More readings than a tally takes to arrive, and to forget a wait. */
    private static final int READINGS = 10;

    /** The live page's share of late jobs covers so long. */
    private static final double DOUBT_LASTS = 300;

    /** @param late jobs since the last reading */
    record Verdict(long late, JobAges ages) {}

    /** For each recent reading, the longest wait that the counts allow. */
    private final ArrayDeque<Double> possible = new ArrayDeque<>();

    private @Nullable QueueReading last;
    private double lastOldest;
    private double emptyAt;

    /** It holds until the queue is empty, since an overtaken job may wait until then. */
    private String disorder = "";

    /** Late jobs that the last counts have shown, and whose timestamps may still be on their way. */
    private long countedEarly;

    /** Late jobs that only the counts have shown, though jobs have timestamps. Those may be wrong, or on their way. */
    private long unconfirmed;

    private int readingsUnconfirmed;

    private String doubt = "";
    private double doubtEnds;

    /** Takes in a reading, and what follows from its counts. */
    Verdict judge(QueueReading reading, long lateByCounts, JobAges byCounts) {
        QueueReading before = Objects.requireNonNullElse(last, reading);
        JobTally jobs = reading.jobs();
        possible.add(lastOldest + reading.now() - before.now());
        if (possible.size() > READINGS) {
            possible.remove();
        }
        double overtaken = overtaken(reading);
        boolean seemTooShort = disorder.isEmpty()
                && lastOldest > Math.max(jobs.longestSeconds() + 1.0, reading.goal() / 2) + TOLERANCE;
        last = reading;
        lastOldest = Math.max((double) byCounts.oldestSeconds(), overtaken);

        boolean areTrue = reading.backlog().traits().contains(Trait.TRUE_TIMESTAMPS);
        boolean isTimed = jobs.timestamps() == JobTally.Timestamps.PRESENT
                && (areTrue
                        || jobs.longestSeconds() + 1 <= reading.goal()
                        || jobs.longestSeconds() <= Collections.max(possible) + TOLERANCE);
        long lateByTimestamps = Math.max(0, jobs.late() - before.jobs().late());
        long late = isTimed
                ? atLeast(seemTooShort && !areTrue ? lateByCounts : 0, Math.max(0, lateByTimestamps - countedEarly))
                : lateByCounts;
        countedEarly = jobs.timestamps() == JobTally.Timestamps.NO_JOBS ? lateByCounts + countedEarly / 2 : 0;

        long oldest = Math.max(
                byCounts.oldestSeconds(), isTimed && areTrue && reading.waiting() > 0 ? jobs.longestSeconds() : 0);
        return new Verdict(
                late,
                new JobAges(
                        oldest,
                        byCounts.mayBeOlder(),
                        byCounts.parallelism(),
                        jobs.held(),
                        (long) overtaken,
                        !reading.backlog().traits().contains(Trait.KEEPS_JOBS),
                        Optional.of(unmeasured(reading, overtaken, isTimed, byCounts))
                                .filter(why -> !why.isEmpty())));
    }

    /** The higher of both numbers of late jobs, without those that the counts have shown in an earlier reading. */
    private long atLeast(long byCounts, long byTimestamps) {
        long late = Math.max(byCounts, byTimestamps - unconfirmed);
        readingsUnconfirmed = byCounts > 0 ? 0 : Math.min(READINGS, readingsUnconfirmed + 1);
        unconfirmed = readingsUnconfirmed < READINGS ? unconfirmed + late - byTimestamps : 0;
        return late;
    }

    /** For how long a job may have been overtaken. Busy consumers nearly always hold a few jobs, which are about to begin. */
    private double overtaken(QueueReading reading) {
        if (last == null || (reading.backlog().waiting() == 0 && reading.jobs().held() <= reading.slots() / 2)) {
            emptyAt = reading.now();
            disorder = "";
        }
        disorder = disorder.isEmpty() ? reading.jobs().disorder() : disorder;
        return disorder.isEmpty() ? 0 : reading.now() - emptyAt;
    }

    /** A timestamp shows an overtaken job only once that begins; counts never do. */
    private String unmeasured(QueueReading reading, double overtaken, boolean isTimed, JobAges byCounts) {
        String why = isTimed ? "" : reading.jobs().unseen();
        if (!isTimed && byCounts.mayBeOlder()) {
            why = "jobs were waiting before a node began to read the queue";
        }
        if (overtaken > reading.goal()) {
            why = "the queue was not empty for longer than slo.wait, and " + disorder;
        }
        if (!why.isEmpty()) {
            doubt = why;
            doubtEnds = reading.now()
                    + (isTimed || reading.jobs().timestamps() == JobTally.Timestamps.NO_JOBS ? 0 : DOUBT_LASTS);
        } else if (reading.now() > doubtEnds) {
            doubt = "";
        }
        return doubt;
    }
}

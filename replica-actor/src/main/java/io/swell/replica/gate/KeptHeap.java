package io.swell.replica.gate;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the actors of one deployment keep on this node after their first message of a kind, such as a model. A further actor begins such a
 * message only if that fits once more. It counts as the {@link FirstUse} suggests, until the host has measured it with a collection.
 *
 * <p>Pure, and guarded by the lock of its {@link JobGate}. Sizes are bytes.
 */
public final class KeptHeap {

    /**
     * What has been measured.
     *
     * @param each of a further actor
     * @param all of the present ones
     */
    public record Measured(long each, long all) {
        public static final Measured NONE = new Measured(0, 0);
    }

    /** Whether an actor may begin a job. */
    enum Room {
        ENOUGH,
        /** That depends on first jobs that still run, or have not been measured. */
        NOT_YET,
        NONE
    }

    /** Less is not worth a collection. An actor is refused only above twice this share of the heap, so a measurement is then due. */
    private static final double WORTH_MEASURING = HeapRoom.LEAST_SHARE / 2;

    private final long max;
    private final Set<GatedActor> actors = new HashSet<>();

    /** What an actor keeps that has had a kind, as of the latest {@link #count}. Kinds of small actors are missing. */
    private Map<JobKind, Long> levels = Map.of();

    private @Nullable JobKind latest;
    private long measured;
    private long unmeasured;

    /** What the running first jobs are expected to add. */
    private long coming;

    /** Whether any first job has allocated a notable amount. Otherwise there is nothing to count. */
    private boolean isInUse;

    KeptHeap(long max) {
        this.max = max;
    }

    /** With what is expected. */
    long bytes() {
        return measured + unmeasured + coming;
    }

    /** @param free what the actors of all deployments may keep beyond their {@link #bytes} */
    Room roomFor(GatedActor actor, JobKind kind, long free) {
        if (actor.firstJobs.containsKey(kind)) {
            return Room.ENOUGH;
        }
        long more = missing(actor, kind);
        boolean fits = more < FirstUse.NOISE || more <= free || bytes() + more <= HeapRoom.LEAST_SHARE * max;
        if ((fits && !kind.firstJobMayBeLoading()) || isNeededAnyway(actor, kind)) {
            return Room.ENOUGH;
        }
        return fits || unmeasured + coming > 0 ? Room.NOT_YET : Room.NONE;
    }

    private long missing(GatedActor actor, JobKind kind) {
        Long level = levels.get(kind);
        return level == null ? 0 : Math.max(0, level - actor.keptBytes());
    }

    /** Some actor must take each kind, and the program's own pool is known to fit. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    private boolean isNeededAnyway(GatedActor actor, JobKind kind) {
        int least = actor.pool == null ? 1 : actor.pool.size();
        return actors.stream()
                        .filter(other ->
                                other.pool == actor.pool && other.takesMessages() && other.firstJobs.containsKey(kind))
                        .limit(least)
                        .count()
                < least;
    }

    void begins(GatedActor actor, GatedJob job) {
        if (actor.firstJobs.putIfAbsent(job.kind, job) == null) {
            actors.add(actor);
            job.firstOf = actor;
            job.kind.firstJobBegins(job);
            latest = job.kind;
            coming += missing(actor, job.kind);
        }
    }

    void refuse(GatedActor actor, JobKind kind) {
        actors.add(actor);
        if (!actor.lacksHeap()) {
            actor.lacksHeapFor = kind;
            latest = kind;
        }
    }

    /** @param hasRun false if it was given back */
    void firstJobEnded(GatedActor actor, GatedJob job, boolean hasRun) {
        if (!hasRun) {
            actor.firstJobs.remove(job.kind);
        }
        isInUse |= job.allocatedBytes >= FirstUse.NOISE;
        count();
    }

    void remove(GatedActor actor) {
        if (actors.remove(actor)) {
            count();
        }
    }

    /** Brings the sums up to date. */
    void count() {
        if (!isInUse) {
            return;
        }
        Map<JobKind, LongSummaryStatistics> byKind = new HashMap<>();
        measured = 0;
        unmeasured = 0;
        for (GatedActor actor : actors) {
            long kept = actor.keptBytes();
            for (GatedJob job : actor.firstJobs.values()) {
                long its = job.kind.firstUse.keptBy(job);
                measured += job.isMeasured ? its : 0;
                unmeasured += job.isMeasured ? 0 : its;
                if (job.hasEnded) {
                    byKind.computeIfAbsent(job.kind, _ -> new LongSummaryStatistics())
                            .accept(kept);
                }
            }
        }
        levels = new HashMap<>();
        byKind.forEach((kind, kept) -> levels.put(kind, usual(kept)));
        levels.values().removeIf(bytes -> bytes < FirstUse.NOISE);
        coming = actors.stream().mapToLong(this::comingOf).sum();
    }

    /** One actor has also loaded the classes, and what all share. So the largest counts only while it is the only one. */
    private static long usual(LongSummaryStatistics kept) {
        return kept.getCount() == 1 ? kept.getMax() : (kept.getSum() - kept.getMax()) / (kept.getCount() - 1);
    }

    private long comingOf(GatedActor actor) {
        return actor.firstJobs.values().stream()
                .filter(job -> !job.hasEnded && !job.hangs)
                .mapToLong(job -> missing(actor, job.kind))
                .max()
                .orElse(0);
    }

    /** Wakes the refused actors for which there is room now. */
    void review(long free) {
        for (GatedActor actor : actors) {
            JobKind kind = actor.lacksHeapFor;
            if (kind != null && roomFor(actor, kind, free) == Room.ENOUGH) {
                actor.lacksHeapFor = null;
                actor.wake.run();
            }
        }
    }

    /** The actors that take messages; 0 unless another one lacks the heap for that. */
    int limit() {
        return actors.stream().anyMatch(it -> it.lacksHeap() && !it.isDraining)
                ? (int) actors.stream().filter(GatedActor::takesMessages).count()
                : 0;
    }

    /** A collection cannot tell what is kept from what running jobs hold, unless their usual size is known. */
    boolean needsCollection(Collection<GatedJob> running) {
        return unmeasured > 0
                && bytes() >= WORTH_MEASURING * max
                && running.stream()
                        .allMatch(job ->
                                job.hangs || job.kind.firstUse.knowsLaterJobs() || job.allocatedBytes < FirstUse.NOISE);
    }

    /**
     * Takes in a collection, which covers the jobs that had ended by its begin.
     *
     * @param unexplained the heap that nothing but this deployment's actors is known to fill
     */
    void collected(long unexplained, long begunNanos) {
        List<GatedJob> all =
                actors.stream().flatMap(it -> it.firstJobs.values().stream()).toList();
        Map<JobKind, LongSummaryStatistics> covered = new HashMap<>();
        for (GatedJob job : all) {
            if (job.hasEnded && !job.isMeasured && job.endedNanos - begunNanos <= 0) {
                job.isMeasured = true;
                if (job.kind.firstUse.excessOf(job) > 0) {
                    covered.put(job.kind, new LongSummaryStatistics());
                }
            }
        }
        long left = unexplained;
        for (GatedJob job : all) {
            LongSummaryStatistics excess = covered.get(job.kind);
            if (excess == null) {
                left -= job.isMeasured ? job.kind.firstUse.keptBy(job) : 0;
            } else if (job.isMeasured) {
                excess.accept(job.kind.firstUse.excessOf(job));
            }
        }
        double share = (double) Math.max(0, left)
                / Math.max(
                        1,
                        covered.values().stream()
                                .mapToLong(LongSummaryStatistics::getSum)
                                .sum());
        covered.forEach((kind, excess) ->
                kind.firstUse.keepsAtMost(share < 1 ? (long) (share * (double) excess.getMax()) : Long.MAX_VALUE));
        count();
    }

    Measured measured() {
        return measured == 0 ? Measured.NONE : new Measured(levels.getOrDefault(latest, 0L), measured);
    }
}

package io.swell.controller.load;

import static io.swell.shared.load.LoadCounters.ARRIVALS;
import static io.swell.shared.load.LoadCounters.COMPLETIONS;
import static io.swell.shared.load.LoadCounters.FAILURES;
import static io.swell.shared.load.LoadCounters.LATE_WAITS;
import static io.swell.shared.load.LoadCounters.QUEUED_MICROS;
import static io.swell.shared.load.LoadCounters.REJECTIONS;
import static io.swell.shared.load.LoadCounters.RUNNING_MICROS;

import io.swell.shared.id.DeploymentId;

/** One deployment's load over all processes: a view of its row in {@link DeploymentLoads}. */
public final class DeploymentLoad {

    private final DeploymentId id;
    private final int ordinal;
    private final DeploymentLoads loads;
    private long unansweredAtRemoval;

    /** With processes that have died. They are no {@link #ends}, which would look like work that was done. */
    private long lost;

    DeploymentLoad(DeploymentId id, int ordinal, DeploymentLoads loads) {
        this.id = id;
        this.ordinal = ordinal;
        this.loads = loads;
    }

    /** Requests counted since this controller started. Counters never fall. */
    public record Counters(long arrivals, long completions, long failures, long rejections, long lateWaits) {}

    public DeploymentId id() {
        return id;
    }

    /** Its number among all deployments, from 0: an index is found faster than a name. */
    public int ordinal() {
        return ordinal;
    }

    /** Handles in all processes, as last reported. */
    public int handles() {
        return loads.handles(ordinal);
    }

    /** Requests waiting at handles, as last reported. */
    public int queued() {
        return loads.queued(ordinal);
    }

    /** Requests waiting or running, as last reported. */
    public int ongoing() {
        return loads.ongoing(ordinal);
    }

    /** The part of {@link #ongoing()} from processes that are silent or unreachable. */
    public int missingOngoing() {
        return loads.missingOngoing(ordinal);
    }

    /** Integral of ongoing requests since this controller started, in request-microseconds. */
    public long integralMicros(long nowMicros) {
        return loads.integralMicros(ordinal, nowMicros);
    }

    /** Requests that user code answered. */
    public long answers() {
        return loads.counted(ordinal, COMPLETIONS);
    }

    /** Time that requests have waited at handles, up to the same reports as the counters. */
    public long waitedMicros() {
        return loads.counted(ordinal, QUEUED_MICROS);
    }

    /** The same for their time at replicas. */
    public long workedMicros() {
        return loads.counted(ordinal, RUNNING_MICROS);
    }

    public long rejections() {
        return loads.counted(ordinal, REJECTIONS);
    }

    /** For a name without a deployment: whether it has handles, and requests have failed since it was removed, if it ever existed. */
    public boolean isCalledInVain() {
        return handles() > 0 && unanswered() > unansweredAtRemoval;
    }

    /** The requests that are ongoing may still fail. */
    void removed() {
        unansweredAtRemoval = unanswered() + ongoing();
    }

    private long unanswered() {
        return loads.counted(ordinal, FAILURES) + loads.counted(ordinal, REJECTIONS);
    }

    void lose(int requests) {
        lost += requests;
    }

    public Counters counters() {
        return new Counters(
                loads.counted(ordinal, ARRIVALS),
                loads.counted(ordinal, COMPLETIONS),
                loads.counted(ordinal, FAILURES) + lost,
                loads.counted(ordinal, REJECTIONS),
                loads.counted(ordinal, LATE_WAITS));
    }

    public long arrivals() {
        return loads.counted(ordinal, ARRIVALS);
    }

    public long ends() {
        return loads.counted(ordinal, COMPLETIONS) + loads.counted(ordinal, FAILURES);
    }

    public long lateWaits() {
        return loads.counted(ordinal, LATE_WAITS);
    }
}

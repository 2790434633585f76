package io.swell.controller.status.history;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ServiceTimes;
import io.swell.shared.protocol.HistoryCommand;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import io.swell.shared.protocol.history.ReplayHistory;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The last hour of every deployment: five minutes in steps of two seconds, before that in steps of twenty. It takes in
 * changes; values of other deployments stay the same. Steps in which no controller was running are marked.
 */
public final class ClusterHistory {

    /** Length of the steps that are copied to other processes. */
    public static final int COPIED_MILLIS = DeploymentTrack.COARSE_MILLIS;

    /** Age of the oldest step. */
    public static final long SPAN_MILLIS = (long) DeploymentTrack.COARSE_MILLIS * DeploymentTrack.COARSE_STEPS;

    /** Not sorted: comparing names would cost more than adding a sample. */
    private final Map<DeploymentId, DeploymentTrack> tracks = new HashMap<>();

    private final NavigableSet<DeploymentId> inOrder = new TreeSet<>();
    private long knownMillis;
    private long sinceMillis = Long.MAX_VALUE;
    private long watchedMillis;

    /** Adds a sample of the controller; samples come in order. */
    public void add(ClusterSample sample) {
        sinceMillis = Math.min(sinceMillis, sample.fromMillis());
        if (sample.fromMillis() != knownMillis) {
            watchedMillis = sample.fromMillis();
            tracks.values().forEach(track -> track.skip(knownMillis, sample.fromMillis()));
        }
        for (DeploymentSample changed : sample.changed()) {
            track(changed.deployment(), sample.fromMillis()).add(changed, sample.fromMillis(), sample.toMillis());
        }
        for (ClusterSample.Arrivals each : sample.arrivals()) {
            find(each.deployment())
                    .ifPresent(track -> track.replay()
                            .arrived(each.fromMillis(), each.toMillis(), each.requests(), each.handles()));
        }
        sample.coldStarts()
                .forEach((deployment, times) ->
                        find(deployment).ifPresent(track -> track.started(sample.toMillis(), times)));
        knownMillis = sample.toMillis();
    }

    /** Adds service times that a process has just sent. Its clock is not used, since it may differ from the controller's. */
    public void add(HistoryCommand.Served served) {
        long fromMillis = knownMillis - Math.clamp(served.millis(), 1, SPAN_MILLIS);
        for (ServiceTimes times : served.deployments()) {
            find(times.deployment()).ifPresent(track -> track.replay().served(fromMillis, knownMillis, times));
        }
    }

    /** Adds values for a replay from another process, after the steps that belong to them. */
    public void takeReplay(ReplayHistory copy) {
        find(copy.deployment()).ifPresent(track -> track.replay().take(copy));
    }

    /** The values for a replay of the time that {@link #all} covers; empty if no request came. */
    public Optional<ReplayHistory> replay(DeploymentId deployment) {
        return replay(deployment, endMillis() - SPAN_MILLIS, endMillis());
    }

    /** The same between two multiples of {@link #COPIED_MILLIS}. */
    Optional<ReplayHistory> replay(DeploymentId deployment, long fromMillis, long toMillis) {
        return find(deployment)
                .filter(DeploymentTrack::hasReplay)
                .map(track -> track.replay().between(deployment, fromMillis, toMillis));
    }

    private DeploymentTrack track(DeploymentId deployment, long nowMillis) {
        return tracks.computeIfAbsent(deployment, added -> {
            inOrder.add(added);
            return new DeploymentTrack(added, nowMillis);
        });
    }

    private Optional<DeploymentTrack> find(DeploymentId deployment) {
        return Optional.ofNullable(tracks.get(deployment));
    }

    /** End of the present coarse step. */
    private long endMillis() {
        return (knownMillis + COPIED_MILLIS - 1) / COPIED_MILLIS * COPIED_MILLIS;
    }

    /** Adds steps of {@link #COPIED_MILLIS} from another process, unless they are known here. */
    public void take(DeploymentHistory copy) {
        long endMillis = copy.startMillis() + (long) copy.steps() * copy.stepMillis();
        if (endMillis > knownMillis) {
            knownMillis = endMillis;
            // Copies of a removed deployment end without notice.
            tracks.values().removeIf(track -> track.endedBefore(endMillis - SPAN_MILLIS));
            inOrder.retainAll(tracks.keySet());
        }
        track(copy.deployment(), endMillis).take(copy, endMillis);
        for (int step = 0; step < copy.steps(); step++) {
            if (copy.amount(step, Measure.WATCHED) > 0) {
                sinceMillis = Math.min(sinceMillis, copy.startMillis() + (long) step * copy.stepMillis());
                return;
            }
        }
    }

    /** Forgets all other deployments. */
    public void keepOnly(Set<DeploymentId> deployed) {
        tracks.keySet().retainAll(deployed);
        inOrder.retainAll(deployed);
    }

    /** End of the latest sample, in milliseconds since 1970. */
    public long knownMillis() {
        return knownMillis;
    }

    /** Start of the history, at most an hour ago. */
    public long sinceMillis() {
        return Math.min(knownMillis, Math.max(sinceMillis, knownMillis - SPAN_MILLIS));
    }

    /** When the present controller started; 0 while there is none in this process. */
    public long watchedMillis() {
        return watchedMillis;
    }

    /** Deployments whose name comes later, in order. */
    public Collection<DeploymentId> deploymentsAfter(String name) {
        return name.isEmpty() ? inOrder : inOrder.tailSet(new DeploymentId(name), false);
    }

    /** The same without deployments that never changed: their present values are their whole history. */
    public Collection<DeploymentId> changingAfter(String name) {
        return deploymentsAfter(name).stream()
                .filter(deployment -> find(deployment).orElseThrow().hasChanged())
                .toList();
    }

    /** The history of a deployment as it is stored: an hour in coarse steps, the latest of them as fine steps. */
    public List<DeploymentHistory> all(DeploymentId deployment) {
        @Nullable DeploymentTrack track = tracks.get(deployment);
        if (track == null) {
            return List.of();
        }
        long end = endMillis();
        long start = end - SPAN_MILLIS;
        long fineFrom = Math.min(end, Math.max(start, track.fineFromMillis(knownMillis)));
        return List.of(
                track.steps(COPIED_MILLIS, start, count(start, fineFrom, COPIED_MILLIS), knownMillis),
                track.steps(
                        DeploymentTrack.FINE_MILLIS,
                        fineFrom,
                        count(fineFrom, knownMillis, DeploymentTrack.FINE_MILLIS),
                        knownMillis));
    }

    /**
     * The history in a number of steps from an instant on, each of two seconds or longer; empty for an unknown
     * deployment.
     */
    public DeploymentHistory steps(DeploymentId deployment, int stepMillis, long startMillis, int steps) {
        @Nullable DeploymentTrack track = tracks.get(deployment);
        return track == null
                ? new StepSums(deployment, stepMillis, startMillis, steps).history()
                : track.steps(stepMillis, startMillis, steps, knownMillis);
    }

    /** Steps that hold the time from one instant up to another. */
    private static int count(long fromMillis, long toMillis, int stepMillis) {
        return (int) Math.max(0, (toMillis - fromMillis + stepMillis - 1) / stepMillis);
    }
}

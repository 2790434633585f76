package io.swell.handle.choice;

import io.swell.handle.queue.Call;
import io.swell.handle.queue.CallQueue;
import io.swell.handle.replicas.Nanos;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.ReplicaPause;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.statistics.CallShare;
import io.swell.handle.statistics.Outliers;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.RoutingLimits;
import io.swell.shared.protocol.runs.ReplicaPace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas to which a handle may send requests. Immutable, but all handles of the process and all versions of the
 * list share its loads, its queue and its history.
 *
 * @param version grows with every list of the deployment; 0 before the first
 * @param detail why no replica runs; may be empty
 * @param line queue of handles of this process that wait for a slot of the deployment
 * @param tried replicas with a configuration that is tried; null for none
 */
public record RunningReplicas(
        long version,
        Availability availability,
        String detail,
        RoutingLimits limits,
        List<ReplicaLoad> replicas,
        WaitingLine line,
        CallHistory history,
        @Nullable Tried tried) {

    /** Replicas with a configuration that is tried, and the share of the calls that they get. */
    public record Tried(List<ReplicaLoad> replicas, CallShare share) {}

    /** How often a full actor is asked for its pace, since the news that it has room may be lost. */
    public static final long PACE_INQUIRY_NANOS = 250_000_000;

    /** Most waiting requests before a handle knows its deployment's limit. Generous, since that time is short. */
    public static final int MAX_QUEUED_BEFORE_LIMITS_ARE_KNOWN = 10_000;

    /** The list of a handle before its directory has routes. */
    public static final RunningReplicas NOT_KNOWN_YET = new RunningReplicas(
            0,
            Availability.DEPLOYED,
            "this process has heard nothing of the deployment from a controller yet",
            new RoutingLimits(1, MAX_QUEUED_BEFORE_LIMITS_ARE_KNOWN, Optional.empty()),
            List.of(),
            new WaitingLine(),
            new CallHistory(),
            null);

    public RunningReplicas {
        replicas = List.copyOf(replicas);
        history.noteSlots(limits.maxOngoingRequests());
    }

    /** Whether the actors' work cannot be seen, and the pool for it has yet to start. */
    public boolean lacksPool() {
        return history.shares().needsPool(replicas) && history.shares().awaitsPool(this);
    }

    public boolean isEmpty() {
        return replicas.isEmpty();
    }

    /** Whether the controller has confirmed the deployment. */
    public boolean isOfDeployment() {
        return version > 0 && availability != Availability.UNKNOWN;
    }

    /** The replica's load; empty if it may not receive requests. */
    public Optional<ReplicaLoad> find(ReplicaId replica) {
        return withTried().filter(load -> load.replica().equals(replica)).findFirst();
    }

    public Stream<ReplicaLoad> withTried() {
        return Stream.concat(replicas.stream(), tried == null ? Stream.empty() : tried.replicas().stream());
    }

    /** Why requests should not wait for a replica, in words; empty if they should. */
    public Optional<String> whyNotRunning() {
        if (limits.localPools().isPresent()) {
            return Optional.of(
                    "its actors belong to local pools, which take only their own messages; to share them, give the pool's entry cluster.enabled = on");
        }
        return switch (availability) {
            case DEPLOYED -> Optional.empty();
            case UNHEALTHY ->
                isEmpty() ? Optional.of(detail.isEmpty() ? "its replicas cannot start" : detail) : Optional.empty();
            case UNKNOWN -> Optional.of(detail.isEmpty() ? "there is no such deployment" : detail);
        };
    }

    /** Whether a call that has waited so long counts as late. */
    public boolean isOverSlo(long waitedNanos) {
        return limits.sloWait().isPresent()
                && waitedNanos > Nanos.of(limits.sloWait().get());
    }

    /** The replicas that would answer an attempt of this call when they have room. */
    Stream<ReplicaLoad> workingFor(Call call, long nowNanos) {
        return replicas.stream()
                .filter(replica ->
                        replica.isUsable() && !replica.score().isBroken(nowNanos) && !call.hasTried(replica));
    }

    /** Whether any replica would take an ordinary request now. */
    public boolean hasRoom(long nowNanos) {
        return replicas.stream().anyMatch(replica -> replica.hasRoom(limits.maxOngoingRequests(), nowNanos));
    }

    /** A canary, and a suspect beside sound replicas or in an outage, get single messages, so that they stay within their shares. */
    public int longestRunAt(ReplicaLoad replica, long nowNanos) {
        boolean isOnTrial = (tried != null && tried.replicas().contains(replica))
                || (replica.isSuspect() && SuspectShares.hasSound(replicas))
                || (replica.window().pace().throwing()
                        && !history.suspects().outage.isLasting(nowNanos));
        int longest = isOnTrial ? 1 : replica.window().longestRun(replica.reserved());
        return history.shares().appliesTo(replicas) ? Math.clamp(replica.share, 1, longest) : longest;
    }

    /**
     * How many more messages an actor of another node may get beside those that it has {@code open}. Its window dates from earlier turns. If
     * those were quick, it would take a whole burst of slow jobs, while each actor that pulls here takes one. So no more wait there than remain
     * for each of those.
     */
    public int shareOf(ReplicaLoad replica, int open, int waiting) {
        int lanes = replica.window().pace().lanes();
        int pulling = 0;
        for (int i = 0; i < replicas.size() && lanes > 0 && !replica.isHere(); i++) {
            ReplicaLoad other = replicas.get(i);
            pulling += other.isPulling() && other.isUsable() && other.takesMessages() ? 1 : 0;
        }
        return pulling == 0 || history.shares().appliesTo(replicas)
                ? Integer.MAX_VALUE
                : Math.max(0, lanes - open)
                        + Math.max(0, (waiting - Math.max(0, open - lanes) * pulling) / (pulling + 1));
    }

    /** Whether no replica is tried, held back, suspect or avoided. */
    public boolean treatsAllAlike() {
        return tried == null
                && limits.mostBusyActors() == 0
                && !history.hasOutliers()
                && replicas.stream().noneMatch(ReplicaLoad::isSuspect);
    }

    /** An actor has told its pace, which is compared with that of its warm siblings. Replies show that quick turns do their work. */
    public void compareTurns(ReplicaLoad replica) {
        history.noteActors();
        ReplicaPace pace = replica.window().pace();
        history.shares().paced(pace);
        long[] siblings = new long[pace.replies() || !limits.routing().avoidOutliers() ? 0 : replicas.size()];
        for (int i = 0; i < siblings.length; i++) {
            ReplicaLoad other = replicas.get(i);
            siblings[i] = other == replica || other.isWarming() || other.isSuspect()
                    ? 0
                    : other.window().pace().turnNanos();
        }
        replica.setCollapsed(Outliers.hasCollapsed(pace.turnNanos(), siblings));
    }

    /** How long the replicas need for so many requests, at least 1 ms; empty without replicas or response times. */
    public Optional<Duration> timeFor(int requests) {
        double slotNanos = (double) history.times().meanSlotNanos();
        double slots = 0;
        for (ReplicaLoad replica : replicas) {
            int lanes = replica.window().pace().lanes();
            if (replica.takesMessages()) {
                slots += lanes > 0 ? lanes : limits.maxOngoingRequests();
            }
        }
        return slotNanos == 0 || slots == 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(1, Math.round(requests * slotNanos / slots / 1e6))));
    }

    /** When to check again for a replica that takes this call; empty if only the end of another one makes room. */
    public OptionalLong nextTry(Call call, long nowNanos) {
        return call.chain().spareSlots() > 0
                ? OptionalLong.of(nowNanos + ReplicaPause.SHORTEST_NANOS)
                : nextTry(replicas.stream(), nowNanos);
    }

    /** The same for parked attempts. */
    public OptionalLong nextTry(List<CallQueue.Parked> parked, long nowNanos) {
        return nextTry(parked.stream().flatMap(group -> group.replicas().stream()), nowNanos);
    }

    private OptionalLong nextTry(Stream<ReplicaLoad> awaited, long nowNanos) {
        int max = limits.maxOngoingRequests();
        return awaited
                .filter(replica -> replica.couldHaveRoom(max) || !replica.takesMessages())
                .mapToLong(replica -> replica.takesMessages()
                        ? replica.pause().nextTryNanos(nowNanos) - nowNanos
                        : PACE_INQUIRY_NANOS)
                .min()
                .stream()
                .map(rest -> rest + nowNanos)
                .findFirst();
    }
}

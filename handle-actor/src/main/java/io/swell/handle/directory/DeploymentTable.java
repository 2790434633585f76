package io.swell.handle.directory;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.swell.handle.choice.BusyLimit;
import io.swell.handle.choice.CallHistory;
import io.swell.handle.choice.RunningReplicas;
import io.swell.handle.choice.RunningReplicas.Tried;
import io.swell.handle.directory.DirectoryNotice.RoutesChanged;
import io.swell.handle.replicas.ReplicaLoad;
import io.swell.handle.replicas.WaitingLine;
import io.swell.handle.statistics.CallCounts;
import io.swell.handle.statistics.CallShare;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.probes.NodeState;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.DirectoryCommand.DeploymentRoutes;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.ReplicaCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The replicas of one deployment, and the handles that use them. Used by the directory only. */
final class DeploymentTable {

    private final Supplier<String> hintIfUnknown;
    private final WaitingLine line = new WaitingLine();
    private final CallHistory history = new CallHistory();
    private final Map<ReplicaId, KnownReplica> replicas = new LinkedHashMap<>();
    private final Set<ActorRef<HandleCommand>> handles = new HashSet<>();
    private @Nullable DeploymentRoutes latest;
    private @Nullable Routes published;
    private long version;
    private boolean hasExisted;
    private boolean isRemoved;
    private @Nullable CanaryTrial trial;

    /** @param hintIfUnknown what this process knows if the controller has no such deployment; follows the controller's reason */
    DeploymentTable(Supplier<String> hintIfUnknown) {
        this.hintIfUnknown = hintIfUnknown;
    }

    /** Whether the controller has sent routes of this deployment. */
    boolean isKnown() {
        return latest != null;
    }

    int running() {
        return (int) replicas.values().stream().filter(KnownReplica::isRoutable).count();
    }

    boolean hasHandles() {
        return !handles.isEmpty();
    }

    /**
     * Whether it must be kept. Without handles the controller sends no news of the deployment: a table that says why calls fail
     * would go on saying so.
     */
    boolean isNeeded() {
        return hasHandles() || (!isRemoved && latest != null && latest.availability() == Availability.DEPLOYED);
    }

    /** Whether the deployment exists, as far as the controller has told. */
    boolean exists() {
        return latest != null && latest.availability() != Availability.UNKNOWN;
    }

    /** False for a name that only callers know. */
    boolean hasExisted() {
        return hasExisted;
    }

    /** The deployment was removed, which the controller tells only to a process with handles. */
    void markRemoved() {
        isRemoved = true;
    }

    /** Adds a handle and sends it the table, if there is one. */
    void subscribe(ActorRef<HandleCommand> handle) {
        handles.add(handle);
        routes().map(RoutesChanged::new).ifPresent(handle::tell);
    }

    void unsubscribe(ActorRef<HandleCommand> handle) {
        handles.remove(handle);
    }

    /**
     * Applies an update of the controller.
     *
     * @param complete whether {@code added} is the whole list
     * @return new replicas
     */
    List<KnownReplica> apply(DeploymentRoutes update, boolean complete) {
        latest = update;
        hasExisted |= exists();
        isRemoved = false;
        Collection<ReplicaId> gone = complete ? absentFrom(update.added()) : update.removed();
        gone.forEach(this::delist);
        List<KnownReplica> news = new ArrayList<>();
        for (ReplicaAddress address : update.added()) {
            KnownReplica known = replicas.get(address.replica());
            if (known != null) {
                known.list();
                known.load().setWarming(address.warming());
            } else {
                KnownReplica replica = new KnownReplica(address);
                replicas.put(address.replica(), replica);
                news.add(replica);
            }
        }
        published = null;
        return news;
    }

    /**
     * Starts, continues or ends the trial of a configuration.
     *
     * @param phase from 0 to 1, see {@link CallShare}
     * @return new replicas
     */
    List<KnownReplica> tryReplicas(TryReplicas order, double phase) {
        if (order.replicas().isEmpty()) {
            endTrial();
            return List.of();
        }
        if (trial == null || trial.version() != order.version()) {
            endTrial();
            trial = new CanaryTrial(
                    order.version(), new CallShare(order.share(), phase), new CallCounts(), new CallCounts());
        }
        Set<ReplicaId> named = new HashSet<>();
        List<KnownReplica> news = new ArrayList<>();
        for (ReplicaAddress address : order.replicas()) {
            named.add(address.replica());
            KnownReplica known = replicas.get(address.replica());
            if (known == null) {
                known = new KnownReplica(address);
                replicas.put(address.replica(), known);
                news.add(known);
                known.tryOut();
                published = null;
            } else if (!known.isRoutable() && !known.isTried() && !known.hasEnded()) {
                known.tryOut(); // again, after a time without a controller
                published = null;
            }
            known.load().setWarming(address.warming());
        }
        for (KnownReplica replica : replicas.values()) {
            if (replica.isTried() && !named.contains(replica.load().replica())) {
                replica.endTrial();
                published = null;
            }
        }
        return news;
    }

    void endTrial() {
        if (trial != null) {
            trial = null;
            replicas.values().forEach(KnownReplica::endTrial);
            replicas.values().removeIf(KnownReplica::isForgettable);
            replicas.values().forEach(replica -> replica.load().countIn(null));
            published = null;
        }
    }

    /** Null if no configuration is tried. */
    @Nullable
    CanaryTrial trial() {
        return trial;
    }

    /** The replica has ended. */
    void end(ReplicaId id) {
        KnownReplica replica = replicas.get(id);
        if (replica != null) {
            replica.end();
            forgetIfPossible(id, replica);
            published = null;
        }
    }

    Optional<KnownReplica> find(ReplicaId id) {
        return Optional.ofNullable(replicas.get(id));
    }

    /** The replica if it has ended and is still listed. */
    Optional<KnownReplica> ended(ReplicaId id) {
        return find(id).filter(KnownReplica::hasEnded);
    }

    /** The replica was reported to have ended, but runs. */
    void goOn(KnownReplica replica) {
        replica.goOn();
        published = null;
    }

    /** Sets the state of every replica at this address; handles share it. */
    void setNodeState(Address address, NodeState state) {
        boolean isConcerned = false;
        for (KnownReplica replica : replicas.values()) {
            if (replica.isAt(address)) {
                replica.load().setNodeState(state);
                isConcerned = true;
            }
        }
        if (isConcerned && state == NodeState.REACHABLE) {
            line.slotFreed(null);
        } else if (isConcerned && state.isLost()) {
            tellAll(new DirectoryNotice.ReplicasUnreachable());
        }
    }

    /** Whether the table has changed since it was last sent to handles. */
    boolean isUnpublished() {
        return published == null;
    }

    /** Sends all handles the current table. */
    void publish() {
        routes().map(RoutesChanged::new).ifPresent(this::tellAll);
    }

    void tellAll(HandleCommand notice) {
        handles.forEach(handle -> handle.tell(notice));
    }

    private void delist(ReplicaId id) {
        KnownReplica replica = replicas.get(id);
        if (replica != null) {
            replica.delist();
            forgetIfPossible(id, replica);
        }
    }

    private void forgetIfPossible(ReplicaId id, KnownReplica replica) {
        if (replica.isForgettable()) {
            replicas.remove(id);
        }
    }

    private List<ReplicaId> absentFrom(List<ReplicaAddress> listed) {
        Set<ReplicaId> ids = new HashSet<>();
        listed.forEach(address -> ids.add(address.replica()));
        return replicas.keySet().stream().filter(id -> !ids.contains(id)).toList();
    }

    Optional<Routes> routes() {
        if (published == null && latest != null) {
            published = build(latest);
        }
        return Optional.ofNullable(published);
    }

    private Routes build(DeploymentRoutes state) {
        List<ReplicaLoad> routable = new ArrayList<>();
        List<ReplicaLoad> tried = new ArrayList<>();
        CanaryTrial trialNow = trial;
        Map<ReplicaId, ActorRef<ReplicaCommand>> refs = new HashMap<>();
        replicas.forEach((id, replica) -> {
            replica.load().setListed(replica.isRoutable() || replica.isTried());
            if (replica.isRoutable()) {
                routable.add(replica.load());
            } else if (replica.isTried()) {
                tried.add(replica.load());
            }
            if (trialNow != null) {
                replica.load().countIn(replica.isTried() ? trialNow.tried() : trialNow.others());
            }
            if (!replica.hasEnded()) {
                refs.put(id, replica.ref());
            }
        });
        RunningReplicas running = new RunningReplicas(
                ++version,
                state.availability(),
                state.availability() == Availability.UNKNOWN ? state.detail() + hintIfUnknown.get() : state.detail(),
                state.limits(),
                state.limits().mostBusyActors() > 0 ? BusyLimit.inOrder(routable) : routable,
                line,
                history,
                trialNow == null || tried.isEmpty() ? null : new Tried(tried, trialNow.share()));
        return new Routes(running, refs);
    }
}

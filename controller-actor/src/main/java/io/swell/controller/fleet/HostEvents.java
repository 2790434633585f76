package io.swell.controller.fleet;

import io.swell.controller.fleet.deployments.Attention;
import io.swell.controller.fleet.deployments.DeploymentState;
import io.swell.controller.fleet.hosts.Absences;
import io.swell.controller.fleet.hosts.Host;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostKind;
import io.swell.controller.fleet.hosts.Hosts;
import io.swell.controller.fleet.hosts.Replica;
import io.swell.controller.fleet.planning.DeploymentReconciler;
import io.swell.controller.fleet.planning.Observations;
import io.swell.controller.fleet.planning.Spreading;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.hosts.HostHeap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Works out what it means for the deployments when a host reports, is closed, falls silent or is gone. */
final class HostEvents {

    private final Hosts hosts;
    private final Map<DeploymentId, DeploymentState> deployments;
    private final Function<DeploymentId, DeploymentState> states;
    private final Attention attention;
    private final DeploymentReconciler reconciler;
    private final Observations observations;
    private final Quarantine quarantine;
    private final Spreading spreading;
    private final Absences absences = new Absences();
    /** Hosts that have become reachable since the last plan. */
    private final List<Host> returned = new ArrayList<>();

    private long news;

    /** @param states adds a deployment that is not known */
    HostEvents(
            Hosts hosts,
            Map<DeploymentId, DeploymentState> deployments,
            Function<DeploymentId, DeploymentState> states,
            Attention attention,
            DeploymentReconciler reconciler,
            Observations observations,
            Quarantine quarantine,
            Spreading spreading) {
        this.hosts = hosts;
        this.deployments = deployments;
        this.states = states;
        this.attention = attention;
        this.reconciler = reconciler;
        this.observations = observations;
        this.quarantine = quarantine;
        this.spreading = spreading;
    }

    void reported(HostChanges changes, long now) {
        boolean hasJoined = !hosts.hasReported(changes.host());
        Host host = hosts.reported(changes.host());
        boolean hasOtherHandlers = changes.handlers()
                .map(handlers -> hosts.registered(host, handlers))
                .orElse(false);
        if (hosts.wasComplete() && (hasJoined || hasOtherHandlers)) {
            spreadAgain(now);
        }
        Optional<HostHeap> heap = host.heap();
        boolean isNews = host.accept(changes) || hasOtherHandlers;
        quarantine.reported(host, now);
        observations.fold(host, changes, now);
        observations.measure(host, changes, !heap.equals(host.heap()), now);
        if (isNews) {
            news++;
            decideIfRemovable(host);
            touchAllOn(host);
            attention.touchUnplaced();
            touchAllIfLargestChanged();
        }
        if (hasJoined) {
            hosts.keepWaiting(now);
            host.setJoined(now, !hosts.wasComplete());
            absences.observe(host, now);
            quarantine.joined(host, hosts.members() == 1, now);
            retryOn(host, now);
        }
    }

    void setUpNumber(ProcessId process, int upNumber) {
        hosts.setUpNumber(process, upNumber);
        hosts.controllerNodes().forEach(this::decideIfRemovable);
    }

    private void decideIfRemovable(Host host) {
        boolean isRemovable = hosts.kindOf(host) == HostKind.PLAIN
                && hosts.supply().isPool(host.node().pool());
        host.setRemovableBy(isRemovable ? hosts.supply() : null);
    }

    private void spreadAgain(long now) {
        spreading.hostsChanged(now);
        deployments.values().stream()
                .filter(DeploymentState::hasAllOnOneHost)
                .forEach(each -> attention.touch(each.id()));
    }

    /** A new node of a pool may have been ordered for replicas that fail elsewhere, so they do not wait for their next attempt. */
    private void retryOn(Host host, long now) {
        if (host.isRemovable()) {
            deployments.values().stream()
                    .filter(each -> each.backoff().endPause(now))
                    .forEach(each -> attention.touch(each.id()));
        }
    }

    /** Plans again the replicas that fitted on no host, after the hosts' resources changed. */
    private void touchAllIfLargestChanged() {
        if (hosts.largestChanged()) {
            deployments.keySet().forEach(attention::touch);
        }
    }

    void handlersChecked(ProcessId process, Map<String, String> problems) {
        Host host = hosts.find(process);
        if (host != null && host.checked(problems)) {
            deployments.values().stream()
                    .filter(each -> each.isDeployed()
                            && problems.containsKey(each.template().version()))
                    .forEach(each -> attention.touch(each.id()));
        }
    }

    void setClosed(ProcessId process, boolean isClosed, boolean evicts) {
        Host host = hosts.find(process);
        if (host != null) {
            host.setClosed(isClosed, evicts);
            touchAllOn(host);
            attention.touchUnplaced();
        }
    }

    void gone(ProcessId process, long now) {
        Host host = hosts.remove(process);
        hosts.controllerNodes().forEach(this::decideIfRemovable);
        news++;
        if (host != null) {
            absences.forget(host);
            returned.removeIf(host::equals);
            quarantine.gone(host, now);
            if (host.isKept()) {
                spreadAgain(now); // its pool has reached its minimum
            }
            for (Replica replica : host.replicas()) {
                states.apply(replica.id().deployment()).forget(replica);
                attention.touch(replica.id().deployment());
            }
        }
        deployments.values().forEach(deployment -> deployment.hostGone(process));
        attention.touchUnplaced(); // no room on the host is owed to them any more
        touchAllIfLargestChanged();
    }

    void setReachable(ProcessId process, boolean isReachable, long now) {
        Host host = hosts.setReachable(process, isReachable);
        if (host != null) {
            absences.observe(host, now);
            if (host.isReachable()) {
                returned.add(host);
            }
            host.repeatStops();
            replanReplicasOn(host);
            attention.touchUnplaced();
        }
    }

    /** To be called before each plan. */
    void advance(long now) {
        absences.advance(now).forEach(this::replanReplicasOn);
        returned.forEach(host -> host.replicas()
                .forEach(replica ->
                        reconciler.renewDeadline(states.apply(replica.id().deployment()), replica, now)));
        returned.clear();
    }

    long dueMicros() {
        return absences.dueMicros();
    }

    /** Grows when a host joins, leaves, is sealed or is gone. */
    long news() {
        return news;
    }

    private void replanReplicasOn(Host host) {
        host.replicas().stream()
                .filter(Replica::isRunning)
                .forEach(replica -> attention.routingChanged(replica.id().deployment()));
        touchAllOn(host);
    }

    private void touchAllOn(Host host) {
        host.replicas().forEach(replica -> attention.touch(replica.id().deployment()));
    }
}

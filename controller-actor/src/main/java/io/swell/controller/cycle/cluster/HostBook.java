package io.swell.controller.cycle.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.hosts.HostReportParts;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.routes.ReplicaPlace;
import io.swell.shared.protocol.routes.ReplicaPlace.Parent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Maps the names of replica hosts and replicas to their actor refs. The pure packages know hosts by name only. */
public final class HostBook {

    private final Set<ActorRef<HostCommand>> introduced = new HashSet<>();
    private final Map<ProcessId, ActorRef<HostCommand>> hosts = new HashMap<>();
    private final Map<ProcessId, Map<String, Parent>> parents = new HashMap<>();
    private final HostReportParts parts = new HostReportParts();
    private final ActorRefResolver resolver;
    private int lastParent;

    public HostBook(ActorRefResolver resolver) {
        this.resolver = resolver;
    }

    /** Hosts that were found and do not know this controller yet. */
    public Set<ActorRef<HostCommand>> introduce(Set<ActorRef<HostCommand>> found) {
        Set<ActorRef<HostCommand>> strangers = new HashSet<>(found);
        strangers.removeAll(introduced);
        introduced.retainAll(found);
        introduced.addAll(found);
        return strangers;
    }

    /** Hosts that have not answered the controller's introduction, which may be lost. */
    public Set<ActorRef<HostCommand>> unanswered() {
        Set<ActorRef<HostCommand>> silent = new HashSet<>(introduced);
        silent.removeAll(hosts.values());
        return silent;
    }

    /** The report that this part completes; empty if others are missing. */
    public Optional<HostReport> whole(HostReport part) {
        return parts.whole(part);
    }

    /** Remembers the ref of a host that has reported. */
    public void file(HostReport report) {
        hosts.put(report.process(), report.host());
    }

    /** Converts a report for the pure packages, which know no refs. */
    public HostChanges changes(HostReport report) {
        Map<String, Parent> known = parents.computeIfAbsent(report.process(), process -> new HashMap<>(2));
        return new HostChanges(
                report.process(),
                report.base(),
                report.sequence(),
                new ResourceAmounts(report.resources()),
                report.leaving(),
                report.replicas().stream()
                        .map(replica -> observed(replica, known))
                        .toList(),
                report.removed(),
                report.node(),
                report.handlers());
    }

    public void remove(ProcessId process) {
        hosts.remove(process);
        parents.remove(process);
        parts.forget(process);
    }

    /** All hosts that have reported. */
    public Map<ProcessId, ActorRef<HostCommand>> all() {
        return Map.copyOf(hosts);
    }

    public @Nullable ActorRef<HostCommand> host(ProcessId process) {
        return hosts.get(process);
    }

    private ObservedReplica observed(HostedReplica replica, Map<String, Parent> known) {
        return new ObservedReplica(
                replica.replica(),
                replica.version(),
                replica.phase(),
                replica.detail(),
                ReplicaPlace.of(
                        replica.replica(),
                        resolver.toSerializationFormat(replica.ref()),
                        path -> known.computeIfAbsent(path, first -> new Parent(++lastParent, first))),
                replica.requestsAtRisk(),
                replica.blockedMillis(),
                replica.cycle(),
                replica.reconfigurable(),
                replica.onlyLocal(),
                replica.warming(),
                replica.hasWindow() || replica.hasWindowForCalls(),
                replica.sickness(),
                replica.findings().orElse(MessageFindings.NONE),
                replica.ofRouters(),
                replica.routee().orElse(RouteeTraits.PLAIN));
    }
}

package io.swell.testsupport;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.ControllerCommand.HostMetrics;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.MetricSum;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.HandleCommand;
import io.swell.shared.protocol.HandleCommand.Call;
import io.swell.shared.protocol.HandleCommand.Ticket;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.HostCommand.ReplicaSpec;
import io.swell.shared.protocol.HostCommand.StartReplica;
import io.swell.shared.protocol.ReplicaCommand;
import io.swell.shared.protocol.ReplicaCommand.Abandon;
import io.swell.shared.protocol.RequestOutcome;
import io.swell.shared.protocol.Term;
import io.swell.shared.trace.CallChain;
import io.swell.shared.trace.CallContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Makes Swell's messages from the components that most tests care about, so that a new component changes only this class. */
public final class Messages {

    private Messages() {}

    public static HostMetrics hostMetrics(
            ProcessId process, long sequence, int part, int parts, List<MetricSum> metrics) {
        return new HostMetrics(process, sequence, part, parts, metrics, Optional.empty());
    }

    public static HostReport hostReport(
            ProcessId process,
            long base,
            long sequence,
            int part,
            int parts,
            Map<String, Double> resources,
            boolean leaving,
            List<HostedReplica> replicas,
            List<ReplicaId> removed,
            ActorRef<HostCommand> host) {
        return new HostReport(
                process,
                base,
                sequence,
                part,
                parts,
                resources,
                leaving,
                replicas,
                removed,
                host,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    public static HostedReplica hostedReplica(
            ReplicaId replica,
            String version,
            ReplicaPhase phase,
            String detail,
            ActorRef<ReplicaCommand> ref,
            OptionalInt requestsAtRisk,
            long blockedMillis,
            String cycle) {
        return new HostedReplica(
                replica,
                version,
                phase,
                detail,
                ref,
                requestsAtRisk,
                blockedMillis,
                cycle,
                false,
                "",
                false,
                /* hasWindow= */ false,
                Optional.empty(),
                Optional.empty(),
                /* ofRouters= */ false,
                /* hasWindowForCalls= */ false,
                Optional.empty());
    }

    public static Call call(Object request, Optional<Duration> timeout, ActorRef<RequestOutcome> replyTo) {
        return call(request, timeout, replyTo, new Ticket());
    }

    public static Call call(
            Object request, Optional<Duration> timeout, ActorRef<RequestOutcome> replyTo, Ticket ticket) {
        return new Call(request, timeout, replyTo, ticket, CallContext.ofCall(), CallChain.NONE, false, null);
    }

    public static ReplicaSpec replicaSpec(
            String version,
            String handler,
            String handlerConfig,
            int maxOngoingRequests,
            Duration gracefulShutdownTimeout,
            long abandonedRequestMillis) {
        return new ReplicaSpec(
                version,
                handler,
                handlerConfig,
                maxOngoingRequests,
                gracefulShutdownTimeout,
                abandonedRequestMillis,
                0,
                /* declaresMemory= */ false,
                Optional.empty(),
                /* hasDefaultSlots= */ false);
    }

    public static StartReplica startReplica(Term term, ReplicaId replica, ReplicaSpec spec) {
        return new StartReplica(term, replica, spec, 0, 0, /* jobsPerCore= */ 0);
    }

    public static Abandon abandon(long requestId, ActorRef<HandleCommand> replyTo) {
        return new Abandon(requestId, replyTo, false);
    }
}

package io.swell.controller;

import akka.actor.typed.ActorRef;
import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.Effects;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.NodeOrders;
import io.swell.controller.cycle.cluster.RoutePublisher;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.deploy.Deployer;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.Receipt.RefusedEntry;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.saved.SavedTexts;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.protocol.ControllerCommand.PushMetrics;
import io.swell.shared.protocol.HostCommand;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.transport.PayloadChannel;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Runs the {@link ControlCycle} in a cluster. It takes in load reports, and carries out the effects of each cycle: it logs and saves decisions, sends
 * commands to hosts and providers, and tells each process which replica addresses changed.
 */
public final class ControlLoop {

    /** Invalid entries of one report that are logged one by one. */
    private static final int MOST_LOGGED = 10;

    private final ControllerState state;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final Deployer deployer;
    private final SavedTexts memory;
    private final NodeOrders nodes;
    private final RoutePublisher routes;
    private final ControlCycle cycle;
    private final PayloadChannel channel;
    private final LongSupplier wallMillis;
    private final Logger log;

    ControlLoop(
            ControllerState state,
            Deployer deployer,
            SavedTexts memory,
            NodeOrders nodes,
            RoutePublisher routes,
            PayloadChannel channel,
            LongSupplier wallMillis,
            Logger log) {
        this.state = state;
        this.channel = channel;
        this.autoscaler = state.autoscaler();
        this.fleet = state.fleet();
        this.deployer = deployer;
        this.memory = memory;
        this.nodes = nodes;
        this.routes = routes;
        this.cycle = state.cycle();
        this.wallMillis = wallMillis;
        this.log = log;
    }

    /** Adds a report to the load. Decisions follow in the next cycle, after all waiting reports. */
    Receipt take(PushMetrics message, long nowMicros) {
        MetricsReport report = message.report();
        Receipt.Filed filed = autoscaler.load().record(report, nowMicros);
        if (report.isSnapshot() && autoscaler.load().isTakingOver(nowMicros)) {
            fleet.hostsAsked(nowMicros); // their inventories may wait behind the snapshots
        }
        state.status().count(report, filed);
        logRefused(report.process(), filed.refused());
        if (!(filed.receipt() instanceof Receipt.Stranger)) {
            state.routing().reported(report, message.directory(), nowMicros);
        }
        return filed.receipt();
    }

    /** Runs a cycle, and returns whether another one must follow at once. */
    boolean settle(long nowMicros) {
        autoscaler.wallTime(wallMillis.getAsLong() - Math.floorDiv(nowMicros, 1_000), nowMicros);
        boolean decides = fleet.isComplete();
        if (decides) {
            deployer.adoptOnce(nowMicros);
            nodes.beforeCycle(nowMicros);
        }
        boolean again = cycle.run(nowMicros, new InCluster(nowMicros));
        if (decides) {
            nodes.afterCycle(nowMicros);
        }
        // Before all hosts have reported, handles would be told that replicas they use are gone.
        return (deployer.knowsWhatRuns() && routes.publish(nowMicros)) || again;
    }

    /** When the next cycle is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    long dueMicros() {
        return cycle.dueMicros();
    }

    /** The effects of one cycle. */
    private final class InCluster implements Effects {

        private final long nowMicros;

        InCluster(long nowMicros) {
            this.nowMicros = nowMicros;
        }

        @Override
        public void needChanged(DeploymentId deployment) {
            deployer.save(deployment, autoscaler.of(deployment).needed(), nowMicros);
        }

        @Override
        public void decided(List<Autoscaler.Change> changes) {
            for (Autoscaler.Change change : changes) {
                log.info("{} {}", change.deployment(), state.status().sentence(change));
                state.status().count(change.decision());
                deployer.save(change.deployment(), change.decision().needed(), nowMicros);
            }
            memory.writeTargets();
            autoscaler.takePolicyStates(nowMicros).forEach(memory::save);
        }

        @Override
        public void resized(DeploymentId deployment, int slots) {
            routes.changed(deployment);
        }

        @Override
        public void setSlots(ProcessId host, DeploymentId deployment, int slots) {
            send(new HostCommand.SetSlots(state.term(), deployment, slots), host);
        }

        @Override
        public void setJobsPerCore(ProcessId host, DeploymentId deployment, int most) {
            send(new HostCommand.SetJobsPerCore(state.term(), deployment, most), host);
        }

        @Override
        public void node(NodeCommand command) {
            nodes.send(command);
        }

        @Override
        public void nodeEnded(ProcessId process) {
            nodes.remove(process);
        }

        @Override
        public void replica(ReplicaOperation operation) {
            ActorRef<HostCommand> host = state.hosts().host(operation.host());
            if (host == null) {
                return; // The order is repeated after the host's next report.
            }
            log.debug(
                    "Sent a command to a node. order={} replica={} host={}",
                    operation.getClass().getSimpleName(),
                    operation.replica(),
                    operation.host());
            switch (operation) {
                case ReplicaOperation.Start start -> {
                    DeploymentConfig config = state.specs()
                            .config(
                                    start.replica().deployment(),
                                    start.template().version());
                    if (config != null) {
                        channel.send(
                                new HostCommand.StartReplica(
                                        state.term(),
                                        start.replica(),
                                        DeployedSpecs.spec(config),
                                        config.measuresSlots()
                                                ? autoscaler
                                                        .of(config.id())
                                                        .slots()
                                                        .atHosts()
                                                : 0,
                                        cycle.usualCallMicros(config.id(), nowMicros),
                                        cycle.jobsPerCore(config.id())),
                                host);
                    }
                }
                case ReplicaOperation.Reconfigure order -> {
                    DeploymentConfig config =
                            state.specs().config(order.replica().deployment());
                    if (config != null) {
                        String version = DeployedSpecs.spec(config).version();
                        channel.send(
                                new HostCommand.ReconfigureReplica(
                                        state.term(), order.replica(), version, config.handlerConfig()),
                                host);
                    }
                }
                case ReplicaOperation.Drain drain -> {
                    DeploymentConfig config =
                            state.specs().config(drain.replica().deployment());
                    boolean awaitsCalls = config != null && config.drainAwaitsCalls();
                    channel.send(
                            new HostCommand.DrainReplica(
                                    state.term(),
                                    drain.replica(),
                                    drain.withoutDeadline(),
                                    awaitsCalls,
                                    drain.reason()),
                            host);
                }
                case ReplicaOperation.Stop stop ->
                    channel.send(new HostCommand.StopReplica(state.term(), stop.replica()), host);
            }
        }

        @Override
        public void ask(Question question) {
            send(new HostCommand.CountRequests(state.term(), question.deployment()), question.host());
        }

        @Override
        public void routesChanged(DeploymentId deployment) {
            routes.changed(deployment);
        }

        private void send(HostCommand command, ProcessId process) {
            ActorRef<HostCommand> host = state.hosts().host(process);
            if (host != null) {
                channel.send(command, host);
            }
        }
    }

    /** A broken sender repeats its mistake in every entry and interval; a few messages are enough. */
    private void logRefused(ProcessId process, List<RefusedEntry> entries) {
        for (RefusedEntry entry : entries.subList(0, Math.min(MOST_LOGGED, entries.size()))) {
            log.warn(
                    "Ignored an invalid entry of a load report; the other entries count. process={} deployment={} rule={}",
                    process,
                    entry.deployment(),
                    entry.rule());
        }
        if (entries.size() > MOST_LOGGED) {
            log.warn(
                    "Ignored more invalid entries of that load report. process={} more={}",
                    process,
                    entries.size() - MOST_LOGGED);
        }
    }
}

package io.swell.controller;

import akka.actor.typed.ActorRef;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.deploy.Deployer;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.Question;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.load.Receipt;
import io.swell.controller.load.Receipt.RefusedEntry;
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
 * The controller's main loop. It takes in load reports, and in each turn decides targets, sends commands to replica hosts, and tells
 * each process which replica addresses changed. A turn handles only the deployments that changed or are due. The exceptions are the
 * CPU reservations, every five seconds, and the plan of a cluster with node pools, every second.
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
    private final SlotOrders slots;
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
        this.slots = new SlotOrders(state, routes, channel);
        this.wallMillis = wallMillis;
        this.log = log;
    }

    /** Adds a report to the load. Decisions follow in the next turn, after all waiting reports. */
    Receipt take(PushMetrics message, long nowMicros) {
        MetricsReport report = message.report();
        Receipt.Filed filed = autoscaler.load().record(report, nowMicros);
        state.status().count(report, filed);
        logRefused(report.process(), filed.refused());
        if (!(filed.receipt() instanceof Receipt.Stranger)) {
            state.routing().reported(report, message.directory(), nowMicros);
        }
        return filed.receipt();
    }

    /** Takes a turn, and returns whether another one must follow at once. */
    boolean settle(long nowMicros) {
        autoscaler.wallTime(wallMillis.getAsLong() - Math.floorDiv(nowMicros, 1_000), nowMicros);
        if (fleet.isComplete()) {
            deployer.adoptOnce(nowMicros);
            slots.read(nowMicros);
            decide(nowMicros);
            slots.send();
            memory.writeTargets();
            autoscaler.takePolicyStates(nowMicros).forEach(memory::save);
            nodes.settle(nowMicros);
        }
        fleet.plan(nowMicros).forEach(operation -> order(operation, nowMicros));
        fleet.takeQuestions().forEach(this::ask);
        boolean again = observe();
        // Before all hosts have reported, handles would be told that replicas they use are gone.
        return (deployer.knowsWhatRuns() ? routes.publish(nowMicros) : fleet.isComplete()) || again;
    }

    /** When the next turn is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    long dueMicros() {
        long decisions = Math.min(autoscaler.dueMicros(), state.nodes().dueMicros());
        return Math.min(fleet.isComplete() ? decisions : Long.MAX_VALUE, fleet.dueMicros());
    }

    private void decide(long nowMicros) {
        for (Autoscaler.Change change : autoscaler.decide(nowMicros)) {
            log.info("{} {}", change.deployment(), state.status().sentence(change));
            state.status().count(change.decision());
            deployer.grant(change.deployment(), change.decision().target(), nowMicros);
        }
    }

    private void order(ReplicaOperation operation, long nowMicros) {
        ActorRef<HostCommand> host = state.hosts().host(operation.host());
        if (host == null) {
            return; // The order is repeated after the host's next report.
        }
        log.debug(
                "Sent a command to a node. order={} replica={} host={}",
                operation.getClass().getSimpleName(),
                operation.replica(),
                operation.host());
        if (operation instanceof ReplicaOperation.Start start) {
            DeploymentConfig config = state.specs()
                    .config(start.replica().deployment(), start.template().version());
            if (config != null) {
                channel.send(
                        new HostCommand.StartReplica(
                                state.term(),
                                start.replica(),
                                DeployedSpecs.spec(config),
                                config.measuresSlots() ? slots.of(config.id()) : 0,
                                usualCallMicros(config.id(), nowMicros)),
                        host);
            }
        } else if (operation instanceof ReplicaOperation.Reconfigure order) {
            DeploymentConfig config = state.specs().config(order.replica().deployment());
            if (config != null) {
                String version = DeployedSpecs.spec(config).version();
                channel.send(
                        new HostCommand.ReconfigureReplica(
                                state.term(), order.replica(), version, config.handlerConfig()),
                        host);
            }
        } else if (operation instanceof ReplicaOperation.Drain drain) {
            DeploymentConfig config = state.specs().config(drain.replica().deployment());
            boolean awaitsCalls = config != null && config.drainAwaitsCalls();
            channel.send(
                    new HostCommand.DrainReplica(state.term(), drain.replica(), drain.withoutDeadline(), awaitsCalls),
                    host);
        } else if (operation instanceof ReplicaOperation.Stop stop) {
            channel.send(new HostCommand.StopReplica(state.term(), stop.replica()), host);
        }
    }

    /** 0 without recent calls. Workers have none: they take jobs at their own speed. */
    private long usualCallMicros(DeploymentId deployment, long nowMicros) {
        return fleet.hasWorkers(deployment) ? 0 : autoscaler.usualCallMicros(deployment, nowMicros);
    }

    private void ask(Question question) {
        ActorRef<HostCommand> host = state.hosts().host(question.host());
        if (host != null) {
            channel.send(new HostCommand.CountRequests(state.term(), question.deployment()), host);
        }
    }

    /** Tells the autoscaler how many replicas run, and returns whether that changed. */
    private boolean observe() {
        boolean hasChanged = false;
        for (DeploymentId changed : fleet.takeRoutingChanges()) {
            routes.changed(changed);
            autoscaler.observeWarming(changed, fleet.warming(changed));
            hasChanged |= autoscaler.observeRunning(changed, fleet.running(changed));
        }
        return hasChanged;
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

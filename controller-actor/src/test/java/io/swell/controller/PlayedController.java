package io.swell.controller;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import io.swell.controller.cycle.Effects;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.nodes.machines.ProviderAnswer;
import io.swell.provider.NodeListing;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.HandleId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.load.LoadMeter;
import io.swell.shared.protocol.ControllerCommand.HostReport;
import io.swell.shared.protocol.ControllerCommand.HostedReplica;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.StatusPage;
import io.swell.shared.protocol.Term;
import io.swell.shared.report.ProcessReports;
import io.swell.testsupport.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The parts of a controller in virtual time, with one process that has a handle for each deployment, and one host whose
 * replicas run as soon as they are ordered.
 */
final class PlayedController implements Effects {

    private static final ProcessId PROCESS = new ProcessId("process:1", 1);
    private static final ProcessId HOST = new ProcessId("host:1", 1);

    private final Map<String, Double> resources;
    private final ActorRef<Object> nobody;
    private final ControllerState state;
    private final ProcessReports reports;
    private final List<LoadMeter> meters = new ArrayList<>();
    private final Map<ReplicaId, HostedReplica> replicas = new LinkedHashMap<>();
    private long nowNanos = Duration.ofDays(20_000).toNanos();
    private long hostReports;

    /** @param resources the resources of the host */
    PlayedController(ActorTestKit kit, SwellSettings settings, Map<String, Double> resources) {
        this.resources = resources;
        this.nobody = kit.system().ignoreRef();
        DeployedSpecs specs = new DeployedSpecs(settings.deployments(), settings.budgets(), Map.of());
        this.state = ControllerState.of(
                new Term(1, 1),
                specs,
                settings,
                ActorRefResolver.get(kit.system()),
                () -> nowNanos,
                nowMicros(),
                0,
                new SplittableRandom(1));
        this.reports = new ProcessReports(PROCESS, settings.metricsPusher(), nowNanos);
        autoscaler().load().admit(PROCESS, true, false);
        fleet().hostsExpected(Set.of(HOST));
        for (DeploymentConfig config : settings.deployments()) {
            LoadMeter meter = new LoadMeter(nowNanos);
            meters.add(meter);
            reports.register(new HandleId(config.id(), 1), meter);
            autoscaler().deploy(config.id(), config.autoscaling(), config.maxOngoingRequests(), nowMicros());
            fleet().deploy(config.id(), specs.template(config));
        }
        settings.budgets()
                .forEach(budget -> autoscaler()
                        .share(budget, member -> budget.costs(Objects.requireNonNull(specs.config(member)))));
    }

    /** Starts and completes this many requests at each deployment. */
    void load(int begin, int end) {
        for (LoadMeter meter : meters) {
            times(begin, meter::queued);
            times(begin, now -> meter.assigned(now, true));
            times(end, meter::completed);
        }
    }

    private void times(int count, Consumer<Long> event) {
        for (int i = 0; i < count; i++) {
            event.accept(nowNanos);
        }
    }

    /** Advances time, delivers reports of the process and the host, and runs a cycle. */
    void after(Duration time) {
        nowNanos += time.toNanos();
        for (MetricsReport part : reports.collect(nowNanos)) {
            autoscaler().load().record(part, nowMicros());
            reports.acknowledged(state.term(), part.sequence(), time);
        }
        fleet().hostReported(state.hosts().changes(hostReport()), nowMicros());
        autoscaler().wallTime(0, nowMicros());
        state.cycle().settle(nowMicros(), this);
        state.status().page(StatusPage.Cursor.START, Integer.MAX_VALUE, nowMicros(), state.pace());
    }

    int target(DeploymentId deployment) {
        return autoscaler().target(deployment);
    }

    private HostReport hostReport() {
        return Messages.hostReport(
                HOST,
                HostReport.EVERYTHING,
                ++hostReports,
                0,
                1,
                resources,
                false,
                List.copyOf(replicas.values()),
                List.of(),
                nobody.narrow());
    }

    @Override
    public void routesChanged(DeploymentId deployment) {
        state.routing().publish(state.status().routes(deployment));
    }

    /** Its providers have no nodes to give. */
    @Override
    public void node(NodeCommand command) {
        if (command instanceof NodeCommand.Call call) {
            state.nodes().answered(new ProviderAnswer(call.pool(), new NodeListing(0, List.of())), nowMicros());
        }
    }

    @Override
    public void replica(ReplicaOperation operation) {
        ReplicaId id = operation.replica();
        if (operation instanceof ReplicaOperation.Start start) {
            replicas.put(
                    id,
                    Messages.hostedReplica(
                            id,
                            start.template().version(),
                            ReplicaPhase.RUNNING,
                            "",
                            nobody.narrow(),
                            OptionalInt.empty(),
                            0,
                            ""));
        } else {
            replicas.remove(id);
        }
    }

    private Autoscaler autoscaler() {
        return state.autoscaler();
    }

    private ReplicaFleet fleet() {
        return state.fleet();
    }

    private long nowMicros() {
        return nowNanos / 1_000;
    }
}

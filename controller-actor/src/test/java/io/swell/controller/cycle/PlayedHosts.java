package io.swell.controller.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.status.StatusBoard;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * The actors of one router on several hosts with two GPUs each, under a real cycle. They start within a second, and drain immediately. Time is
 * virtual, and in seconds.
 */
final class PlayedHosts implements Effects {

    static final DeploymentId TAX = new DeploymentId("tax");

    /** It needs both GPUs of a host, and has no replica until it is scaled. */
    static final DeploymentId OTHER = new DeploymentId("other");

    static final ProcessId A = new ProcessId("a:2551", 1);
    static final ProcessId B = new ProcessId("b:2551", 2);
    static final ProcessId C = new ProcessId("c:2551", 3);
    private static final ProcessId CALLER = new ProcessId("caller:2551", 4);

    static final class Actor {
        final ReplicaOperation.Start order;
        boolean hasStarted;
        boolean hadBroadcast;
        boolean isStuck;

        Actor(ReplicaOperation.Start order) {
            this.order = order;
        }

        boolean isOf(DeploymentId deployment) {
            return order.replica().deployment().equals(deployment);
        }
    }

    final List<Actor> replicas = new ArrayList<>();

    /** The reason of each drain. */
    final List<String> stops = new ArrayList<>();

    /** What the routers of these hosts report each second. */
    final Map<ProcessId, RouterNeeds> needs = new HashMap<>();

    RouteeTraits routee = RouteeTraits.PLAIN;

    /** Messages that wait. Each takes a second. */
    int queued;

    /** Starts that never end. */
    Predicate<Actor> hangs = any -> false;

    private final Set<ProcessId> hosts = new LinkedHashSet<>();
    private SwellSettings settings;
    private DeployedSpecs specs;
    private Autoscaler autoscaler;
    private ReplicaFleet fleet;
    private ControlCycle cycle;
    private StatusBoard board;
    private long queuedMicros;
    private long runningMicros;
    private int starts;
    private long second;

    PlayedHosts(String tax, ProcessId... first) {
        settings = settings(tax);
        hosts.addAll(List.of(first));
        beginController();
    }

    private static SwellSettings settings(String tax) {
        return SwellSettings.fromConfig(ConfigFactory.parseString("swell.deployments { tax { " + tax
                        + " }, other { resources.gpu = 2, autoscaling.min-replicas = 0 } }")
                .withFallback(ConfigFactory.defaultReference()));
    }

    private void beginController() {
        specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        autoscaler = new Autoscaler(settings.controller(), () -> 0);
        fleet = new ReplicaFleet(
                settings.controller(), Duration.ofSeconds(3), () -> "r" + ++starts, new SplittableRandom(1), micros());
        cycle = new ControlCycle(settings, specs, autoscaler, fleet, micros());
        board = new StatusBoard(
                new Term(1, 1),
                autoscaler,
                fleet,
                cycle.nodes(),
                cycle.diagnoses(),
                cycle.verdicts(),
                new AppliedPools(List.of()),
                specs,
                0);
        settings.deployments().forEach(this::deploy);
        autoscaler.load().admit(CALLER, true, true);
        fleet.hostsExpected(Set.copyOf(hosts));
    }

    private void deploy(DeploymentConfig config) {
        autoscaler.deploy(config, micros());
        fleet.deploy(config.id(), specs.template(config));
    }

    /** The next one has only the saved target, and what hosts report. */
    PlayedHosts replaceController() {
        int saved = autoscaler.of(TAX).needed();
        beginController();
        autoscaler.adopt(TAX, saved);
        return this;
    }

    PlayedHosts apply(String tax) {
        settings = settings(tax);
        for (DeploymentConfig config : settings.deployments()) {
            specs.put(config, new AppliedStatus(1, 0, AppliedStatus.Trial.NONE, ""));
            deploy(config);
        }
        return this;
    }

    PlayedHosts join(ProcessId host) {
        hosts.add(host);
        fleet.hostsExpected(Set.of(host));
        return this;
    }

    PlayedHosts lose(ProcessId host) {
        hosts.remove(host);
        replicas.removeIf(it -> it.order.host().equals(host));
        cycle.nodeGone(host, micros());
        return this;
    }

    PlayedHosts scale(DeploymentId deployment, int count) {
        autoscaler.order(deployment, new ScalingOrder(ScalingOrder.Kind.SCALE, count, Long.MAX_VALUE), micros());
        return this;
    }

    PlayedHosts resume() {
        autoscaler.order(TAX, null, micros());
        return this;
    }

    /** A router reports its broadcast until the routes let it go, which takes no more than a minute. */
    PlayedHosts broadcast() {
        for (int waited = 0; hold() != BroadcastHold.HELD; waited++) {
            assertThat(waited).isLessThan(60);
            announceBroadcast().play(1);
        }
        return deliverBroadcast();
    }

    PlayedHosts announceBroadcast() {
        cycle.take(
                A,
                new RouterNeeds(
                        TAX, true, RouterNeeds.Staying.NONE, 0, RouterNeeds.Unseen.NONE, RouterNeeds.Demand.AS_COUNTED),
                micros());
        return this;
    }

    PlayedHosts deliverBroadcast() {
        actors().forEach(it -> it.hadBroadcast |= it.hasStarted);
        return this;
    }

    BroadcastHold hold() {
        return board.routes(TAX).limits().hold();
    }

    String why() {
        return board.deployment(TAX, micros()).status().orElseThrow().reason();
    }

    int target() {
        return autoscaler.target(TAX);
    }

    /** By the steps of the node planner. */
    int nodesWanted() {
        return cycle.nodes().nodeDemand(micros()).get().wanted();
    }

    List<Actor> actors() {
        return replicas.stream().filter(it -> it.isOf(TAX)).toList();
    }

    List<ProcessId> hostsOfActors() {
        return actors().stream().map(it -> it.order.host()).toList();
    }

    PlayedHosts play(int seconds) {
        for (int i = 0; i < seconds; i++) {
            second++;
            replicas.forEach(it -> it.hasStarted |= !hangs.test(it));
            hosts.forEach(this::report);
            reportLoad();
            needs.forEach((host, its) -> cycle.take(host, its, micros()));
            cycle.settle(micros(), this);
        }
        return this;
    }

    private void reportLoad() {
        long[] counters = new long[LoadCounters.REPORTED];
        queuedMicros += 1_000_000L * queued;
        int busy = Math.min(queued, actors().size());
        runningMicros += 1_000_000L * busy;
        counters[LoadCounters.RUNNING] = busy;
        counters[LoadCounters.RUNNING_MICROS] = runningMicros;
        counters[LoadCounters.QUEUED] = queued;
        counters[LoadCounters.QUEUED_MICROS] = queuedMicros;
        counters[LoadCounters.ARRIVALS] = runningMicros / 1_000_000 + busy + queued;
        counters[LoadCounters.COMPLETIONS] = runningMicros / 1_000_000;
        LoadColumns load = LoadColumns.ofSize(1);
        load.set(0, 0, 1, new LoadSnapshot(counters));
        String[] names = {TAX.name()};
        autoscaler
                .load()
                .record(
                        new MetricsReport(
                                CALLER, second, 0, 0, 1, 0, Term.NONE, 0, false, 0, names, PackedLoad.of(load)),
                        micros());
    }

    private void report(ProcessId host) {
        fleet.hostReported(
                new HostChanges(
                        host,
                        HostChanges.EVERYTHING,
                        second,
                        new ResourceAmounts(Map.of("cpu", 16.0, "gpu", 2.0)),
                        false,
                        replicas.stream()
                                .filter(it -> it.order.host().equals(host))
                                .map(this::observed)
                                .toList(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty()),
                micros());
        int here = Collections.frequency(hostsOfActors(), host);
        HostUse.Share share = new HostUse.Share(TAX, here, 0, false, 0, Math.min(queued, here), 0, 0)
                .withActor(new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 1, true, 1));
        fleet.hostUsed(host, new HostUse(16, 0, false, 0, 0, here == 0 ? List.of() : List.of(share)));
    }

    private ObservedReplica observed(Actor actor) {
        boolean isOfRouters = actor.isOf(TAX) && actor.hasStarted;
        return new ObservedReplica(
                actor.order.replica(),
                actor.order.template().version(),
                actor.hasStarted ? ReplicaPhase.RUNNING : ReplicaPhase.STARTING,
                "",
                null,
                OptionalInt.empty(),
                0,
                "",
                false,
                "",
                false,
                isOfRouters,
                Optional.of(new Sickness(ServingState.STUCK, "it is played")).filter(any -> actor.isStuck),
                new MessageFindings(List.of(), 0, List.of(), List.of(), actor.hadBroadcast),
                isOfRouters,
                routee);
    }

    private long micros() {
        return 1_000_000 * second;
    }

    @Override
    public void node(NodeCommand command) {
        throw new AssertionError("there is no pool: " + command);
    }

    @Override
    public void replica(ReplicaOperation order) {
        Predicate<Actor> isMeant = it -> it.order.replica().equals(order.replica());
        if (!(order instanceof ReplicaOperation.Start start)) {
            replicas.removeIf(isMeant);
        } else if (replicas.stream().noneMatch(isMeant)) {
            replicas.add(new Actor(start));
        }
        if (order instanceof ReplicaOperation.Drain drain) {
            stops.add(drain.reason());
        }
    }
}

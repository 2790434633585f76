package io.swell.controller.cycle;

import static io.swell.controller.fleet.deployments.ReplicaTemplates.template;

import com.typesafe.config.ConfigFactory;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.deployments.ReplicaOperation;
import io.swell.controller.fleet.hosts.Code;
import io.swell.controller.fleet.hosts.HostChanges;
import io.swell.controller.fleet.hosts.HostChanges.ObservedReplica;
import io.swell.controller.fleet.hosts.NodeSupply;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.pace.ReportPace;
import io.swell.controller.nodes.AppliedPools;
import io.swell.controller.nodes.machines.NodeCommand;
import io.swell.controller.status.ClusterMetrics;
import io.swell.controller.status.StatusBoard;
import io.swell.controller.status.diagnosis.Cause;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ResourceAmounts;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ProcessId;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.LoadCounters;
import io.swell.shared.load.LoadSnapshot;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ControllerCommand.ReplicaPhase;
import io.swell.shared.protocol.MetricsReport;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.columns.LoadColumns;
import io.swell.shared.protocol.columns.PackedLoad;
import io.swell.shared.protocol.hosts.ActorUse;
import io.swell.shared.protocol.hosts.GateState;
import io.swell.shared.protocol.hosts.HostNode;
import io.swell.shared.protocol.hosts.HostUse;
import io.swell.shared.protocol.hosts.MessageFindings;
import io.swell.shared.protocol.hosts.RouteeTraits;
import io.swell.shared.protocol.hosts.ServingState;
import io.swell.shared.protocol.hosts.Sickness;
import io.swell.testsupport.Shares;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Actors with windows on one host, and an even flow of messages to them, under a real cycle. Time is virtual, and in seconds. */
final class PlayedActors implements Effects {

    static final String README = "max-ongoing-requests = auto, autoscaling.slo.wait = 500ms";

    /** The same for actors that may be stopped when they are idle. */
    static final String GOING = README + ", autoscaling.keep-after-peak = 30s";

    private static final DeploymentId ID = new DeploymentId("tax");
    private static final ProcessId NODE = new ProcessId("a:2551", 1);

    /** A replica, which starts immediately. */
    static final class Actor {
        final ReplicaOperation.Start order;
        ServingState state = ServingState.SERVING;
        ReplicaPhase phase = ReplicaPhase.RUNNING;
        final List<ReplicaOperation.Drain> drains = new ArrayList<>();
        String flaw = "";

        /** Why its drain does not end; empty if it does. */
        String waitsFor = "";

        Actor(ReplicaOperation.Start order) {
            this.order = order;
        }

        private ObservedReplica observed() {
            return new ObservedReplica(
                    order.replica(),
                    order.template().version(),
                    phase,
                    phase == ReplicaPhase.DRAINING ? waitsFor : flaw,
                    null,
                    OptionalInt.empty(),
                    0,
                    "",
                    false,
                    "",
                    false,
                    true,
                    Optional.of(new Sickness(state, "it is played"))
                            .filter(any -> state.isSick() || state == ServingState.WITHOUT_HEAP),
                    MessageFindings.NONE,
                    true,
                    RouteeTraits.PLAIN);
        }
    }

    final List<Actor> actors = new ArrayList<>();
    double rate = 10;
    ActorUse use = new ActorUse(ActorUse.Kind.LONG_TURNS, 1, 0.025, true);

    /** For which a message is open beyond its turn. */
    double trip;

    /** That Swell itself lets through each second. */
    double mostRate = Double.POSITIVE_INFINITY;

    /** Further messages time out. */
    double mostQueued = Double.POSITIVE_INFINITY;

    double cpu;

    /** Of the JVM, beside that of the actors. */
    double otherCpu;

    double offeredCpu = 100;
    double processors = 100;

    /** Whether the actors use all of those. */
    boolean computes;

    GateState gate = GateState.OPEN;

    /** Of a second host, which has no actor; null for none. */
    @Nullable
    GateState otherHost;

    /** What the first host was told. */
    final List<Integer> jobsPerCore = new ArrayList<>();
    /** The share of the messages that fail. */
    double failing;

    boolean failsOnPurpose;
    int starts;
    int resizes;

    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final DeploymentConfig config;
    private final ControlCycle cycle;
    private final StatusBoard board;
    private final double[] counters = new double[LoadCounters.REPORTED];
    private double queued;
    private long second;

    /** With ten replicas at most. */
    PlayedActors(String deployment) {
        this(deployment, true);
    }

    /** @param isNewNode false if the node is older than the controller */
    PlayedActors(String deployment, boolean isNewNode) {
        String bounds = deployment.startsWith("replicas") ? "" : "autoscaling.max-replicas = 10\n";
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("swell.deployments.tax { " + bounds + deployment + "}")
                        .withFallback(ConfigFactory.defaultReference()));
        config = settings.deployments().get(0);
        DeployedSpecs specs = new DeployedSpecs(settings.deployments(), List.of(), Map.of());
        autoscaler = new Autoscaler(settings.controller(), () -> 0);
        fleet = new ReplicaFleet(
                settings.controller(), Duration.ofSeconds(3), () -> "r" + ++starts, new SplittableRandom(1), 0);
        cycle = new ControlCycle(settings, specs, autoscaler, fleet, 0);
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
        autoscaler.deploy(config, 0);
        autoscaler.load().admit(NODE, true, isNewNode);
        deploy("1");
        fleet.hostsExpected(Set.of(NODE));
    }

    PlayedActors withPoolThatMayGrow() {
        fleet.setSupply(new NodeSupply() {
            @Override
            public boolean mayGrowFor(ResourceAmounts need, Code code) {
                return true;
            }
        });
        return this;
    }

    void remove() {
        fleet.remove(ID);
    }

    void deploy(String version) {
        fleet.deploy(ID, template(version, config.resources(), config.gracefulShutdownTimeout()));
    }

    PlayedActors play(int seconds) {
        for (int i = 0; i < seconds; i++) {
            reportReplicas();
            cycle.settle(micros(), this); // routers learn of replicas from the controller
            second++;
            reportLoad();
            cycle.settle(micros(), this);
        }
        return this;
    }

    private void reportReplicas() {
        actors.stream()
                .filter(it ->
                        it.phase == ReplicaPhase.DRAINING && it.state != ServingState.STUCK && it.waitsFor.isEmpty())
                .forEach(it -> it.phase = ReplicaPhase.DRAINED);
        fleet.hostReported(
                new HostChanges(
                        NODE,
                        HostChanges.EVERYTHING,
                        second + 1,
                        new ResourceAmounts(Map.of("cpu", offeredCpu, "gpu", 1.0)),
                        false,
                        actors.stream().map(Actor::observed).toList(),
                        List.of(),
                        Optional.of(new HostNode("", "", false, true, 0, "", false)),
                        Optional.empty()),
                micros());
    }

    /** While the time of a message is not known, none ends. */
    private void reportLoad() {
        int takers = running().stream()
                .filter(it -> it.state.takesMessages())
                .toList()
                .size();
        double ended = use.isKnown() ? Math.min(Math.min(queued + rate, mostRate), takers / use.seconds()) : 0;
        double timedOut = Math.max(0, queued + rate - ended - mostQueued);
        queued += rate - ended - timedOut;
        double unfinished = use.isKnown() ? 0 : Math.min(takers, queued);
        double open = unfinished + ended * (use.seconds() + trip);
        counters[LoadCounters.QUEUED] = queued - unfinished;
        counters[LoadCounters.RUNNING] = open;
        counters[LoadCounters.QUEUED_MICROS] += 1e6 * (queued - unfinished);
        counters[LoadCounters.RUNNING_MICROS] += 1e6 * open;
        counters[LoadCounters.ARRIVALS] += rate;
        long failedBefore = Math.round(counters[LoadCounters.FAILURES]);
        counters[LoadCounters.FAILURES] += failing * ended;
        counters[LoadCounters.COMPLETIONS] += (1 - failing) * ended;
        long failed = Math.round(counters[LoadCounters.FAILURES]) - failedBefore;
        autoscaler.observeErrors(
                new ErrorCounts(ID, failsOnPurpose ? 0 : failed, Math.round(timedOut), failsOnPurpose ? failed : 0, 0),
                micros());
        counters[LoadCounters.FAILURES] += timedOut;
        counters[LoadCounters.LATE_WAITS] += queued > rate / 2 ? ended : 0;
        LoadColumns load = LoadColumns.ofSize(1);
        load.set(
                0,
                0,
                1,
                new LoadSnapshot(Arrays.stream(counters).mapToLong(Math::round).toArray()));
        String[] names = {ID.name()};
        autoscaler
                .load()
                .record(
                        new MetricsReport(NODE, second, 0, 0, 1, 0, Term.NONE, 0, false, 0, names, PackedLoad.of(load)),
                        micros());
        double used = computes ? processors : cpu;
        HostUse.Share share = new HostUse.Share(
                        ID, Math.max(1, takers), used, false, 0, open, computes ? Math.max(0, open - used) : 0, 0)
                .withActor(use)
                .withGate(gate);
        fleet.hostUsed(
                NODE, new HostUse(processors, used + otherCpu, false, 0, 0, open == 0 ? List.of() : List.of(share)));
        if (otherHost != null) {
            reportOtherHost(otherHost);
        }
    }

    private void reportOtherHost(GateState its) {
        ProcessId other = new ProcessId("b:2551", 1);
        fleet.hostsExpected(Set.of(NODE, other));
        fleet.hostReported(
                new HostChanges(
                        other,
                        HostChanges.EVERYTHING,
                        second + 1,
                        new ResourceAmounts(Map.of()),
                        false,
                        List.of(),
                        List.of(),
                        Optional.of(new HostNode("", "", false, true, 0, "", false)),
                        Optional.empty()),
                micros());
        fleet.hostUsed(
                other,
                new HostUse(
                        processors,
                        0,
                        false,
                        0,
                        0,
                        List.of(Shares.withoutCalls(ID, 1, 0, false, 0).withGate(its))));
    }

    List<Actor> running() {
        return actors.stream().filter(it -> it.phase == ReplicaPhase.RUNNING).toList();
    }

    /** Gives the oldest sound actor that state. */
    Actor oneBecomes(ServingState state) {
        Actor actor =
                running().stream().filter(it -> !it.state.isSick()).findFirst().orElseThrow();
        actor.state = state;
        return actor;
    }

    /** What a router says beside its load. */
    void report(boolean byLink, int longestWaitSeconds) {
        autoscaler.observeHoldUp(new HoldUp(ID, byLink, 1_000L * longestWaitSeconds), micros());
    }

    /** The routers' process dies. */
    void loseSender() {
        autoscaler.load().loseQueued(NODE);
        autoscaler.load().remove(NODE, micros());
    }

    int target() {
        return autoscaler.target(ID);
    }

    LoadAccount account() {
        return autoscaler.of(ID).account();
    }

    DeploymentStatus status() {
        return board.deployment(ID, micros()).status().orElseThrow();
    }

    ClusterMetrics.OfDeployment metrics() {
        return board.metrics(micros(), new ReportPace(Duration.ofSeconds(1), 0))
                .deployments()
                .get(0);
    }

    Optional<String> logged() {
        return board.degradation(ID);
    }

    Cause cause() {
        return cycle.diagnoses().of(ID).cause();
    }

    private long micros() {
        return 1_000_000 * second;
    }

    @Override
    public void resized(DeploymentId deployment, int slots) {
        resizes++;
    }

    @Override
    public void setJobsPerCore(ProcessId host, DeploymentId deployment, int most) {
        if (host.equals(NODE)) {
            jobsPerCore.add(most);
        }
    }

    @Override
    public void node(NodeCommand command) {
        throw new AssertionError("there is no pool: " + command);
    }

    @Override
    public void replica(ReplicaOperation order) {
        Predicate<Actor> isMeant = it -> it.order.replica().equals(order.replica());
        if (order instanceof ReplicaOperation.Start start) {
            actors.add(new Actor(start));
        } else if (order instanceof ReplicaOperation.Drain drain) {
            actors.stream().filter(isMeant).forEach(it -> it.drains.add(drain));
            actors.stream().filter(isMeant).forEach(it -> it.phase = ReplicaPhase.DRAINING);
        } else {
            actors.removeIf(isMeant);
        }
    }
}

package io.swell.controller.deploy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.ActorContext;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.deploy.applied.AppliedDeployments;
import io.swell.controller.deploy.applied.CanaryVerdict;
import io.swell.controller.deploy.applied.CanaryVerdict.State;
import io.swell.controller.deploy.applied.ChangeJudge;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.fleet.RoutableReplica;
import io.swell.controller.fleet.routes.RoutingBook;
import io.swell.controller.saved.AppliedDeployment;
import io.swell.controller.saved.AppliedDeployment.Canary;
import io.swell.controller.saved.SavedTexts;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.CanaryReading;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.ControllerCommand.Calls;
import io.swell.shared.protocol.ControllerCommand.CanaryCounts;
import io.swell.shared.protocol.DirectoryCommand;
import io.swell.shared.protocol.DirectoryCommand.ReplicaAddress;
import io.swell.shared.protocol.DirectoryCommand.TryReplicas;
import io.swell.shared.protocol.Term;
import io.swell.shared.protocol.routes.ReplicaPlace;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tries new configurations on a share of the calls: starts replicas, tells processes, counts how calls end, and completes
 * or reverts each change. After a fail-over the next controller continues the trials, and processes send it their counts.
 */
public final class CanaryTrials {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Checks, and so seconds, in which all processes send a new controller their counts. */
    private static final int CATCH_UP_CHECKS = 5;

    /** A process with a canary reports every 2 s at least. After so many checks without counts, it may have given the canary up. */
    private static final int CONFIRMED_CHECKS = 3;

    private record Caller(ActorRef<DirectoryCommand> directory, DeploymentId deployment) {}

    /** A caller has reported that it follows the command with this fingerprint. */
    private record Confirmation(int command, long untilCheck) {}

    private final ActorContext<ControllerCommand> context;
    private final Term term;
    private final AppliedDeployments deployments;
    private final SavedTexts memory;
    private final Deployer deployer;
    private final DeployedSpecs specs;
    private final ReplicaFleet fleet;
    private final RoutingBook routing;
    private final ActorRefResolver resolver;
    private final LongSupplier wallMillis;
    /** The latest counts of each process, by trial. */
    private final Map<DeploymentId, Map<ActorRef<DirectoryCommand>, CanaryCounts>> counts = new HashMap<>();

    private final Map<Caller, Confirmation> confirmations = new HashMap<>();

    /** A trial lasts longer by the warm-up of its replicas, in which their timeouts do not count. */
    private final Map<DeploymentId, Long> extraMillis = new HashMap<>();

    /** Until 0, no trial ends because its time is over: counts of its calls may be missing after a fail-over. */
    private int checksToCatchUp;

    private long checks;
    private boolean isCheckPlanned;

    /** Time to check all trials. */
    public enum Check implements ControllerCommand.Local {
        INSTANCE
    }

    public CanaryTrials(
            ActorContext<ControllerCommand> context,
            ControllerState state,
            AppliedDeployments deployments,
            SavedTexts memory,
            Deployer deployer,
            LongSupplier wallMillis) {
        this.context = context;
        this.term = state.term();
        this.deployments = deployments;
        this.memory = memory;
        this.deployer = deployer;
        this.specs = state.specs();
        this.fleet = state.fleet();
        this.routing = state.routing();
        this.resolver = ActorRefResolver.get(context.getSystem());
        this.wallMillis = wallMillis;
        this.checksToCatchUp = term.number() > 1 ? CATCH_UP_CHECKS : 0;
    }

    /** To be called when the controller starts, and when a change may have begun or ended a trial. */
    public void update() {
        List<DeploymentId> onTrial = deployments.onTrial();
        for (DeploymentId known : List.copyOf(counts.keySet())) {
            if (!onTrial.contains(known)) {
                forget(known);
            }
        }
        for (DeploymentId id : onTrial) {
            counts.computeIfAbsent(id, started -> new HashMap<>());
            runReplicas(id);
        }
        planCheck();
    }

    /** Calls no longer go to the trial's replicas, which are about to drain. */
    private void forget(DeploymentId id) {
        counts.remove(id);
        extraMillis.remove(id);
        confirmations.keySet().removeIf(each -> each.deployment().equals(id));
        tell(id, 0, List.of());
    }

    private void planCheck() {
        if (!isCheckPlanned && !deployments.onTrial().isEmpty()) {
            isCheckPlanned = true;
            context.scheduleOnce(INTERVAL, context.getSelf(), Check.INSTANCE);
        }
    }

    /** Takes the counts from a report. */
    public void take(CanaryReading reading) {
        CanaryCounts latest = reading.counts();
        count(latest);
        if (counts.containsKey(latest.deployment())) {
            confirmations.put(
                    new Caller(latest.directory(), latest.deployment()),
                    new Confirmation(reading.command(), checks + CONFIRMED_CHECKS));
        }
    }

    /** If no trial runs, the message about the end may have been lost, and is repeated. */
    private void count(CanaryCounts latest) {
        DeploymentId id = latest.deployment();
        if (deployments.trial(id).isEmpty()) {
            latest.directory().tell(order(id, latest.version(), 0, List.of()));
        } else if (deployments.version(id) == latest.version()) {
            counts.computeIfAbsent(id, started -> new HashMap<>()).put(latest.directory(), latest);
        }
    }

    /** Checks all trials, and returns whether one has ended; the next cycle carries that out. */
    public boolean check(long nowMicros) {
        isCheckPlanned = false;
        checks++;
        confirmations.values().removeIf(each -> each.untilCheck() < checks);
        boolean hasEnded = false;
        if (deployer.knowsWhatRuns()) {
            for (DeploymentId id : deployments.onTrial()) {
                hasEnded |= check(id, nowMicros);
            }
            checksToCatchUp = Math.max(0, checksToCatchUp - 1);
        }
        planCheck();
        return hasEnded;
    }

    private boolean check(DeploymentId id, long nowMicros) {
        Canary canary = deployments.trial(id).orElseThrow();
        boolean warmsUp = fleet.tried(id).stream().anyMatch(RoutableReplica::isWarming);
        if (warmsUp) {
            extraMillis.merge(id, INTERVAL.toMillis(), Long::sum);
        }
        boolean isTimeOver = checksToCatchUp == 0
                && !warmsUp
                && wallMillis.getAsLong() - extraMillis.getOrDefault(id, 0L) >= canary.untilMillis();
        CanaryVerdict verdict = CanaryVerdict.of(sum(id, true), sum(id, false), fleet.trialTrouble(id), isTimeOver)
                .withShortage(fleet.tried(id).isEmpty() ? fleet.trialShortage(id) : "");
        if (verdict.state() == State.RUNS) {
            runReplicas(id);
            specs.tryOut(id, deployments.status(id).because(verdict.why()), deployments.tried(id));
            tell(id, canary.share(), addresses(id));
            return false;
        }
        // After a fail-over, the controller's node may lack a custom policy that the node before had.
        String trouble = verdict.state() == State.PASSED ? ChangeJudge.policyTrouble(deployments.tried(id)) : "";
        end(id, trouble.isEmpty() ? verdict : new CanaryVerdict(State.FAILED, trouble), nowMicros);
        return true;
    }

    private void end(DeploymentId id, CanaryVerdict verdict, long nowMicros) {
        boolean passed = verdict.state() == State.PASSED;
        forget(id);
        AppliedDeployment applied = deployments.endTrial(id, passed, verdict.why(), term, wallMillis.getAsLong());
        context.getLog()
                .info(
                        "{} deployment={} why=\"{}\"",
                        passed
                                ? "The trial of a new configuration succeeded; all replicas get it."
                                : "The trial of a new configuration failed; the previous one stays.",
                        id,
                        verdict.why());
        deployer.deploy(deployments.config(id), applied.status(), nowMicros);
        memory.save(id, applied);
    }

    /** Runs the trial's share of all replicas. */
    private void runReplicas(DeploymentId id) {
        Canary canary = deployments.trial(id).orElseThrow();
        DeploymentConfig config = deployments.tried(id);
        specs.tryOut(id, deployments.status(id), config);
        int replicas = (int) Math.max(1, Math.ceil(canary.share() * deployer.target(id)));
        fleet.tryOut(id, specs.template(config), replicas);
    }

    private void tell(DeploymentId id, double share, List<ReplicaAddress> replicas) {
        TryReplicas order = order(id, deployments.version(id), share, replicas);
        int command = order.fingerprint();
        for (ActorRef<DirectoryCommand> directory : routing.interested(id)) {
            Confirmation confirmed = confirmations.get(new Caller(directory, id));
            if (confirmed == null || confirmed.command() != command) {
                directory.tell(order);
            }
        }
    }

    private TryReplicas order(DeploymentId id, long version, double share, List<ReplicaAddress> replicas) {
        return new TryReplicas(term, id, version, share, replicas);
    }

    private List<ReplicaAddress> addresses(DeploymentId id) {
        return fleet.tried(id).stream().flatMap(this::address).toList();
    }

    private Stream<ReplicaAddress> address(RoutableReplica replica) {
        ReplicaPlace place = replica.place();
        return place == null
                ? Stream.empty()
                : Stream.of(new ReplicaAddress(
                        replica.replica(),
                        resolver.resolveActorRef(place.refOf(replica.replica())),
                        replica.isWarming()));
    }

    private Calls sum(DeploymentId id, boolean tried) {
        long version = deployments.version(id);
        return counts.getOrDefault(id, Map.of()).values().stream()
                .filter(each -> each.version() == version) // others are of an earlier trial
                .map(each -> tried ? each.tried() : each.others())
                .reduce(Calls.NONE, Calls::plus);
    }
}

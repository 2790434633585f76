package io.swell.controller.deploy;

import io.swell.controller.cycle.ControlCycle;
import io.swell.controller.cycle.cluster.ControllerState;
import io.swell.controller.cycle.cluster.RoutePublisher;
import io.swell.controller.decision.Autoscaler;
import io.swell.controller.decision.DeploymentScaler;
import io.swell.controller.decision.QueueLimits;
import io.swell.controller.decision.ScalingOrder;
import io.swell.controller.fleet.DeployedSpecs;
import io.swell.controller.fleet.ReplicaFleet;
import io.swell.controller.saved.GrantedTarget;
import io.swell.controller.saved.SavedTexts;
import io.swell.controller.saved.file.SavedEntry.Kind;
import io.swell.shared.config.BudgetConfig;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.ServerDeployments;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.OrderAnswer;
import io.swell.shared.protocol.Term;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Tells the parts of the controller which deployments exist and which overrides operators have set; the next cycle of the
 * {@code ControlLoop} acts on that. A new controller continues with the saved targets and the replicas it finds.
 */
public final class Deployer {

    static final String HAS_JUST_BEGUN =
            "the controller has just begun and does not know yet which replicas run; try again";

    private final Term term;
    private final DeployedSpecs specs;
    private final SavedTexts memory;
    private final Autoscaler autoscaler;
    private final ReplicaFleet fleet;
    private final ControlCycle cycle;
    private final RoutePublisher routes;
    private final LongSupplier wallMillis;
    private final Logger log;
    private boolean adopted;

    public Deployer(
            ControllerState state, SavedTexts memory, RoutePublisher routes, LongSupplier wallMillis, Logger log) {
        this.term = state.term();
        this.specs = state.specs();
        this.memory = memory;
        this.autoscaler = state.autoscaler();
        this.fleet = state.fleet();
        this.cycle = state.cycle();
        this.routes = routes;
        this.wallMillis = wallMillis;
        this.log = log;
    }

    /** Deploys all deployments at the start of the term. */
    public void deployAll(long nowMicros) {
        List<DeploymentId> notRestored = new ArrayList<>();
        for (DeploymentConfig config : specs.all()) {
            autoscaler.deploy(config, nowMicros);
            memory.target(config.id()).ifPresent(saved -> {
                autoscaler.adopt(config.id(), saved.target());
                autoscaler.order(config.id(), saved.order(), nowMicros);
            });
            if (!config.hosted()) {
                autoscaler.limit(config.id(), QueueLimits.NO_TARGET);
            }
            String trouble = autoscaler.of(config.id()).policyTrouble();
            if (!trouble.isEmpty()) {
                log.warn(
                        "A deployment keeps its replicas, since its policy cannot be used. Correct autoscaling.policy, or put its class on the controller nodes. deployment={} why={}",
                        config.id(),
                        trouble);
            }
            if (!isRestored(config, nowMicros)) {
                notRestored.add(config.id());
            }
            fleet.deploy(config.id(), specs.template(config));
        }
        if (!notRestored.isEmpty()) {
            // This is usual after a restart with changed settings.
            log.info(
                    "Policies start without their saved state: it belongs to other settings, or is damaged."
                            + " No action is needed; they learn again. deployments={} first={}",
                    notRestored.size(),
                    notRestored.stream().limit(10).toList());
        }
        specs.budgets().forEach(this::share);
    }

    /** Whether the deployment's policy continues from its saved state, if there is one. */
    private boolean isRestored(DeploymentConfig config, long nowMicros) {
        return memory.policyState(config)
                .map(state -> autoscaler.of(config.id()).restore(state, nowMicros))
                .orElse(true);
    }

    /**
     * Once every host has reported: a new controller adopts the saved target. That may be stale, so it is raised to what the running
     * replicas prove, except for a deployment that only recommends: it would keep a surplus for ever. A deployment with neither target nor replicas is
     * new in the nodes' files and begins like any other.
     */
    public void adoptOnce(long nowMicros) {
        if (adopted) {
            return;
        }
        adopted = true;
        for (DeploymentConfig config : specs.all()) {
            Optional<GrantedTarget> saved = memory.target(config.id());
            boolean recommendsOnly = config.autoscaling().overlays().recommendOnly();
            int observed = saved.isEmpty()
                    ? fleet.observedTarget(config.id())
                    : recommendsOnly
                            ? 0
                            : Math.min(
                                    fleet.provenTarget(config.id()),
                                    config.autoscaling().maxReplicas());
            if (term.number() > 1 && (saved.isPresent() || observed > 0)) {
                autoscaler.adopt(
                        config.id(), Math.max(saved.map(GrantedTarget::target).orElse(0), observed));
            }
            save(config.id(), autoscaler.target(config.id()), nowMicros);
            routes.changed(config.id());
        }
        memory.keepTargetsOf(specs.ids());
    }

    /**
     * Reads targets and orders that have changed, and returns deployments for which the controller must begin again: another
     * node has brought a newer order, or a higher target. A newer entry that says neither is a late one of an earlier
     * controller, and is replaced.
     */
    public List<String> readNew(Map<String, String> entries, long nowMicros) {
        List<String> newer = new ArrayList<>();
        for (String name : memory.readNew(Kind.TARGET, entries)) {
            DeploymentId id = new DeploymentId(name);
            if (specs.config(id) == null) {
                continue; // if it was added, its configuration is new too
            }
            GrantedTarget entry = memory.target(id).orElseThrow();
            ScalingOrder order = autoscaler.of(id).order(nowMicros);
            int target = autoscaler.target(id);
            if (entry.target() > target || !Objects.equals(order, entry.orderAt(wallMillis.getAsLong()))) {
                newer.add(name);
            } else {
                memory.noteTarget(id, autoscaler.of(id).needed(), order);
            }
        }
        if (adopted) {
            memory.writeTargets();
        }
        return newer;
    }

    /** Whether every host has reported, so that deployments may be changed. */
    public boolean knowsWhatRuns() {
        return adopted;
    }

    /**
     * Adds a deployment or changes its configuration. Replicas that differ from the new configuration are replaced.
     *
     * @throws IllegalArgumentException if its policy cannot be used; nothing has changed then
     */
    void deploy(DeploymentConfig config, AppliedStatus status, long nowMicros) {
        DeploymentId id = config.id();
        DeploymentConfig before = specs.config(id);
        autoscaler.deploy(config, nowMicros);
        specs.put(config, status);
        fleet.endTrial(id);
        fleet.deploy(id, specs.template(config));
        shareAgain(id);
        if (before == null || before.hosted() != config.hosted()) {
            autoscaler.limit(id, config.hosted() ? QueueLimits.NONE : QueueLimits.NO_TARGET);
            int target = autoscaler.target(id);
            cycle.place(id);
            // later than what another node may have saved for a removed deployment of this name
            memory.noteTarget(id, target, autoscaler.of(id).order(nowMicros), wallMillis.getAsLong());
        }
        routes.changed(id);
    }

    /** Removes a deployment; its replicas finish their requests. */
    void withdraw(DeploymentId deployment) {
        specs.remove(deployment);
        autoscaler.withdraw(deployment);
        fleet.remove(deployment);
        memory.forget(deployment);
        shareAgain(deployment);
        routes.changed(deployment);
    }

    /** Shares a budget among its existing deployments. */
    private void share(BudgetConfig budget) {
        budget.among(specs.ids())
                .ifPresent(shared ->
                        autoscaler.share(shared, member -> shared.costs(Objects.requireNonNull(specs.config(member)))));
    }

    private void shareAgain(DeploymentId member) {
        specs.budgets().stream().filter(budget -> budget.has(member)).forEach(this::share);
    }

    /** Carries out a target that was adopted between cycles: replicas are started or drained accordingly, and the target is saved. */
    public void grant(DeploymentId deployment, int target, long nowMicros) {
        cycle.place(deployment);
        save(deployment, target, nowMicros);
    }

    /** Notes a target for the next controller. */
    public void save(DeploymentId deployment, int target, long nowMicros) {
        DeploymentScaler scaler = autoscaler.of(deployment);
        memory.noteTarget(deployment, isAdvised(deployment) ? scaler.recommended() : target, scaler.order(nowMicros));
    }

    /**
     * The target of such a server is the number of its nodes, including the extra ones of a rollout. If the next controller continued from
     * that number, an HPA that follows its advice would grow with each fail-over.
     */
    private boolean isAdvised(DeploymentId deployment) {
        DeploymentConfig config = Objects.requireNonNull(specs.config(deployment));
        return config.isServer() && config.autoscaling().overlays().recommendOnly();
    }

    /** Takes an operator's command. */
    public void order(OperatorOrder command, long nowMicros) {
        DeploymentId deployment = command.deployment();
        long nowMillis = wallMillis.getAsLong();
        ScalingOrder order = command.at(nowMillis, autoscaler.target(deployment));
        if (order == null) {
            log.info("An operator resumed autoscaling. deployment={}", deployment);
            fleet.quarantine().clear(deployment, nowMicros);
        } else {
            log.info(
                    "An operator set the number of replicas. deployment={} order={} replicas={} until={}",
                    deployment,
                    order.kind(),
                    order.replicas(),
                    order.untilMillis() == ScalingOrder.UNLIMITED
                            ? "resumed"
                            : Instant.ofEpochMilli(order.untilMillis()));
        }
        autoscaler.order(deployment, order, nowMicros);
        memory.noteTarget(deployment, autoscaler.target(deployment), order, nowMillis);
    }

    /** Why a command for the deployment is refused; empty if it is not. */
    public Optional<OrderAnswer> refusal(OperatorOrder order) {
        DeploymentId deployment = order.deployment();
        DeploymentConfig config = specs.config(deployment);
        if (config == null) {
            return Optional.of(OrderAnswer.notDeployed(deployment));
        }
        if (config.isServer() && order.replicas().orElse(1) == 0) {
            String why = deployment + " cannot have 0 replicas, since " + ServerDeployments.NOT_ZERO;
            return Optional.of(new OrderAnswer(deployment, OrderAnswer.Outcome.REFUSED, 0, why));
        }
        return adopted ? Optional.empty() : Optional.of(OrderAnswer.notYet(deployment, HAS_JUST_BEGUN));
    }

    /** The deployment's target. */
    public int target(DeploymentId deployment) {
        return autoscaler.target(deployment);
    }
}

package io.swell.controller.decision;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.PolicyLimit;
import io.swell.controller.autoscaling.adaptive.ActorHosts;
import io.swell.controller.autoscaling.metric.CustomMetrics;
import io.swell.controller.autoscaling.metric.RecordedMetrics;
import io.swell.controller.decision.ScaledDeployments.Scaled;
import io.swell.controller.load.ClusterLoad;
import io.swell.controller.load.Reporters;
import io.swell.controller.load.chain.Chains;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.ActorWindows;
import io.swell.controller.load.slots.CallUse;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.BudgetConfig;
import io.swell.shared.config.ControllerSettings;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.load.ErrorCounts;
import io.swell.shared.load.HoldUp;
import io.swell.shared.load.RouterNeeds;
import io.swell.shared.load.Unexplained;
import io.swell.shared.protocol.ControllerCommand.ServerUse;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides the target number of replicas for all deployments. Work is proportional to what changed: it evaluates deployments with a
 * changed load, another number of running replicas, a changed configuration or a deadline that is due, each once a cycle; the others
 * cost nothing, however many there are.
 */
public final class Autoscaler {

    private static final long UNKNOWN = Long.MIN_VALUE;

    /** Smaller adjustments of the wall clock are ignored. */
    private static final long WALL_STEP_MILLIS = 500;

    /** More processes report in more than two rounds. A decision in each round would cost deployments times processes. */
    private static final int MANY_PROCESSES = 32;

    private static final long PAUSE_MICROS = 1_000_000;

    private final ClusterLoad load = new ClusterLoad(this::sample);
    private final CustomMetrics metrics = new CustomMetrics(this::touchIfCustom);
    private final ScaledDeployments deployments;
    private final Chains chains;
    private final Budgets budgets = new Budgets();
    private final UndeclaredServers undeclaredServers = new UndeclaredServers();

    private final PolicyStates policyStates = new PolicyStates();
    private final Set<DeploymentId> resized = new LinkedHashSet<>();
    private final Set<DeploymentId> withOtherNeeds = new LinkedHashSet<>();
    private Set<DeploymentId> inUse = Set.of();
    private double realShare = 1;
    private Set<DeploymentId> reconfigured = new LinkedHashSet<>();
    private @Nullable Nodes nodes;
    private long wallOffsetMillis = UNKNOWN;
    private long distrustedBeforeMicros = Long.MIN_VALUE;
    private Coverage lastCoverage = Coverage.complete(0);
    private @Nullable Reporters lastReporters;

    /** What the decisions for a router's actors ask about their nodes. */
    public interface Nodes {

        ActorHosts hostsOf(DeploymentId deployment);

        /** The latest readings, which {@link #observeUse} may not have had yet. */
        CallUse useOf(DeploymentId deployment);
    }

    /** A target that changed. */
    public record Change(DeploymentId deployment, Decision decision) {}

    /**
     * For the deployments that {@link #deploy} adds.
     *
     * @param nanoTime monotonic clock that times custom policies; in virtual time a constant
     */
    public Autoscaler(ControllerSettings settings, LongSupplier nanoTime) {
        this.deployments = new ScaledDeployments(settings, load, PolicyLimit.of(settings.policyTimeLimit(), nanoTime));
        this.chains = new Chains(deployments::find);
    }

    public void setNodes(Nodes source) {
        nodes = source;
    }

    /** The load of all deployments, which takes in the reports. */
    public ClusterLoad load() {
        return load;
    }

    /** The graph of calls between deployments, which the reports of the JVMs update. */
    public Chains chains() {
        return chains;
    }

    /** Metrics that replicas recorded. Only custom policies use them. */
    public CustomMetrics metrics() {
        return metrics;
    }

    /**
     * The target of a deployment, and why it is so.
     *
     * @throws IllegalArgumentException if it was never deployed
     */
    public DeploymentScaler of(DeploymentId deployment) {
        return deployments.get(deployment).state;
    }

    /**
     * Adds a deployment or changes its configuration. A new one whose policy cannot be used keeps the replicas it has,
     * and {@link DeploymentScaler#policyTrouble} says why.
     *
     * @throws IllegalArgumentException if a known deployment is given a policy that cannot be used; nothing has changed
     *     then
     */
    public void deploy(DeploymentConfig config, long nowMicros) {
        deploy(config.id(), config.autoscaling(), SlotConfig.of(config), nowMicros);
    }

    /** The same for replicas with so many slots, whose CPU use does not count. */
    public void deploy(DeploymentId deployment, AutoscalingConfig config, int slots, long nowMicros) {
        deploy(deployment, config, SlotConfig.fixed(slots), nowMicros);
    }

    private void deploy(DeploymentId deployment, AutoscalingConfig config, SlotConfig size, long nowMicros) {
        Scaled scaled = deployments.deploy(deployment, config, size.first(), nowMicros);
        scaled.state.account().reconfigure(size);
        reconfigured.add(deployment);
        scaled.metrics = scaled.state.policy().isCustom() ? metrics.of(deployment) : RecordedMetrics.NONE;
        scaled.keeper = scaled.state.remembers() ? new PolicyStates.Keeper(scaled.state) : null;
        if (wallOffsetMillis != UNKNOWN) {
            scaled.state.wallTime(wallOffsetMillis, nowMicros);
        }
        deployments.touch(scaled);
    }

    /** Removes a deployment. */
    public void withdraw(DeploymentId deployment) {
        chains.remove(deployment);
        reconfigured.remove(deployment);
        withOtherNeeds.remove(deployment);
        Scaled gone = deployments.remove(deployment);
        if (gone != null && gone.keeper != null) {
            policyStates.forget(gone.keeper);
        }
    }

    /**
     * Makes some deployments share a budget.
     *
     * @param costs of one replica, for each of the budget's totals
     * @throws IllegalArgumentException if one of them was never deployed
     */
    public void share(BudgetConfig budget, Function<DeploymentId, double[]> costs) {
        budgets.share(budget, deployments, costs).forEach(deployments::touch);
    }

    /**
     * Sets the time of day, for schedules and for manual orders that end by themselves. To be called in each cycle.
     *
     * @param offsetMillis milliseconds since 1970 less milliseconds of monotonic time
     */
    public void wallTime(long offsetMillis, long nowMicros) {
        if (wallOffsetMillis != UNKNOWN && Math.abs(offsetMillis - wallOffsetMillis) < WALL_STEP_MILLIS) {
            return;
        }
        wallOffsetMillis = offsetMillis;
        deployments.forEach(scaled -> {
            if (scaled.state.wallTime(offsetMillis, nowMicros)) {
                deployments.touch(scaled);
            }
        });
    }

    /** In milliseconds since 1970. Until {@link #wallTime} is called, monotonic time is taken to begin then. */
    public long wallMillis(long nowMicros) {
        return (wallOffsetMillis == UNKNOWN ? 0 : wallOffsetMillis) + Math.floorDiv(nowMicros, 1_000);
    }

    /** Sets a manual order; null resumes autoscaling. */
    public void order(DeploymentId deployment, @Nullable ScalingOrder order, long nowMicros) {
        Scaled scaled = deployments.get(deployment);
        scaled.state.order(order, nowMicros);
        reconfigured.add(deployment);
        deployments.touch(scaled);
    }

    /** Sets the state of a deployment's hold. The number of actors counts only with {@link BroadcastHold#HELD}. */
    public void holdForBroadcasts(DeploymentId deployment, BroadcastHold hold, int actors) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null) {
            scaled.state.overrides().hold(hold, actors);
            deployments.touch(scaled);
        }
    }

    /** The deployments that were added, or got another configuration, manual order or share of CPU for a batch, since the last call. */
    public Set<DeploymentId> takeReconfigured() {
        if (reconfigured.isEmpty()) {
            return Set.of();
        }
        Set<DeploymentId> taken = reconfigured;
        reconfigured = new LinkedHashSet<>();
        return taken;
    }

    /** States of policies that must be saved now; see {@link PolicyStates}. */
    public List<PolicyState> takePolicyStates(long nowMicros) {
        return policyStates.take(nowMicros);
    }

    /** Continues from the target that an earlier controller saved, or from the replicas it left. */
    public void adopt(DeploymentId deployment, int observed) {
        Scaled scaled = deployments.get(deployment);
        scaled.state.adopt(observed);
        deployments.touch(scaled);
    }

    /** Sets the limits of a deployment's queue or scale target. */
    public void limit(DeploymentId deployment, QueueLimits limits) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null && !scaled.state.queue().equals(limits)) {
            scaled.state.limit(limits);
            deployments.touch(scaled);
        }
    }

    /** Notes how many nodes run a server, with or without a replica. */
    public void observeNodes(DeploymentId server, int nodes) {
        Scaled scaled = deployments.get(server);
        if (scaled.state.overrides().servedBy(nodes)) {
            deployments.touch(scaled);
        }
    }

    /** Sets the nodes that {@code max-connections} allows a server. */
    public void limitNodes(DeploymentId server, int most) {
        Scaled scaled = deployments.get(server);
        if (scaled.state.overrides().limitNodes(most)) {
            deployments.touch(scaled);
        }
    }

    /** Notes how many replicas run, and returns whether that changed. */
    public boolean observeRunning(DeploymentId deployment, int running) {
        Scaled scaled = deployments.find(deployment);
        if (scaled == null || scaled.running == running) {
            return false;
        }
        scaled.running = running;
        deployments.touch(scaled);
        return true;
    }

    /** Notes the states of the replicas' actors, after {@link #observeRunning}, and returns whether they changed. */
    public boolean observeActors(DeploymentId deployment, ActorStates states) {
        Scaled scaled = deployments.find(deployment);
        if (scaled == null || !scaled.state.account().take(states, scaled.running)) {
            return false;
        }
        if (nodes != null && states.haveWindows()) {
            scaled.state.setHosts(nodes.hostsOf(deployment));
        }
        deployments.touch(scaled);
        return true;
    }

    /** Notes how long a replica took from its command until it ran. It counts from the deployment's next decision on. */
    public void observeStart(DeploymentId deployment, Duration took) {
        ifDeployed(deployment, scaler -> scaler.observeStart(took));
    }

    /** Takes in what the hosts have measured. It counts from each deployment's next decision on. */
    public void observeUse(Map<DeploymentId, CallUse> uses) {
        inUse.forEach(deployment -> setUse(deployment, CallUse.NONE));
        uses.forEach(this::setUse);
        inUse = uses.keySet();
    }

    /** Takes in the share of their offered CPU that the hosts have. */
    public void observeRealShare(double share) {
        realShare = share;
    }

    /** Takes in how full a server's node is. That may change without any request. */
    public void observeServer(ServerUse use, long nowMicros) {
        Scaled scaled = deployments.find(use.deployment());
        if (scaled != null) {
            scaled.state.account().take(use, nowMicros);
            deployments.touch(scaled);
        } else {
            undeclaredServers.take(use, nowMicros);
        }
    }

    /** A router has sent messages to actors whose work Swell cannot see. */
    public void observeUnseenWork(DeploymentId deployment, long nowMicros) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null && scaled.state.overrides().sawUnseenWork(nowMicros)) {
            deployments.touch(scaled);
        }
    }

    /** The load that comes with this news causes the decision. */
    public void observeDemand(DeploymentId deployment, RouterNeeds.Demand demand, long nowMicros) {
        ifDeployed(deployment, scaler -> scaler.account().take(demand, nowMicros));
    }

    /** Only the status shows these requests. They cause no decision. */
    public void observeUnexplained(Unexplained found, long nowMicros) {
        ifDeployed(found.deployment(), scaler -> scaler.account().misses().take(found, nowMicros));
    }

    /** These cause no decision either. */
    public void observeErrors(ErrorCounts counts, long nowMicros) {
        ifDeployed(counts.deployment(), scaler -> scaler.account().outcomes().take(counts, nowMicros));
    }

    /** Nor does this. */
    public void observeHoldUp(HoldUp news, long nowMicros) {
        ifDeployed(news.deployment(), scaler -> scaler.account().take(news, nowMicros));
    }

    public UndeclaredServers undeclaredServers() {
        return undeclaredServers;
    }

    private void setUse(DeploymentId deployment, CallUse use) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null) {
            scaled.state.account().take(use);
            noteSlots(scaled);
        }
    }

    private void noteSlots(Scaled scaled) {
        Capacity slots = scaled.state.slots();
        if ((scaled.state.account().config().isMeasured() || slots instanceof ActorWindows)
                && scaled.slots != slots.present()) {
            resized.add(scaled.state.id());
        }
        scaled.slots = slots.present();
    }

    /** With idle actors, the need and the limits of a deployment may change while its target stays. */
    private void noteActors(Scaled scaled) {
        DeploymentScaler scaler = scaled.state;
        if (scaled.shareForBatch != scaler.outlook().shareForBatch()) {
            scaled.shareForBatch = scaler.outlook().shareForBatch();
            reconfigured.add(scaler.id());
        }
        if (scaled.idleTerms == null
                && scaler.account().calls().states().counts().all() == 0) {
            return;
        }
        IdleTerms terms = scaler.idleTerms();
        if (scaled.idleTerms != null && terms.most() != scaled.idleTerms.most()) {
            resized.add(scaler.id());
        }
        if (scaled.needed != scaler.needed() || !terms.equals(scaled.idleTerms)) {
            scaled.needed = scaler.needed();
            scaled.idleTerms = terms;
            withOtherNeeds.add(scaler.id());
        }
        if (scaled.mostBusyActors != scaler.outlook().mostBusyActors()) {
            scaled.mostBusyActors = scaler.outlook().mostBusyActors();
            resized.add(scaler.id());
        }
    }

    /** The deployments of routers whose {@link DeploymentScaler#needed} or {@link DeploymentScaler#idleTerms} have changed since the last call. */
    public List<DeploymentId> takeOtherNeeds() {
        List<DeploymentId> taken = List.copyOf(withOtherNeeds);
        withOtherNeeds.clear();
        return taken;
    }

    /** The deployments whose measured slots, most busy actors or pool size have changed since the last call. */
    public List<DeploymentId> takeResized() {
        List<DeploymentId> taken = List.copyOf(resized);
        resized.clear();
        return taken;
    }

    /** How long the deployment's recent calls took at its replicas; 0 if none has ended. */
    public long usualCallMicros(DeploymentId deployment, long nowMicros) {
        Scaled scaled = deployments.find(deployment);
        return scaled == null ? 0 : scaled.state.account().usualCallMicros(nowMicros);
    }

    /** Sets how many of the running replicas warm up. It counts from the deployment's next decision on. */
    public void observeWarming(DeploymentId deployment, int replicas) {
        ifDeployed(deployment, scaler -> scaler.account().cold().setWarming(replicas));
    }

    /** Notes how long a replica took to warm up. */
    public void observeWarmUp(DeploymentId deployment, Duration took) {
        ifDeployed(deployment, scaler -> scaler.account().cold().warmedUp(took));
    }

    private void ifDeployed(DeploymentId deployment, Consumer<DeploymentScaler> action) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null) {
            action.accept(scaled.state);
        }
    }

    private void touchIfCustom(DeploymentId deployment) {
        Scaled scaled = deployments.find(deployment);
        if (scaled != null && scaled.state.policy().isCustom()) {
            deployments.touch(scaled);
        }
    }

    /** Reports that arrived earlier are older than they seem. No replica is removed because of them. */
    public void distrustReportsBefore(long micros) {
        distrustedBeforeMicros = micros;
    }

    /** Decides for each deployment that has changed or is due, and returns the targets that changed. */
    public List<Change> decide(long nowMicros) {
        collectCauses(nowMicros);
        if (deployments.isSettled()) {
            return List.of();
        }
        long oldestReportMicros = load.oldestReportMicros(nowMicros);
        boolean isCatchingUp = load.isCatchingUp(nowMicros);
        List<Change> changes = new ArrayList<>();
        for (Scaled next = deployments.next(); next != null; next = deployments.next()) {
            next.state.account().setReportedUntil(oldestReportMicros);
            next.state
                    .account()
                    .setCatchingUp(isCatchingUp || (load.isTakingOver(nowMicros) && next.load.queued() == 0));
            if (nodes != null && next.load.queued() > 0) {
                next.state.setHosts(nodes.hostsOf(next.state.id()));
                if (next.state.followsOpenMessages()) {
                    next.state.account().take(nodes.useOf(next.state.id()));
                }
            }
            next.state.account().setRealShare(realShare);
            next.state.watchCalls(next.load, next.running, nowMicros);
            noteSlots(next);
            Decision decision = next.state.decide(observe(next, nowMicros, oldestReportMicros));
            if (decision.changesTarget()) {
                changes.add(new Change(next.state.id(), decision));
            }
            noteActors(next);
            deployments.decided(next, nowMicros);
            if (next.keeper != null) {
                policyStates.decided(next.keeper, nowMicros);
            }
            budgets.decided(next);
        }
        budgets.shareTouched((member, replicas, minimumsFit) -> {
            member.state
                    .allot(replicas, minimumsFit, observe(member, nowMicros, oldestReportMicros))
                    .ifPresent(decision -> changes.add(new Change(member.state.id(), decision)));
            noteActors(member);
        });
        return changes;
    }

    private Observation observe(Scaled scaled, long nowMicros, long oldestReportMicros) {
        Reporters reporters = load.reporters();
        Coverage coverage = new Coverage(
                reporters.known(),
                reporters.fresh(),
                reporters.unreachable(),
                scaled.load.missingOngoing(),
                reporters.watchedFor(scaled.state.lookBackMicros(), nowMicros)
                        && scaled.state.knewBacklogForLookBack(nowMicros),
                nowMicros - oldestReportMicros,
                oldestReportMicros < distrustedBeforeMicros);
        // Remembered decisions keep it, and most deployments of a cycle have the same.
        lastCoverage = coverage.equals(lastCoverage) ? lastCoverage : coverage;
        return new Observation(
                nowMicros,
                scaled.load.queued(),
                scaled.load.ongoing(),
                scaled.state.account().countedMicros(scaled.load.integralMicros(nowMicros), nowMicros),
                scaled.running,
                lastCoverage,
                new LoadCounts(scaled.load),
                scaled.metrics);
    }

    /** When {@link #decide} is due though nothing happens; {@link Long#MAX_VALUE} for never. */
    public long dueMicros() {
        return Math.min(deployments.dueMicros(), chains.dueMicros());
    }

    public int target(DeploymentId deployment) {
        return of(deployment).target();
    }

    /** What would be decided now. Changes nothing. */
    public Decision explain(DeploymentId deployment, long nowMicros) {
        Scaled scaled = deployments.get(deployment);
        return scaled.state.explain(observe(scaled, nowMicros, load.oldestReportMicros(nowMicros)));
    }

    private void collectCauses(long nowMicros) {
        Reporters reporters = load.reporters();
        long pauseMicros = reporters.known() > MANY_PROCESSES ? PAUSE_MICROS : 0;
        if (!reporters.equals(lastReporters)) {
            lastReporters = reporters;
            deployments.forEach(each -> deployments.loadChanged(each.load.ordinal(), pauseMicros, nowMicros));
        }
        load.takeChanged(ordinal -> {
            deployments.loadChanged(ordinal, pauseMicros, nowMicros);
            Scaled changed = chains.exist() ? deployments.at(ordinal) : null;
            if (changed != null) {
                chains.loadChanged(changed.state.id());
            }
        });
        chains.update(nowMicros, changed -> deployments.touch(deployments.get(changed)));
        deployments.touchDue(nowMicros);
    }

    private void sample(int ordinal, long nowMicros) {
        deployments.sample(ordinal, nowMicros);
    }
}

package io.swell.controller.decision;

import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.autoscaling.PolicyOutlook;
import io.swell.controller.autoscaling.adaptive.ActorHosts;
import io.swell.controller.autoscaling.adaptive.Facts;
import io.swell.controller.decision.Evaluation.Memory;
import io.swell.controller.decision.LookBackWindow.Reading;
import io.swell.controller.load.DeploymentLoad;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.bottleneck.BottleneckWatch;
import io.swell.controller.load.chain.Link;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.AutoSlots;
import io.swell.controller.load.slots.Capacity;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.controller.load.slots.ServerNodes;
import io.swell.controller.load.slots.SlotConfig;
import io.swell.controller.load.throughput.Totals;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.OverlayConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.routes.LocalPoolLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scales one deployment: keeps what lasts from one decision to the next, and has a {@link Decider} and the
 * {@link TargetRule}s make each. The controller, the dry run and the simulator use the same class. One thread only.
 *
 * <p>It begins with {@code initial-replicas} (or the minimum); a controller that finds replicas adopts them instead.
 */
public final class DeploymentScaler {

    private final DeploymentId id;
    private final PolicyInUse policy;
    private final Overrides overrides;
    private final ArrayDeque<Decision> history = new ArrayDeque<>(1);
    private final int historyLength;
    private final LoadAccount account;

    private DecisionRules rules;
    private LookBackWindow window;
    private Memory memory;
    private int target;
    private QueueLimits queue = QueueLimits.NONE;
    private double replicaStartSeconds;
    private double nodeStartSeconds;
    private boolean awaitsNode;
    private ActorHosts hosts = ActorHosts.UNLIMITED;
    private long changedMicros = Long.MIN_VALUE;
    private long backlogUnknownMicros = Long.MIN_VALUE;
    private long dueMicros = Long.MIN_VALUE;
    private @Nullable Decision latest;
    private @Nullable DecisionReason lastReason;
    private @Nullable BudgetMember budget;

    /** @param historyLength how many decisions it remembers */
    DeploymentScaler(DeploymentId id, DecisionRules rules, PolicyInUse policy, int historyLength) {
        AutoscalingConfig config = rules.config();
        this.id = id;
        this.rules = rules;
        this.policy = policy;
        this.account = new LoadAccount(SlotConfig.fixed(rules.slots()));
        this.historyLength = historyLength;
        this.overrides = new Overrides(rules);
        this.window = LookBackWindow.of(config);
        this.target = config.initialReplicas().orElse(config.minReplicas());
        this.memory = new Memory(target, ScalingDelay.NONE, RecentPeak.of(config));
    }

    /**
     * Notes the load without deciding.
     *
     * @param integralMicros as it was <em>before</em> the reports of this instant; then what they correct counts as recent
     */
    void sample(long nowMicros, long integralMicros) {
        window.sample(nowMicros, account.countedMicros(integralMicros, nowMicros));
    }

    /** Notes the answers and their times, before a decision. */
    void watchCalls(DeploymentLoad load, int running, long nowMicros) {
        Totals totals = new Totals(
                nowMicros,
                load.arrivals(),
                load.answers(),
                load.ends() - load.answers(),
                load.waitedMicros(),
                load.workedMicros(),
                load.queued(),
                load.ongoing() - load.queued(),
                running);
        watchOutcomes(load, totals);
        boolean countedActorTime = account.countsActorTime();
        account.setRequestsOfReplica(
                account.calls().areOfRouters() && ReplicaNeed.isProportional(config())
                        ? config().targetOngoingRequests()
                        : 0);
        if (load.missingOngoing() > 0) {
            account.watchIncomplete(totals, load.integralMicros(nowMicros));
        } else {
            account.watch(totals, load.integralMicros(nowMicros), experimentTerms(running, nowMicros));
        }
        if (account.countsActorTime() && !countedActorTime) { // the queue before the first replica ran says nothing
            window = LookBackWindow.of(config());
        }
        overrides.observeActors(account, load.answers(), nowMicros);
        if (slots() instanceof ServerNodes nodes) {
            nodes.countLate(load.lateWaits());
        }
    }

    private void watchOutcomes(DeploymentLoad load, Totals totals) {
        long nowMicros = totals.atMicros();
        boolean isReady = totals.replicas() > 0 || config().minReplicas() == 0 || account.hasBacklog();
        account.firstWaits().watch(totals, load.rejections(), load.lateWaits(), isReady);
        long late = load.lateWaits() - account.firstWaits().late();
        account.misses().watch(load.ends(), late, load.workedMicros(), nowMicros);
        account.outcomes().watch(totals, load.rejections(), late);
        // The fleet judges a start, and a worker its backlog. The queue of a silent process may be long gone.
        boolean isJudged =
                (totals.replicas() > 0 || target == 0) && !account.hasBacklog() && load.missingOngoing() == 0;
        account.queueAge().watch(isJudged ? load.queued() : 0, load.arrivals() - load.rejections(), nowMicros);
    }

    /** What its load consists of: {@code job}, {@code message} or {@code request}. */
    public String unit() {
        return queue.worker().jobOr(account.calls().areOfRouters() ? "message" : "request");
    }

    /** What fills its replicas, and why its calls are slow. */
    public LoadAccount account() {
        return account;
    }

    /** How many calls its replicas can take. */
    public Capacity slots() {
        return account.capacity();
    }

    /** Null if replicas may not be taken away to find a bottleneck. */
    private BottleneckWatch.@Nullable Terms experimentTerms(int running, long nowMicros) {
        if (!stopsAtBottleneck(nowMicros)) {
            return null;
        }
        return new BottleneckWatch.Terms(
                Math.max(1, overrides.rulesAt(nowMicros).bounds().lower()),
                queue.pauseMicros(rules.config()),
                running < target || lastReason == DecisionReason.WAITS_FOR_UPSCALE_DELAY);
    }

    boolean stopsAtBottleneck(long nowMicros) {
        OverlayConfig overlays = rules.config().overlays();
        return overlays.stopAtBottleneck()
                && !overlays.recommendOnly()
                && overrides.order(nowMicros) == null
                && overrides.actorsForBroadcasts().isEmpty();
    }

    /** Whether more replicas bring more answers. */
    public BottleneckWatch bottleneck() {
        return account.bottleneck();
    }

    /** Decides. */
    Decision decide(Observation seen) {
        window.sample(seen.nowMicros(), seen.integralMicros());
        return decide(seen, window.read(seen));
    }

    /** Decides as if so many requests had been ongoing for a whole look-back period. */
    Decision decide(Observation seen, double ongoing) {
        return decide(seen, new Reading(ongoing, window.lookBackMicros(), window.isConstant(seen)));
    }

    private Decision decide(Observation seen, Reading load) {
        DecisionRules now = overrides.rulesAt(seen.nowMicros());
        Decider decider = decider(now, seen, load);
        if (seen.coverage().hasReports()) {
            policy.watch(decider.context(load.ongoing()), facts(now), queue.facts());
        }
        Evaluation decided = decider.decide();
        if (memory.recentPeak() != null) {
            int wanted = now.bounds().clamp(decided.decision().basis().wanted().replicas());
            memory.recentPeak().record(seen.nowMicros(), wanted);
        }
        if (!queue.problem().isEmpty()) {
            backlogUnknownMicros = seen.nowMicros();
        }
        overrides.observe(seen);
        Evaluation outcome = TargetRule.applyAll(decided, this);
        Decision decision = outcome.decision();
        memory = outcome.memory();
        dueMicros = Math.min(outcome.dueMicros(), overrides.dueMicros(seen.nowMicros()));
        dueMicros = Math.min(dueMicros, account.dueMicros(seen.nowMicros()));
        if (budget == null) {
            return carryOut(decision.between(target, decision.target()));
        }
        ActorCounts actors = account.calls().states().counts();
        boolean mayAddIdle = actors.all() > 0
                && (IdleTerms.of(config(), 0).hasFloor() || overrides.hasPool(seen.nowMicros()))
                && decision.target() < now.bounds().upper();
        boolean isHeld = overrides.holdsActors() && decision.reason() == DecisionReason.BROADCASTS;
        latest = budget.claim(
                decision, isHeld ? decision.target() : now.bounds().lower(), mayAddIdle && !isHeld, target);
        return budget.isWaiting() ? latest : carryOut(latest);
    }

    private Facts facts(DecisionRules now) {
        return new Facts(
                account,
                replicaStartSeconds,
                nodeStartSeconds,
                awaitsNode,
                account.hasCheapReplicas() && now.config().minReplicas() > 0,
                hosts);
    }

    private Decider decider(DecisionRules now, Observation seen, Reading load) {
        long sinceChange = changedMicros == Long.MIN_VALUE ? Long.MAX_VALUE : seen.nowMicros() - changedMicros;
        return new Decider(id, now.withSlots(slots().proven()), policy, seen, load, memory)
                .within(queue, sinceChange, account.chain().isAwaited());
    }

    /** The limits of its queue or scale target. */
    public QueueLimits queue() {
        return queue;
    }

    /** Workers are idle while their queue is away, which must not count as low load afterwards. */
    boolean knewBacklogForLookBack(long nowMicros) {
        return backlogUnknownMicros == Long.MIN_VALUE || nowMicros - backlogUnknownMicros >= lookBackMicros();
    }

    void limit(QueueLimits limits) {
        queue = limits;
        account.setHasBacklog(!limits.equals(QueueLimits.NONE));
    }

    /** Lets {@code min-time-between-changes} begin. */
    public void changedAt(long micros) {
        changedMicros = micros;
    }

    /** Sets the target. Each change of target or reason is remembered. */
    private Decision carryOut(Decision decision) {
        if (decision.isChange()) {
            changedAt(decision.atMicros());
        }
        target = decision.target();
        latest = decision;
        if (decision.isChange() || decision.reason() != lastReason) {
            lastReason = decision.reason();
            latest = decision.explained(policy.followed());
            history.addLast(latest);
            if (history.size() > historyLength) {
                forgetOne();
            }
        }
        return latest;
    }

    /** Forgets the oldest decision that changed nothing, except the latest one; if all are changes, the oldest. */
    private void forgetOne() {
        Iterator<Decision> decisions = history.iterator();
        for (int older = history.size() - 1; older > 0; older--) {
            if (!decisions.next().isChange()) {
                decisions.remove();
                return;
            }
        }
        history.removeFirst();
    }

    /** What would be decided now. Changes nothing. */
    Decision explain(Observation seen) {
        Decision decision = budget == null ? decideAgain(seen) : budget.cut(decideAgain(seen), target);
        return decision.between(target, decision.target()).explained(policy.followed());
    }

    private Decision decideAgain(Observation seen) {
        Decider decider = decider(overrides.rulesAt(seen.nowMicros()), seen, window.read(seen));
        return TargetRule.applyAll(decider.decide(), this).decision();
    }

    /** The latest decision. */
    Decision explain() {
        return Objects.requireNonNull(latest, "not decided yet").explained(policy.followed());
    }

    /**
     * When to decide again though nothing happens; {@link Long#MAX_VALUE} for never. Changed load, replicas, coverage or
     * configuration are a reason of their own.
     */
    long dueMicros() {
        return dueMicros;
    }

    /** Since when another number of replicas has been wanted. */
    ScalingDelay delay() {
        return memory.delay();
    }

    /** Continues from another target, as a new controller does. A delay that has begun continues. */
    void adopt(int observedTarget) {
        target = observedTarget;
        memory = new Memory(observedTarget, memory.delay(), memory.recentPeak());
    }

    /**
     * A changed configuration keeps the target and the past load, and lets each delay begin again. The next decision
     * brings the target between its new bounds. {@code initial-replicas} counts for new deployments only: applied again, it
     * could remove most replicas of a busy deployment.
     *
     * @throws IllegalArgumentException if the configured policy is not known; nothing has changed then
     */
    void reconfigure(AutoscalingConfig changed, int firstSlots, long nowMicros) {
        AutoscalingConfig before = rules.config();
        if (changed.equals(before) && firstSlots == rules.slots()) {
            return;
        }
        if (!changed.policy().equals(before.policy())) {
            policy.change(changed.policy());
        }
        window = window.seenThrough(LookBackWindow.of(changed));
        rules = DecisionRules.of(changed, firstSlots, rules.intervalMicros());
        overrides.reconfigure(rules);
        boolean wasOverridden = (before.overlays().recommendOnly()
                        && !changed.overlays().recommendOnly())
                || (before.overlays().stopAtBottleneck() && !changed.overlays().stopAtBottleneck());
        memory = new Memory(wasOverridden ? target : memory.replicas(), ScalingDelay.NONE, RecentPeak.of(changed));
        dueMicros = nowMicros;
    }

    /**
     * Tells the time of day, for schedules and for orders that end by themselves; until then monotonic time is taken to
     * begin in 1970.
     *
     * @param offsetMillis milliseconds since 1970 less milliseconds of monotonic time
     * @return whether that matters; it is due then
     */
    boolean wallTime(long offsetMillis, long nowMicros) {
        boolean matters = overrides.wallTime(offsetMillis);
        dueMicros = matters ? nowMicros : dueMicros;
        return matters;
    }

    /** A manual order holds from now on; null ends the last one. */
    void order(@Nullable ScalingOrder order, long nowMicros) {
        overrides.order(order);
        dueMicros = nowMicros;
    }

    /** The manual order that holds; null for none. */
    public @Nullable ScalingOrder order(long nowMicros) {
        return overrides.order(nowMicros);
    }

    /** Whether an operator has set its number of replicas, or a schedule has raised its minimum. */
    public boolean expectsLoad(long nowMicros) {
        ScalingOrder order = order(nowMicros);
        ReplicaBounds bounds = overrides.rulesAt(nowMicros).bounds();
        return (order != null && order.kind() == ScalingOrder.Kind.SCALE)
                || (!bounds.lowerBy().isEmpty() && bounds.lower() > Math.max(1, config().minReplicas()));
    }

    /** From now on the deployment claims replicas of a budget, and has what {@link #allot} gives it. */
    void join(String name) {
        budget = new BudgetMember(name);
    }

    /** Its part in a budget; null if it has none. */
    @Nullable
    BudgetMember budget() {
        return budget;
    }

    /**
     * A budget has been shared again.
     *
     * @param room most replicas of the deployment
     * @param minimumsFit whether there is room for the minimums of all
     * @return a decision that changes the target
     */
    Optional<Decision> allot(int room, boolean minimumsFit, Observation seen) {
        BudgetMember member = Objects.requireNonNull(budget, "joined no budget");
        if (member.has(room, minimumsFit)) {
            return Optional.empty();
        }
        Decision given = member.give(room, minimumsFit, () -> decideAgain(seen), target);
        return Optional.of(carryOut(given)).filter(Decision::changesTarget);
    }

    /** The decisions that changed the target or had another reason than the one before, oldest first. */
    public List<Decision> history() {
        return List.copyOf(history);
    }

    DeploymentId id() {
        return id;
    }

    AutoscalingConfig config() {
        return rules.config();
    }

    Overrides overrides() {
        return overrides;
    }

    PolicyInUse policy() {
        return policy;
    }

    /** What its policy tells beside its number. */
    public PolicyOutlook outlook() {
        return policy.outlook();
    }

    /** Whether it decides on a queue at once, and so needs the latest readings of its hosts. */
    public boolean followsOpenMessages() {
        return account.calls().haveWindows() || outlook().forOpenMessages() > 0;
    }

    /** Why late jobs may go uncounted; empty if none does. */
    public Optional<String> unmeasured() {
        return Stream.of(outlook().unmeasured(), queue().facts().unmeasured())
                .filter(why -> !why.isEmpty())
                .findFirst();
    }

    /** Why its policy cannot be used; empty if it can. */
    public String policyTrouble() {
        return policy.trouble();
    }

    /** Passes a saved state to its policy, and returns whether it can continue from it; if not, it starts without one. */
    public boolean restore(byte[] state, long nowMicros) {
        byte[] ofPolicy = AutoSlots.restore(slots(), state);
        boolean hasOnlySlots = ofPolicy.length == 0 && state.length > 0;
        return hasOnlySlots || policy.restore(ofPolicy, rules.config(), rules.slots(), nowMicros);
    }

    /** Whether it learns something that the next controller continues from. */
    boolean remembers() {
        return policy.remembers() || account.config().isMeasured();
    }

    /** For {@link #restore}; empty if there is nothing to save. */
    Optional<byte[]> state(long nowMicros) {
        return (policy.remembers() ? policy.state(nowMicros) : Optional.of(new byte[0]))
                .map(state -> AutoSlots.save(slots(), state))
                .filter(state -> state.length > 0 || policy.remembers());
    }

    long nextSampleMicros() {
        return window.nextSampleMicros();
    }

    long lookBackMicros() {
        return window.lookBackMicros();
    }

    /** The part of its target that is no idle actors. */
    public int needed() {
        return latest == null || latest.target() != target ? target : latest.needed();
    }

    /** Which of its actors beyond {@link #needed} may stay. */
    public IdleTerms idleTerms() {
        if (latest == null) {
            return IdleTerms.of(config(), config().maxReplicas()).beside(target);
        }
        int room = budget == null ? Integer.MAX_VALUE : Math.max(target, budget.room());
        int most = latest.reason().limit == Link.Limit.NONE ? Math.min(mostReplicas(), room) : target;
        return IdleTerms.of(config(), most)
                .asPool(overrides.hasPool(latest.atMicros()))
                .beside(needed());
    }

    /** The actors that work gets which Swell cannot see; 0 if only the present ones. */
    public int poolSize() {
        return config().hasWrittenMaximum() ? idleTerms().most() : 0;
    }

    /** What each of so many local pools is allowed. The need is that of all together, so it is enough for any one of them. */
    public LocalPoolLimits limitsOfPools(int pools) {
        Decision decision = latest;
        if (decision == null) {
            return LocalPoolLimits.atFirst(config());
        }
        int share = needed() / Math.max(1, pools);
        IdleTerms terms = idleTerms();
        boolean isWritten = config().hasWrittenMaximum();
        int most = config().maxReplicas();
        return switch (decision.reason()) {
            case SCALED_BY_HAND -> new LocalPoolLimits(target, target, target, target, target, true, false);
            case PAUSED, RECOMMENDS_ONLY ->
                new LocalPoolLimits(0, share, share, Math.max(most, target), Math.max(most, target), isWritten, true);
            default ->
                new LocalPoolLimits(
                        config().minReplicas(),
                        share,
                        needed(),
                        terms.mayStay() || terms.isPool() ? terms.most() : needed(),
                        terms.most(),
                        isWritten,
                        terms.hasFloor());
        };
    }

    /** The target that it would have without {@code recommend-only}. */
    public int recommended() {
        return latest == null ? memory.replicas() : latest.recommended();
    }

    /** Whether the target says nothing about the present load. */
    public boolean isFrozen() {
        return latest == null || latest.withoutIdleActors().reason().course == DecisionReason.Course.FROZEN;
    }

    /** What keeps it from getting more replicas than its target. */
    Link.Limit limit() {
        Link.Limit ofReason = latest == null ? Link.Limit.NONE : latest.reason().limit;
        return ofReason == Link.Limit.NONE && target >= mostReplicas() ? Link.Limit.MAX_REPLICAS : ofReason;
    }

    /** The replicas that it could get for its queue. A backlog may be meant to take long, so it counts only for those that its policy wants. */
    int reachableReplicas() {
        if (limit() != Link.Limit.NONE) {
            return target;
        }
        return account.hasBacklog() ? Math.min(mostReplicas(), Math.max(target, wanted())) : mostReplicas();
    }

    private int mostReplicas() {
        return (latest == null ? rules : overrides.rulesAt(latest.atMicros()))
                .bounds()
                .upper();
    }

    /** Present target. */
    public int target() {
        return target;
    }

    /** The replicas that it needs room for. */
    public ReplicaNeed need() {
        if (latest == null || latest.target() != target) {
            return ReplicaNeed.exactly(target);
        }
        int most = Math.max(Math.max(account.replicas(), outlook().forOpenMessages()), worthNodes());
        return ReplicaNeed.of(latest, most, overrides.rulesAt(latest.atMicros()).bounds(), budget != null);
    }

    /**
     * The most replicas for which nodes are launched. Slots grow sooner than a node starts, so replicas that only bridge that time get none.
     * If the slots stop growing and the queue stays, they get nodes one replica at a time.
     */
    public int worthNodes() {
        if (account.hasBacklog() && account.chain().callee() == Callee.FULL) {
            return target;
        }
        return account.maySlotsClearQueue()
                ? 1
                : Math.max(
                        outlook().lastingReplicas(),
                        account.hasLastingQueue() && !outlook().hasBatch() ? account.replicas() + 1 : 0);
    }

    /**
     * Notes how long a node takes to start.
     *
     * @param seconds 0 if no pool adds nodes for it
     * @param isWaiting whether replicas wait for one now
     */
    public void observeNodeStart(double seconds, boolean isWaiting) {
        nodeStartSeconds = seconds == 0 ? slots().startSeconds() : seconds;
        awaitsNode = isWaiting;
    }

    void setHosts(ActorHosts ofActors) {
        hosts = ofActors;
    }

    /** A start without any delay counts as a millisecond, since 0 stands for none. */
    void observeStart(Duration took) {
        replicaStartSeconds = Math.max(1, took.toMillis()) / 1e3;
    }

    /** Replicas that its policy wanted last, before delays, bounds and budgets. */
    public int wanted() {
        return latest == null
                ? target
                : Math.max(latest.basis().wanted().replicas(), outlook().beyondMaximum());
    }
}

package io.swell.controller.decision;

import io.swell.controller.autoscaling.adaptive.ActorSizing;
import io.swell.controller.autoscaling.adaptive.Bound;
import io.swell.controller.decision.Evaluation.Memory;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.controller.load.slots.Silence;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The ordered list that decides a deployment's target. It answers "why this number?":
 *
 * <ol>
 *   <li>The policy names a number, which {@link Decider} delays and keeps within the bounds of settings and schedule. For actors, that number
 *       is the formula of {@link ActorSizing}, under its ceilings: throughput, processors, room, callee, harm and failures.
 *   <li>Each rule below gives a floor, a ceiling, a hold or nothing. A later rule overrides an earlier one, and the last one that has an effect
 *       gives the {@link DecisionReason}.
 *   <li>A budget may cut the result, once all its members have decided: {@link BudgetMember}.
 * </ol>
 *
 * A rule only reads, so the list also explains what would be decided now. What it needs to remember is in {@link Overrides}.
 */
enum TargetRule {

    /** While nothing is answered, the target stays. Actors that start at once may grow as soon as answers come again. */
    STALL(Sequel.PAUSES, (soFar, its) -> {
        Decision decision = soFar.decision();
        Silence silence = its.account().silence();
        boolean holds = its.account().isStalled()
                && decision.before() > 0
                && (silence.isStall() || !its.outlook().startsActorsAtOnce())
                && (decision.changesTarget() || silence.isLastingStall());
        return holds ? Bound.hold(its.overrides().clamp(decision.before()), DecisionReason.STALLED) : null;
    }),

    /** A backlog gets no more replicas behind a full callee. Its policy reads the backlog itself, with the callee's part in it. */
    FULL_CALLEE(
            Sequel.PAUSES,
            (soFar, its) -> its.account().hasBacklog() && its.account().chain().callee() == Callee.FULL
                    ? ceiling(Math.max(1, soFar.decision().before()), DecisionReason.WAITS_FOR_CALLEE, its)
                    : null),

    /** Stuck and suspect actors get {@link Substitutes}. */
    SICK_ACTORS(Sequel.IGNORED, (soFar, its) -> {
        int needed = soFar.decision().target();
        return needed > 0 ? floor(needed + its.overrides().substitutes(), DecisionReason.SUBSTITUTES, its) : null;
    }),

    /** One more replica is tried in a lasting stall, or at a limit that no measurement shows. */
    TRIAL(
            Sequel.IGNORED,
            (soFar, its) ->
                    floor(its.account().withTrials(soFar.memory().replicas()), DecisionReason.TRIES_ONE_MORE, its)),

    /** A server keeps nodes whose idle CPU cannot be counted on. */
    UNKNOWN_SIZE(
            Sequel.IGNORED, (soFar, its) -> floor(its.slots().keptForUnknownSize(), DecisionReason.SIZE_UNKNOWN, its)),

    /** When data has been missing for too long, there are at least the replicas of {@code fallback}. */
    FALLBACK(Sequel.ADOPTED, (soFar, its) -> {
        int replicas = its.overrides().fallbackReplicas(soFar.decision());
        return replicas >= soFar.decision().target() ? Bound.hold(replicas, DecisionReason.FALLBACK) : null;
    }),

    /** Nodes with messages that cannot be sent have their own actors. */
    HOME_ACTORS(Sequel.IGNORED, (soFar, its) -> {
        int idle = its.account().calls().states().counts().idleAtHome();
        return idle == 0 ? null : floor(soFar.decision().target() + idle, DecisionReason.STAYING_MESSAGES, its);
    }),

    /** A router keeps the idle actors that its {@link IdleTerms} allow. */
    IDLE_ACTORS(Sequel.IGNORED, (soFar, its) -> {
        ActorCounts actors = its.account().calls().states().counts();
        if (actors.all() == 0) {
            return null;
        }
        IdleTerms terms =
                IdleTerms.of(its.config(), actors.all()).beside(soFar.decision().needed());
        if (its.overrides().hasPool(soFar.decision().atMicros())
                && soFar.decision().needed() > 0) {
            return floor(actors.all(), DecisionReason.UNSEEN_WORK, its);
        }
        int least = terms.floor(actors);
        return terms.keepsAll(actors) && actors.all() > least
                ? floor(actors.all(), DecisionReason.IDLE_ACTORS_STAY, its)
                : floor(least, actors.ofPools() >= least ? DecisionReason.POOL_SIZE : DecisionReason.SECOND_NODE, its);
    }),

    /** Local pools that add no actor get no higher target. */
    LOCAL_POOLS(Sequel.IGNORED, (soFar, its) -> {
        ActorCounts actors = its.account().calls().states().counts();
        return switch (actors.localHold()) {
            case NONE -> null;
            case POOL_OF_ONE -> ceiling(1, DecisionReason.POOL_OF_ONE, its);
            case BROADCAST -> Bound.hold(its.overrides().clamp(actors.all()), DecisionReason.BROADCASTS);
        };
    }),

    /** From its first broadcast on, a router has the same actors, whatever load, schedule and sickness ask for. */
    BROADCASTS(Sequel.RESTARTS, (soFar, its) -> {
        OptionalInt actors = its.overrides().actorsForBroadcasts();
        return actors.isEmpty() ? null : Bound.hold(actors.getAsInt(), DecisionReason.BROADCASTS);
    }),

    /** An operator has paused the scaling, or set a number. It may be beyond the bounds. */
    MANUAL_ORDER(Sequel.RESTARTS, (soFar, its) -> {
        ScalingOrder order = its.order(soFar.decision().atMicros());
        return order == null ? null : Bound.hold(order.replicas(), order.reason());
    }),

    /** A server has no more nodes than {@code max-connections} allows, even against an order or its minimum. */
    CONNECTIONS(
            Sequel.IGNORED,
            (soFar, its) -> Bound.ceiling(its.overrides().mostNodes, DecisionReason.AT_MAX_CONNECTIONS)),

    /** With {@code stop-at-bottleneck}, there are no more replicas than have raised the throughput, or than a test of that needs. */
    BOTTLENECK(Sequel.IGNORED, (soFar, its) -> {
        int limit = its.bottleneck().limit();
        if (!its.stopsAtBottleneck(soFar.decision().atMicros())
                || soFar.decision().reason() == DecisionReason.FALLBACK) {
            return null;
        }
        return switch (its.bottleneck().phase()) {
            case OPEN -> null;
            case FEWER -> ceiling(limit, DecisionReason.TRIES_FEWER, its);
            case HOLD -> ceiling(limit, DecisionReason.AT_BOTTLENECK, its);
            case MORE -> ceiling(limit, DecisionReason.TRIES_MORE, its);
        };
    }),

    /** With {@code recommend-only} and no order, the target stays, or follows a server's nodes. The number so far is the advice. */
    RECOMMEND_ONLY(Sequel.IGNORED, (soFar, its) -> {
        int nodes = its.overrides().servingNodes;
        boolean hasOrder = its.order(soFar.decision().atMicros()) != null;
        return its.config().overlays().recommendOnly() && !hasOrder
                ? Bound.hold(nodes > 0 ? nodes : its.target(), DecisionReason.RECOMMENDS_ONLY)
                : null;
    });

    /** What the policy's next decision makes of a rule's number. */
    private enum Sequel {
        /** It goes on from its own number, so the rule's effect ends with its cause, and never adds up. */
        IGNORED,
        /** It goes on from the rule's number. */
        ADOPTED,
        /** The same, with the delay that ran before. Otherwise short holds that repeat would prevent every change. */
        PAUSES,
        /** The same, and each delay begins again. */
        RESTARTS
    }

    private static final List<TargetRule> ALL = List.of(values());

    private final Sequel sequel;

    /** Gives null if it has nothing to say. */
    @SuppressWarnings("ImmutableEnumChecker") // captures nothing
    private final BiFunction<Evaluation, DeploymentScaler, @Nullable Bound<DecisionReason>> rule;

    TargetRule(Sequel sequel, BiFunction<Evaluation, DeploymentScaler, @Nullable Bound<DecisionReason>> rule) {
        this.sequel = sequel;
        this.rule = rule;
    }

    /** Runs the list on the policy's decision. */
    static Evaluation applyAll(Evaluation ofPolicy, DeploymentScaler its) {
        Evaluation soFar = ofPolicy;
        for (TargetRule next : ALL) {
            Bound<DecisionReason> bound = next.rule.apply(soFar, its);
            int target = soFar.decision().target();
            if (bound != null && (bound.isHold() || bound.apply(target) != target)) {
                soFar = next.apply(bound, soFar, its);
            }
        }
        return soFar;
    }

    private Evaluation apply(Bound<DecisionReason> bound, Evaluation soFar, DeploymentScaler its) {
        Decision last = soFar.decision();
        int to = bound.apply(last.target());
        // With recommend-only, a change is logged. A floor or ceiling that stands would be one at each decision.
        int from = sequel != Sequel.IGNORED ? last.before() : bound.least() > 0 ? to : Math.min(last.before(), to);
        Decision next = its.overrides().override(last, bound.reason(), from, to);
        Memory memory = soFar.memory();
        Memory continued = switch (sequel) {
            case IGNORED -> memory;
            case ADOPTED -> new Memory(to, memory.delay(), memory.recentPeak());
            case PAUSES -> new Memory(to, its.delay(), memory.recentPeak());
            case RESTARTS -> new Memory(to, ScalingDelay.NONE, memory.recentPeak());
        };
        return new Evaluation(next, continued, soFar.dueMicros());
    }

    /** A floor that the maximum overrides. */
    private static Bound<DecisionReason> floor(int least, DecisionReason reason, DeploymentScaler its) {
        return Bound.floor(its.overrides().clamp(least), reason);
    }

    /** A ceiling that the minimum overrides. */
    private static Bound<DecisionReason> ceiling(int most, DecisionReason reason, DeploymentScaler its) {
        return Bound.ceiling(its.overrides().clamp(most), reason);
    }
}

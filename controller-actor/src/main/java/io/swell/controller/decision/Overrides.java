package io.swell.controller.decision;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.decision.Decision.Delay;
import io.swell.controller.decision.Decision.Overridden;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.bottleneck.Limit;
import io.swell.controller.load.slots.ActorCounts;
import io.swell.controller.load.slots.ActorStates;
import io.swell.controller.load.slots.IdleTerms;
import io.swell.shared.config.FallbackConfig;
import org.jspecify.annotations.Nullable;

/**
 * Overrides one deployment's decisions, in this order:
 *
 * <pre>
 * schedule         other bounds, before the decision
 * stall            the target stays; one more replica is tried for stuck requests
 * sick replicas    further ones in their place; see {@link Substitutes}
 * unknown size     a minimum of nodes, if their idle CPU cannot be counted on
 * fallback         a minimum of replicas, when there has been no data for too long
 * idle actors      those of a router that stay; see {@link IdleTerms}
 * bottleneck       a maximum of replicas, with stop-at-bottleneck
 * manual order     paused, or a number of replicas
 * max-connections  a maximum of a server's nodes
 * recommend-only   the target stays; that of a server follows its nodes
 * </pre>
 *
 * A budget comes last: {@link BudgetMember}.
 */
final class Overrides {

    private static final long NOT_MISSING = Long.MIN_VALUE;

    private DecisionRules rules;
    /** Milliseconds since 1970 less those of monotonic time. */
    private long wallOffsetMillis;

    private @Nullable ScalingOrder order;

    /** With the bounds of the schedule, until its next window opens or closes. */
    private DecisionRules scheduled;

    /** The nodes that run the deployment, if it is a server; otherwise 0. */
    private int servingNodes;

    private int mostNodes = Integer.MAX_VALUE;

    /** Null while none is needed. */
    private @Nullable Substitutes substitutes;

    private boolean startsActorsAtOnce;

    private long excusedUntilMicros = Long.MIN_VALUE;

    private long scheduledUntilMicros;
    private long dataMissingSinceMicros = NOT_MISSING;

    Overrides(DecisionRules rules) {
        this.rules = rules;
        this.scheduled = rules;
        reconfigure(rules);
    }

    void reconfigure(DecisionRules changed) {
        rules = changed;
        scheduled = changed;
        scheduledUntilMicros = changed.schedule().isEmpty() ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    /** Whether the time of day matters. */
    boolean wallTime(long offsetMillis) {
        wallOffsetMillis = offsetMillis;
        reconfigure(rules);
        return order != null || !rules.schedule().isEmpty();
    }

    /** Whether that changes the decision. */
    boolean servedBy(int nodes) {
        boolean isNews = nodes != servingNodes;
        servingNodes = nodes;
        return isNews && rules.config().overlays().recommendOnly();
    }

    /** Whether that is news. */
    boolean limitNodes(int most) {
        boolean isNews = most != mostNodes;
        mostNodes = most;
        return isNews;
    }

    int mostNodes() {
        return mostNodes;
    }

    /** A null order ends the last one. */
    void order(@Nullable ScalingOrder changed) {
        order = changed;
    }

    /** The manual order that holds; null for none. */
    @Nullable
    ScalingOrder order(long nowMicros) {
        return order == null || nowMillis(nowMicros) >= order.untilMillis() ? null : order;
    }

    /** The rules with the bounds of that time. */
    DecisionRules rulesAt(long nowMicros) {
        if (nowMicros >= scheduledUntilMicros) {
            ReplicaBounds bounds = rules.schedule().at(nowMillis(nowMicros));
            scheduled = rules.within(bounds);
            scheduledUntilMicros = micros(bounds.untilMillis());
        }
        return scheduled;
    }

    private long nowMillis(long nowMicros) {
        return wallOffsetMillis + Math.floorDiv(nowMicros, 1_000);
    }

    /** Monotonic time of an instant; {@link Long#MAX_VALUE} if it is too far away to come. */
    private long micros(long epochMillis) {
        return epochMillis >= Long.MAX_VALUE / 4_000 ? Long.MAX_VALUE : (epochMillis - wallOffsetMillis) * 1_000;
    }

    /** Notes since when data has been missing. */
    void observe(Observation seen) {
        if (hasData(seen.coverage())) {
            dataMissingSinceMicros = NOT_MISSING;
        } else if (dataMissingSinceMicros == NOT_MISSING) {
            dataMissingSinceMicros = seen.nowMicros();
        }
    }

    /**
     * Notes the sick replicas. Those that a full callee holds up need no substitutes, which would only wait too.
     *
     * @param areStartedAtOnce see {@code PolicyOutlook.startsActorsAtOnce}
     */
    void observeActors(LoadAccount account, boolean areStartedAtOnce, long answers, long nowMicros) {
        startsActorsAtOnce = areStartedAtOnce;
        ActorStates states = areStartedAtOnce
                ? account.calls().states().withStuckReplaced()
                : account.calls().states();
        excusedUntilMicros = account.chain().isHeldUp() ? nowMicros + Substitutes.RECOVERY_MICROS : excusedUntilMicros;
        if (nowMicros < excusedUntilMicros) {
            substitutes = null;
        } else if (substitutes != null || states.anyIsSick()) {
            Substitutes its = substitutes == null ? new Substitutes() : substitutes;
            its.observe(states, account.replicas(), answers, nowMicros / 1e6);
            substitutes = its.count() == 0 ? null : its;
        }
    }

    private static boolean hasData(Coverage coverage) {
        return coverage.hasReports() && !coverage.isBelowHalf();
    }

    /**
     * Applies a stall, the fallback, the limit at a bottleneck, an override and {@code recommend-only} to a decision.
     *
     * @param target replicas the deployment has so far
     * @param delay that ran before the decision
     */
    Evaluation apply(Evaluation decided, int target, ScalingDelay delay, LoadAccount account) {
        Evaluation outcome = heldByCallee(heldInStall(decided, delay, account), delay, account);
        int needed = outcome.decision().target();
        if (substitutes != null && needed > 0) {
            outcome = atLeast(needed + substitutes.count(), DecisionReason.SUBSTITUTES, outcome);
        }

        outcome = atLeast(account.withTrials(needed), DecisionReason.TRIES_ONE_MORE, outcome);
        outcome = fallBack(atLeast(account.capacity().keptForUnknownSize(), DecisionReason.SIZE_UNKNOWN, outcome));
        outcome = withIdleActors(outcome, account.calls().states().counts());
        Decision decision = outcome.decision();
        long now = decision.atMicros();
        ScalingOrder held = order(now);
        if (held != null) {
            long until = micros(held.untilMillis());
            Overridden by = new Overridden(decision, "", until == Long.MAX_VALUE ? until : until - now);
            return withinConnections(outcome.continuedFrom(
                    decision.override(held.reason(), target, held.replicas(), by), ScalingDelay.NONE));
        }
        outcome = withinConnections(outcome);
        if (rules.config().overlays().recommendOnly()) {
            Overridden by = new Overridden(outcome.decision(), "", 0);
            int present = servingNodes > 0 ? servingNodes : target;
            return outcome.with(decision.override(DecisionReason.RECOMMENDS_ONLY, target, present, by));
        }
        return rules.config().overlays().stopAtBottleneck()
                ? within(account.bottleneck().limit(), outcome, target)
                : outcome;
    }

    private Evaluation withIdleActors(Evaluation outcome, ActorCounts actors) {
        if (actors.all() == 0) {
            return outcome;
        }
        IdleTerms terms = IdleTerms.of(rules.config(), scheduled.bounds().upper());
        int floor = terms.floor(actors);
        if (terms.keepsAll(actors) && actors.all() > floor) {
            return atLeast(actors.all(), DecisionReason.IDLE_ACTORS_STAY, outcome);
        }
        return atLeast(
                floor, actors.ofPools() >= floor ? DecisionReason.POOL_SIZE : DecisionReason.SECOND_NODE, outcome);
    }

    private Evaluation withinConnections(Evaluation outcome) {
        Decision decision = outcome.decision();
        return decision.target() <= mostNodes
                ? outcome
                : outcome.with(decision.override(
                        DecisionReason.AT_MAX_CONNECTIONS,
                        Math.min(mostNodes, decision.before()),
                        mostNodes,
                        new Overridden(decision, "", 0)));
    }

    /** A delay goes on, or short stalls that repeat would prevent every change. */
    private Evaluation heldInStall(Evaluation outcome, ScalingDelay delay, LoadAccount account) {
        Decision decision = outcome.decision();
        if (!account.isStalled()
                || decision.before() == 0
                || (startsActorsAtOnce && !account.silence().isStall())
                || !(decision.changesTarget() || account.silence().isLastingStall())) {
            return outcome;
        }
        int held = scheduled.bounds().clamp(decision.before());
        return outcome.continuedFrom(
                decision.override(DecisionReason.STALLED, decision.before(), held, new Overridden(decision, "", 0)),
                delay);
    }

    /** Policies for jobs read the backlog itself, from which the account cannot take the callee's part. */
    private Evaluation heldByCallee(Evaluation outcome, ScalingDelay delay, LoadAccount account) {
        Decision decision = outcome.decision();
        int held = scheduled.bounds().clamp(Math.max(1, decision.before()));
        return account.hasBacklog() && account.chain().isHeldUp() && decision.target() > held
                ? outcome.continuedFrom(
                        decision.override(
                                DecisionReason.WAITS_FOR_CALLEE,
                                decision.before(),
                                held,
                                new Overridden(decision, "", 0)),
                        delay)
                : outcome;
    }

    /** The policy goes on from its own target, so that the further replica goes with its cause, and repeated stalls do not add up. */
    private Evaluation atLeast(int replicas, DecisionReason reason, Evaluation outcome) {
        Decision decision = outcome.decision();
        int least = scheduled.bounds().clamp(replicas);
        return least <= decision.target()
                ? outcome
                : outcome.with(decision.override(reason, least, least, new Overridden(decision, "", 0)));
    }

    /** The policy goes on from its own target, so that replicas return without a delay when the limit rises. */
    private Evaluation within(@Nullable Limit limit, Evaluation outcome, int target) {
        Decision decision = outcome.decision();
        int most = limit == null ? Integer.MAX_VALUE : scheduled.bounds().clamp(limit.replicas());
        if (limit == null || decision.target() <= most || decision.reason() == DecisionReason.FALLBACK) {
            return outcome.with(decision.between(target, decision.target()));
        }
        DecisionReason reason =
                switch (limit.phase()) {
                    case FEWER -> DecisionReason.TRIES_FEWER;
                    case HOLD -> DecisionReason.AT_BOTTLENECK;
                    case MORE -> DecisionReason.TRIES_MORE;
                };
        return outcome.with(decision.override(reason, target, most, new Overridden(decision, "", 0)));
    }

    private Evaluation fallBack(Evaluation outcome) {
        Decision decided = outcome.decision();
        FallbackConfig fallback = rules.config().overlays().fallback().orElse(null);
        if (fallback == null
                || dataMissingSinceMicros == NOT_MISSING
                || hasData(decided.basis().coverage())) {
            return outcome;
        }
        long missing = decided.atMicros() - dataMissingSinceMicros;
        long patience = DecisionRules.micros(fallback.after());
        int replicas = scheduled.bounds().clamp(fallback.replicas());
        return missing >= patience && decided.target() <= replicas
                ? outcome.continuedFrom(
                        decided.fallBack(replicas, new Delay(missing, patience)),
                        outcome.memory().delay())
                : outcome;
    }

    /** When one of them may begin or end though nothing happens; {@link Long#MAX_VALUE} for never. */
    long dueMicros(long nowMicros) {
        long due = Math.min(
                scheduledUntilMicros, substitutes == null ? Long.MAX_VALUE : nowMicros + Substitutes.CHECK_MICROS);
        ScalingOrder held = order(nowMicros);
        if (held != null) {
            due = Math.min(due, micros(held.untilMillis()));
        }
        FallbackConfig fallback = rules.config().overlays().fallback().orElse(null);
        if (fallback == null || dataMissingSinceMicros == NOT_MISSING) {
            return due;
        }
        long over = dataMissingSinceMicros + DecisionRules.micros(fallback.after());
        return over > nowMicros ? Math.min(due, over) : due;
    }
}

package io.swell.controller.decision;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.decision.Decision.Delay;
import io.swell.controller.decision.Decision.Overridden;
import io.swell.controller.load.account.ChainLoad.Callee;
import io.swell.controller.load.account.LoadAccount;
import io.swell.controller.load.slots.ActorStates;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.config.FallbackConfig;
import io.swell.shared.protocol.routes.BroadcastHold;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** What the {@link TargetRule}s of one deployment need to remember: schedule, manual order, broadcasts, unseen work, nodes, sick replicas and missing data. */
final class Overrides {

    private static final long NOT_MISSING = Long.MIN_VALUE;

    /** Routers repeat every few seconds that they have unseen work, and a report may get lost. */
    private static final long POOL_MICROS = 15_000_000;

    private DecisionRules rules;
    /** Milliseconds since 1970 less those of monotonic time. */
    private long wallOffsetMillis;

    private @Nullable ScalingOrder order;

    /** With the bounds of the schedule, until its next window opens or closes. */
    private DecisionRules scheduled;

    /** The nodes that run the deployment, if it is a server; otherwise 0. */
    int servingNodes;

    /** That {@code max-connections} allows a server. */
    int mostNodes = Integer.MAX_VALUE;

    /** Null while none is needed. */
    private @Nullable Substitutes substitutes;

    private BroadcastHold hold = BroadcastHold.NONE;

    /** Only an operator changes it, by an order or by other bounds. */
    private int heldActors;

    /** Until when work that Swell cannot see has its pool. */
    private long poolUntilMicros = Long.MIN_VALUE;

    private long scheduledUntilMicros;
    private long dataMissingSinceMicros = NOT_MISSING;

    Overrides(DecisionRules rules) {
        this.rules = rules;
        this.scheduled = rules;
        reconfigure(rules);
    }

    void reconfigure(DecisionRules changed) {
        AutoscalingConfig config = changed.config();
        if (config.minReplicas() > rules.config().minReplicas()) {
            heldActors = Math.max(heldActors, config.minReplicas());
        }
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

    /** Notes the nodes that run its server, and returns whether a decision is due. */
    boolean servedBy(int nodes) {
        boolean isNews = nodes != servingNodes;
        servingNodes = nodes;
        return isNews && rules.config().overlays().recommendOnly();
    }

    /** Sets {@link #mostNodes}, and returns whether a decision is due. */
    boolean limitNodes(int most) {
        boolean isNews = most != mostNodes;
        mostNodes = most;
        return isNews;
    }

    /** A null order ends the last one. */
    void order(@Nullable ScalingOrder changed) {
        order = changed;
        heldActors = changed == null ? heldActors : changed.replicas();
    }

    void hold(BroadcastHold changed, int actors) {
        hold = changed;
        heldActors = actors;
    }

    /** Notes work that Swell cannot see, and returns whether a decision is due. Its pool stays as long as the actors of a peak. */
    boolean sawUnseenWork(long nowMicros) {
        boolean isNews = !hasPool(nowMicros);
        poolUntilMicros = nowMicros
                + Math.max(POOL_MICROS, DecisionRules.micros(rules.config().keepAfterPeak()));
        return isNews;
    }

    boolean hasPool(long nowMicros) {
        return nowMicros < poolUntilMicros && rules.config().hasWrittenMaximum();
    }

    boolean holdsActors() {
        return hold == BroadcastHold.HELD;
    }

    /** The actors that broadcasts ask for; empty if they leave that to the other rules. */
    OptionalInt actorsForBroadcasts() {
        AutoscalingConfig config = rules.config();
        return switch (hold) {
            case NONE -> OptionalInt.empty();
            case STARTING ->
                config.hasWrittenMaximum() ? OptionalInt.of(clamp(config.maxReplicas())) : OptionalInt.empty();
            case HELD -> OptionalInt.of(Math.min(heldActors, config.maxReplicas()));
        };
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

    /** The nearest number within the bounds of the latest {@link #rulesAt}. */
    int clamp(int replicas) {
        return scheduled.bounds().clamp(replicas);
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

    /** Notes the sick replicas. Those that a full callee holds up need no substitutes, which would only wait too. */
    void observeActors(LoadAccount account, long answers, long nowMicros) {
        ActorStates states = account.calls().states();
        if (account.chain().callee() == Callee.FULL) {
            substitutes = null;
        } else if (substitutes != null || states.anyIsSick()) {
            Substitutes its = substitutes == null ? new Substitutes() : substitutes;
            its.observe(states, account.replicas(), answers, nowMicros / 1e6);
            substitutes = its.count() == 0 ? null : its;
        }
    }

    int substitutes() {
        return substitutes == null ? 0 : substitutes.count();
    }

    private static boolean hasData(Coverage coverage) {
        return coverage.hasReports() && !coverage.isBelowHalf();
    }

    /** The replicas of {@code fallback}, if data has been missing for long enough at that decision; otherwise -1. */
    int fallbackReplicas(Decision decided) {
        return decided.atMicros() >= fallbackMicros()
                        && !hasData(decided.basis().coverage())
                ? clamp(rules.config().overlays().fallback().orElseThrow().replicas())
                : -1;
    }

    /** When the fallback begins; {@link Long#MAX_VALUE} for never. */
    private long fallbackMicros() {
        FallbackConfig fallback = rules.config().overlays().fallback().orElse(null);
        return fallback == null || dataMissingSinceMicros == NOT_MISSING
                ? Long.MAX_VALUE
                : dataMissingSinceMicros + DecisionRules.micros(fallback.after());
    }

    /** The decision that overrides another one, with the times that its words need. */
    Decision override(Decision last, DecisionReason reason, int from, int to) {
        long now = last.atMicros();
        if (reason == DecisionReason.FALLBACK) {
            return last.fallBack(
                    to, new Delay(now - dataMissingSinceMicros, fallbackMicros() - dataMissingSinceMicros));
        }
        ScalingOrder held = order(now);
        long until = held != null && reason == held.reason() ? micros(held.untilMillis()) : now;
        long left = until == Long.MAX_VALUE ? until : until - now;
        return new Decision(from, to, reason, last.basis(), new Overridden(last, "", left));
    }

    /** When a rule may begin or end though nothing happens; {@link Long#MAX_VALUE} for never. */
    long dueMicros(long nowMicros) {
        long due = Math.min(
                scheduledUntilMicros, substitutes == null ? Long.MAX_VALUE : nowMicros + Substitutes.CHECK_MICROS);
        due = hasPool(nowMicros) ? Math.min(due, poolUntilMicros) : due;
        ScalingOrder held = order(nowMicros);
        if (held != null) {
            due = Math.min(due, micros(held.untilMillis()));
        }
        return fallbackMicros() > nowMicros ? Math.min(due, fallbackMicros()) : due;
    }
}

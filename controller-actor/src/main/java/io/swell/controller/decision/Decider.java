package io.swell.controller.decision;

import io.swell.controller.autoscaling.AutoscalingContext;
import io.swell.controller.autoscaling.AutoscalingPolicy;
import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.Observation;
import io.swell.controller.autoscaling.PolicyInUse;
import io.swell.controller.decision.Decision.Basis;
import io.swell.controller.decision.Decision.Delay;
import io.swell.controller.decision.Decision.Load;
import io.swell.controller.decision.Decision.Wanted;
import io.swell.controller.decision.Evaluation.Memory;
import io.swell.controller.decision.LookBackWindow.Reading;
import io.swell.controller.load.WholeReplicas;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.text.ShortText;

/**
 * Decides how many replicas one deployment should have. The same observation, rules and memory give the same decision, if
 * the policy gives the same answer; nothing is changed by it.
 *
 * <pre>
 * load      requests ongoing over the look-back window
 * policy    replicas for that load                         {@link AutoscalingPolicy}
 * factors   how much of the way there at once              {@link ScalingFactors}
 * queue     useful and allowed numbers                     {@link QueueLimits}
 * coverage  could processes that do not report change it?  {@link Coverage}
 * delay     has it been wanted for long enough?            {@link ScalingDelay}
 * bounds    min-replicas, max-replicas, schedule           {@link ReplicaBounds}
 * </pre>
 */
final class Decider {

    private final DeploymentId deployment;
    private final DecisionRules rules;
    private final PolicyInUse policy;
    private final Observation seen;
    private final Reading load;
    private final Memory memory;
    private QueueLimits queue = QueueLimits.NONE;
    private long unchangedMicros = Long.MAX_VALUE;
    private boolean isAwaited;

    /** Replicas decided last, between the bounds. */
    private final int current;

    /** Requests for which the policy was asked last. */
    private double assumed;

    private double desired;
    private int wanted;
    private String failure = "";
    private Delay delay = Delay.NONE;

    Decider(
            DeploymentId deployment,
            DecisionRules rules,
            PolicyInUse policy,
            Observation seen,
            Reading load,
            Memory memory) {
        this.deployment = deployment;
        this.rules = rules;
        this.policy = policy;
        this.seen = seen;
        this.load = load;
        this.memory = memory;
        this.current = rules.bounds().clamp(memory.replicas());
        this.assumed = load.ongoing();
        this.desired = current;
        this.wanted = current;
    }

    /** Sets the limits of a queue, the time since the last change, and whether callers are about to call, which counts like a request that waits. */
    Decider within(QueueLimits limits, long sinceChangeMicros, boolean areCallsComing) {
        queue = limits;
        unchangedMicros = sinceChangeMicros;
        isAwaited = areCallsComing;
        return this;
    }

    /** What a policy may see, given a load. */
    AutoscalingContext context(double ongoing) {
        return new AutoscalingContext(rules.config(), rules.slots(), seen, load.ongoing(), ongoing, current)
                .named(deployment.name());
    }

    Evaluation decide() {
        if (!seen.coverage().hasReports()) {
            return hold(DecisionReason.NO_REPORTS, ScalingDelay.NONE);
        }
        if (!queue.problem().isEmpty()) {
            return current == 0 && queue.worker().keepsOne()
                    ? scaleTo(1, DecisionReason.BACKLOG_UNKNOWN, ScalingDelay.NONE)
                    : hold(DecisionReason.BACKLOG_UNKNOWN, ScalingDelay.NONE);
        }
        if (current == 0 && queue.worker().isStopped()) {
            return hold(DecisionReason.LISTENER_STOPPED, ScalingDelay.NONE);
        }
        if (startsFromZero()) {
            return startFirst();
        }
        DecisionReason answer = ask(load.ongoing());
        if (answer != DecisionReason.AS_WANTED) {
            return hold(answer, ScalingDelay.NONE);
        }
        int direction = direction();
        if (direction == 0) {
            return stay();
        }
        DecisionReason doubt = doubt(direction);
        if (doubt != DecisionReason.AS_WANTED) {
            return hold(doubt, memory.delay().inDoubt(direction));
        }
        return seen.running() == 0 && wanted > 0
                ? scaleTo(wanted, DecisionReason.NOTHING_RUNS, memory.delay())
                : afterDelay(direction);
    }

    /** A policy with a memory goes to zero without regard to the look-back window, so that must not undo it. */
    private boolean startsFromZero() {
        Coverage coverage = seen.coverage();
        boolean hadLoad = !policy.hasMemory() && coverage.certain(load.ongoing()) > 0;
        return seen.running() == 0 && (isAwaited || hadLoad || coverage.certain(seen.ongoing()) > 0);
    }

    /** Without a delay. Few policies can say how many the waiting requests need. */
    private Evaluation startFirst() {
        int first = Math.max(rules.factors().first(), memory.replicas());
        if (policy.sizesColdStart() && ask(load.ongoing()) == DecisionReason.AS_WANTED) {
            first = Math.max(first, wanted);
        }
        desired = first;
        wanted = queue.fit(first, rules.bounds());
        return scaleTo(wanted, DecisionReason.COLD_START, memory.delay());
    }

    /** Asks the policy. If it fails, what was wanted before stays. */
    private DecisionReason ask(double ongoing) {
        double answer;
        try {
            answer = policy.desiredReplicas(context(ongoing));
        } catch (PolicyInUse.Overran e) {
            failure = String.valueOf(e.getMessage());
            return DecisionReason.POLICY_OVERRAN;
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
            failure = ShortText.of(e.toString(), PolicyInUse.LONGEST_TEXT);
            return DecisionReason.POLICY_FAILED;
        }
        if (!Double.isFinite(answer) || answer < 0) {
            failure = Double.toString(answer);
            return DecisionReason.POLICY_ANSWER_INVALID;
        }
        assumed = ongoing;
        desired = answer;
        // no factors apply to a policy with a memory, and it may not have evaluated a new request yet
        wanted = policy.hasMemory()
                ? Math.max(WholeReplicas.up(answer), seen.ongoing() > 0 ? 1 : 0)
                : rules.factors().next(answer, seen.running(), current);
        wanted = queue.fit(Math.max(wanted, isAwaited ? 1 : 0), rules.bounds());
        return DecisionReason.AS_WANTED;
    }

    /** 1 if more replicas are wanted than the target, -1 if fewer, else 0. Within the bounds, or a delay would run at a bound. */
    private int direction() {
        return Integer.compare(rules.bounds().clamp(wanted), current);
    }

    private Evaluation stay() {
        return seen.running() == 0
                ? hold(DecisionReason.NOTHING_RUNS, wanted > 0 ? memory.delay() : ScalingDelay.NONE)
                : hold(boundOr(DecisionReason.ENOUGH), ScalingDelay.NONE);
    }

    /** Why the target must stay while processes do not report; {@code AS_WANTED} if it need not. */
    private DecisionReason doubt(int direction) {
        Coverage coverage = seen.coverage();
        boolean isFewer = direction < 0;
        // The rule for actors needs no window, and itself keeps those that it finds.
        if (isFewer && !coverage.watched() && !policy.outlook().startsActorsAtOnce()) {
            return DecisionReason.NOT_WATCHED_YET;
        }
        if (isFewer && coverage.controllerLagging()) {
            return DecisionReason.CONTROLLER_LAGGING;
        }
        if (isFewer && coverage.isBelowHalf()) {
            return DecisionReason.BELOW_HALF_COVERAGE;
        }
        if (isFewer && coverage.unreachable() > 0 && coverage.missingLoad() > 0) {
            return DecisionReason.UNREACHABLE_PROCESS;
        }
        if (coverage.missing() == 0) {
            return DecisionReason.AS_WANTED;
        }
        return askAgain(
                direction,
                isFewer
                        ? coverage.atTarget(
                                load.ongoing(), current, rules.config().targetOngoingRequests())
                        : coverage.certain(load.ongoing()));
    }

    /** Whether the direction is the same for the load that is assumed of processes that do not report. */
    private DecisionReason askAgain(int direction, double ongoing) {
        double desiredBefore = desired;
        int wantedBefore = wanted;
        DecisionReason answer = ask(ongoing);
        if (answer == DecisionReason.AS_WANTED && direction() != direction) {
            assumed = load.ongoing();
            desired = desiredBefore;
            wanted = wantedBefore;
            return DecisionReason.MISSING_COULD_CHANGE_IT;
        }
        return answer;
    }

    private Evaluation afterDelay(int direction) {
        long now = seen.nowMicros();
        boolean isMore = direction > 0;
        // the last replica has its own delay with every policy
        boolean isLast = !isMore && current == 1;
        RecentPeak peak = isMore || isLast || policy.hasMemory() ? null : memory.recentPeak();
        ScalingDelay since = memory.delay().toward(direction, now);
        if (peak != null) {
            since = since.notBefore(peak.fewerSinceMicros(current, now));
        }
        long periodMicros = policy.hasMemory() && !isLast ? 0 : rules.delayMicros(current, isMore);
        delay = new Delay(since.lastedMicros(now), periodMicros);
        if (!since.isOver(now, periodMicros)) {
            return hold(
                    isMore ? DecisionReason.WAITS_FOR_UPSCALE_DELAY : DecisionReason.WAITS_FOR_DOWNSCALE_DELAY, since);
        }
        long pauseMicros = isMore && policy.hasJobGoal()
                ? queue.pauseWithinGoalMicros(rules.config())
                : queue.pauseMicros(rules.config());
        if (unchangedMicros < pauseMicros) {
            delay = new Delay(unchangedMicros, pauseMicros);
            return hold(DecisionReason.WAITS_BETWEEN_CHANGES, since);
        }
        int most = peak == null ? 0 : peak.replicas(now, wanted);
        return most > rules.bounds().clamp(wanted)
                ? scaleTo(ScalingDelay.targetFor(most, current), DecisionReason.AS_WANTED, since)
                : scaleTo(
                        ScalingDelay.targetFor(wanted, current), boundOr(DecisionReason.AS_WANTED), ScalingDelay.NONE);
    }

    /** The bound beyond which more or fewer replicas are wanted; the other reason if there is none. */
    private DecisionReason boundOr(DecisionReason otherwise) {
        if (wanted > rules.bounds().upper()) {
            return DecisionReason.AT_MAXIMUM;
        }
        return wanted < rules.bounds().lower() ? DecisionReason.AT_MINIMUM : otherwise;
    }

    private Evaluation hold(DecisionReason reason, ScalingDelay next) {
        return decision(current, current == memory.replicas() ? reason : DecisionReason.OUT_OF_BOUNDS, next);
    }

    private Evaluation scaleTo(int replicas, DecisionReason reason, ScalingDelay next) {
        return decision(rules.bounds().clamp(replicas), reason, next);
    }

    private Evaluation decision(int target, DecisionReason reason, ScalingDelay next) {
        int before = memory.replicas();
        Basis basis = new Basis(
                seen.nowMicros(),
                rules.config(),
                seen.running(),
                new Load(load.ongoing(), assumed, load.watchedMicros(), seen.ongoing()),
                new Wanted(desired, wanted, failure),
                delay,
                seen.coverage(),
                rules.bounds().scheduleOf(reason, target < before),
                "",
                queue);
        boolean isSame = target == before && next.equals(memory.delay());
        Memory continued = isSame ? memory : new Memory(target, next, memory.recentPeak());
        return new Evaluation(
                new Decision(before, target, reason, basis, null), continued, dueMicros(reason, target != before));
    }

    /** When time alone may change the decision. */
    private long dueMicros(DecisionReason reason, boolean changes) {
        long now = seen.nowMicros();
        long soon = now + rules.intervalMicros();
        boolean saysWhen = policy.hasMemory() && reason != DecisionReason.COLD_START;
        boolean isSettled = saysWhen || (load.isSteady() && !policy.mayGoByTime());
        long due = switch (reason.course) {
            case DELAYED -> {
                long over = now + Math.max(0, delay.ofMicros() - delay.lastedMicros());
                yield isSettled ? over : Math.min(soon, over);
            }
            case SETTLED -> isSettled && !changes ? Long.MAX_VALUE : soon;
            case OPEN, FROZEN -> soon;
        };
        return saysWhen ? Math.min(policy.dueMicros(), due) : due;
    }
}

package io.swell.controller.status;

import io.swell.controller.autoscaling.Coverage;
import io.swell.controller.autoscaling.OngoingRequestsPolicy;
import io.swell.controller.autoscaling.PolicyOutlook;
import io.swell.controller.decision.Decision;
import io.swell.controller.decision.Decision.Basis;
import io.swell.controller.decision.Decision.Load;
import io.swell.controller.decision.Decision.Overridden;
import io.swell.controller.decision.Decision.Wanted;
import io.swell.controller.decision.DecisionReason;
import io.swell.controller.load.WholeReplicas;
import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * A decision in words: what happened, how many replicas the load needs, and which setting, delay or missing report had an
 * effect. Settings are named as in the configuration, so that a reader knows what to change.
 */
public final class DecisionText {

    /** What a target stands for. */
    enum Subject {
        REPLICAS,
        /** Replicas behind a router. */
        ACTORS,
        /** Of a server. */
        NODES,
        /** Of a server that something else sizes. */
        ADVISED_NODES
    }

    private final Decision decision;
    private final Basis basis;
    private final Subject subject;

    /** Whether to leave out what most decisions repeat: names of settings and policies, background, and overridden reasons. */
    private final boolean isShort;

    /** @param basis of the last decision, also for one that it overrides: only this basis has the policy's explanation */
    private DecisionText(Decision decision, Basis basis, Subject subject, boolean isShort) {
        this.subject = subject;
        this.decision = decision;
        this.basis = basis;
        this.isShort = isShort;
    }

    /** The decision as a sentence. */
    public static String of(Decision decision) {
        return of(decision, Subject.REPLICAS);
    }

    static String of(Decision decision, Subject subject) {
        DecisionText text = new DecisionText(decision, decision.basis(), subject, false);
        return text.headline() + ": " + text.withSum(text.cause());
    }

    static Explanation past(Decision decision, Subject subject) {
        return present(decision, subject, "");
    }

    /**
     * The present decision in parts.
     *
     * @param limit what else limits the deployment now; may be empty
     */
    public static Explanation present(Decision decision, String limit) {
        return present(decision, Subject.REPLICAS, limit);
    }

    static Explanation present(Decision decision, Subject subject, String limit) {
        DecisionText text = new DecisionText(decision, decision.basis(), subject, false);
        String summary = new DecisionText(decision, decision.basis(), subject, true).cause();
        String more = limit.isEmpty() ? "" : "; " + limit;
        return new Explanation(
                decision.reason().code(), text.headline(), text.withSum(text.cause() + more), summary + more);
    }

    /** The policy's figures come last, and only if its result is part of the cause. */
    private String withSum(String cause) {
        return result().filter(cause::contains)
                .map(result -> cause + basis.followed().substring(result.length()))
                .orElse(cause);
    }

    /** Empty unless the policy gives a result and a sum. */
    private Optional<String> result() {
        int end = basis.followed().indexOf(PolicyOutlook.SUM);
        return end < 0 ? Optional.empty() : Optional.of(basis.followed().substring(0, end));
    }

    /** The decision that a server with {@code recommend-only} would follow. */
    private Optional<DecisionText> advice() {
        return Optional.ofNullable(decision.overridden())
                .filter(_ -> isServer() && decision.reason() == DecisionReason.RECOMMENDS_ONLY)
                .map(by -> new DecisionText(by.decision(), basis, Subject.ADVISED_NODES, isShort));
    }

    private String cause() {
        Optional<DecisionText> advice = advice();
        if (advice.isPresent()) {
            return (decision.changesTarget() ? "Swell " + advice.get().headline() + "; " : "")
                    + advice.get().cause()
                    + (isShort ? "" : "; " + alone(decision).because());
        }
        return decision.overridden() == null ? because() + coverage() : because();
    }

    /** The text of a decision without the one that it overrides. */
    private DecisionText alone(Decision other) {
        return new DecisionText(
                new Decision(other.before(), other.target(), other.reason(), other.basis(), null),
                basis,
                subject,
                isShort);
    }

    /** Words about the overridden decision; empty if there is none. They get its cause as their second argument. */
    private String overridden(BiFunction<Overridden, String, String> words) {
        Overridden by = decision.overridden();
        return by == null ? "" : words.apply(by, alone(by.decision()).cause());
    }

    private String otherwiseHas() {
        return overridden(
                (by, cause) -> "; otherwise it would have " + by.decision().target() + (isShort ? "" : ": " + cause));
    }

    private String otherwiseDoes() {
        return overridden((by, cause) -> remaining(by.remainingMicros()) + "; otherwise it would "
                + wouldDo(by.decision()) + (isShort ? "" : ": " + cause));
    }

    private String cutByBudget(String more) {
        return overridden((by, cause) -> "budget " + by.budget() + " allows " + decision.target() + " of "
                + by.decision().target() + more + "; " + cause);
    }

    /** In whole minutes, or in seconds for the last two minutes. */
    private static String remaining(long micros) {
        if (micros == 0 || micros == Long.MAX_VALUE) {
            return "";
        }
        long unit = micros < TimeUnit.MINUTES.toMicros(2) ? TimeUnit.SECONDS.toMicros(1) : TimeUnit.MINUTES.toMicros(1);
        return " for another " + time(Math.max(1, Math.round((double) micros / unit)) * unit);
    }

    private static String wouldDo(Decision decision) {
        return decision.changesTarget()
                ? "scale " + decision.before() + " → " + decision.target()
                : "hold " + decision.target();
    }

    private String headline() {
        if (decision.reason() == DecisionReason.RECOMMENDS_ONLY && decision.changesTarget()) {
            return "was resized " + decision.before() + " → " + decision.target();
        }
        if (subject == Subject.ADVISED_NODES) {
            Decision advised = advice().orElse(this).decision;
            return advised.changesTarget() ? "would " + wouldDo(advised) : "would run " + advised.target();
        }
        return decision.changesTarget()
                ? "scaled " + decision.before() + " → " + decision.target()
                : "holds " + decision.target();
    }

    private String because() {
        if (isFixed()) {
            return "a fixed number (replicas = " + decision.target() + ")";
        }
        Coverage coverage = basis.coverage();
        return switch (decision.reason()) {
            case AS_WANTED -> needed() + waited() + stopover();
            case ENOUGH -> needed();
            case WAITS_FOR_UPSCALE_DELAY -> needed() + waits("adding");
            case WAITS_FOR_DOWNSCALE_DELAY -> needed() + waits("removing");
            case AT_MAXIMUM -> needed() + waited() + "; " + limited();
            case AT_MINIMUM -> needed() + waited() + "; " + raised();
            case OUT_OF_BOUNDS -> decision.target() < decision.before() ? limited() : raised();
            case COLD_START -> coldStart();
            case NOTHING_RUNS -> nothingRuns();
            case BACKLOG_UNKNOWN ->
                basis.queue().problem()
                        + (decision.changesTarget() ? "; one replica runs meanwhile" : "; replicas are kept");
            case LISTENER_STOPPED -> "the application has stopped or paused the listener";
            case WAITS_BETWEEN_CHANGES ->
                needed() + "; waits " + time(basis.delay().ofMicros()) + " after the last change, "
                        + time(basis.delay().lastedMicros()) + " so far (min-time-between-changes)";
            case NO_REPORTS -> noReports();
            case NOT_WATCHED_YET -> needed() + ", but not every process has reported for a whole look-back-period yet";
            case CONTROLLER_LAGGING ->
                needed() + ", but the controller is behind with load reports; the oldest is "
                        + time(coverage.oldestReportAgeMicros()) + " old (a longer metrics-pusher.interval helps)";
            case BELOW_HALF_COVERAGE ->
                needed() + ", but only " + coverage.fresh() + " of " + processes(coverage.known()) + " report" + kept();
            case UNREACHABLE_PROCESS ->
                needed() + ", but " + coverage.unreachable() + " unreachable "
                        + (coverage.unreachable() == 1 ? "process" : "processes") + " may still have "
                        + requests(coverage.missingLoad());
            case MISSING_COULD_CHANGE_IT ->
                needed() + ", but " + coverage.missing() + " of " + processes(coverage.known())
                        + " do not report and could change that";
            case POLICY_FAILED ->
                "policy " + basis.config().policy() + " failed: "
                        + basis.wanted().failure();
            case POLICY_OVERRAN ->
                "policy " + basis.config().policy() + " " + basis.wanted().failure();
            case POLICY_ANSWER_INVALID ->
                "policy " + basis.config().policy() + " answered "
                        + basis.wanted().failure() + ", which is not a number of replicas";
            case FALLBACK ->
                "too few load reports for " + time(basis.delay().lastedMicros()) + ", so at least " + decision.target()
                        + " (fallback)" + otherwiseDoes();
            case STALLED -> unit() + "s piled up while none succeeded, and do not count as load";
            case WAITS_FOR_CALLEE ->
                "its jobs mostly wait for a deployment that they call, so further replicas would only wait too";
            case SUBSTITUTES ->
                "it has substitutes for actors that were stuck or suspect in the last 3 min" + otherwiseHas();
            case SECOND_NODE -> "it keeps actors on two nodes, in case one is lost" + otherwiseHas();
            case STAYING_MESSAGES -> "each node whose messages cannot be sent has its own actors" + otherwiseHas();
            case UNSEEN_WORK ->
                "its actors' work may go on after their turns, unseen, so they share the messages evenly, as a pool of max-replicas";
            case POOL_OF_ONE ->
                "a pool of one keeps its messages in order, so it grows only if max-replicas is written";

            case POOL_SIZE ->
                overridden((by, cause) -> cause + "; ")
                        + "each node keeps the actors of its pool (nr-of-instances), unless min-replicas is set";
            case IDLE_ACTORS_STAY -> // the policy names the key, also while it still wants all of them
                decision.overridden() == null ? "idle actors stay" : overridden((by, cause) -> cause);
            case TRIES_ONE_MORE ->
                unit() + "s got stuck or piled up, so a further " + noun() + " is tried" + otherwiseHas();
            case SIZE_UNKNOWN ->
                "the size of the nodes is unknown, and fewer would each need more CPU than one has used so far"
                        + otherwiseHas();
            case TRIES_FEWER ->
                "testing whether fewer replicas give the same throughput" + setting("stop-at-bottleneck")
                        + otherwiseHas();
            case AT_BOTTLENECK ->
                "more replicas did not raise the throughput" + setting("stop-at-bottleneck") + otherwiseHas();
            case TRIES_MORE ->
                "testing whether more replicas raise the throughput" + setting("stop-at-bottleneck") + otherwiseHas();
            case AT_MAX_CONNECTIONS -> "limited to " + decision.target() + " by max-connections" + otherwiseHas();
            case BROADCASTS ->
                "an actor that starts later would miss a broadcast or take over hash keys; if it may miss broadcasts, set stateless-broadcasts = true"
                        + otherwiseHas();
            case PAUSED -> "paused manually" + otherwiseDoes();
            case SCALED_BY_HAND -> "scaled manually" + otherwiseDoes();
            case RECOMMENDS_ONLY -> "recommend-only is on" + otherwiseDoes();
            case CUT_BY_BUDGET -> cutByBudget("");
            case MINIMUMS_BEYOND_BUDGET -> cutByBudget(", and not for all minimums");
            case BUDGET_HAS_ROOM ->
                overridden(
                        (by, cause) -> "budget " + by.budget() + " allows all " + decision.target() + " now; " + cause);
        };
    }

    /** Whether load has no effect: {@code replicas = 3} is the same as equal bounds. */
    private boolean isFixed() {
        boolean isBound = decision.reason() == DecisionReason.ENOUGH
                || decision.reason() == DecisionReason.AT_MINIMUM
                || decision.reason() == DecisionReason.AT_MAXIMUM;
        return isBound
                && basis.schedule().isEmpty()
                && basis.config().minReplicas() == basis.config().maxReplicas();
    }

    private String limited() {
        return "limited to " + decision.target() + " by " + bound("max-replicas");
    }

    private String raised() {
        return "raised to " + decision.target() + " by " + bound("min-replicas");
    }

    private String bound(String key) {
        return basis.schedule().isEmpty() ? key : "schedule " + basis.schedule();
    }

    private String needed() {
        Wanted wanted = basis.wanted();
        int whole = WholeReplicas.up(wanted.desired());
        String needsReplica = basis.queue().worker().needsReplica();
        if (whole == 0 && wanted.replicas() == 1 && !needsReplica.isEmpty()) {
            return load() + ", but one replica stays, since " + needsReplica;
        }
        boolean isCapped =
                whole > wanted.replicas() && wanted.replicas() >= basis.queue().usefulReplicas();
        boolean isRounded =
                whole != wanted.replicas() && basis.queue().allowedSizes().contains(wanted.replicas());
        if (!isCapped && !isRounded) {
            return needed(wanted);
        }
        String cap = basis.queue().warning().isEmpty()
                ? ", but the queue has work for only "
                : ", but jobs that do not move limit it to ";
        return needed(new Wanted(wanted.desired(), whole, ""))
                + (isCapped ? cap : ", rounded to the allowed size ")
                + wanted.replicas();
    }

    private String needed(Wanted wanted) {
        if (!basis.followed().isEmpty()) {
            return followed(wanted.replicas());
        }
        int whole = WholeReplicas.up(wanted.desired());
        boolean isOne = number(basis.load().assumed()).equals("1");
        String needed = whole == 0 && basis.load().assumed() == 0
                ? idle()
                : load() + (isOne ? " needs " : " need ") + replicas(whole) + how();
        if (wanted.replicas() == whole) {
            return needed;
        }
        boolean isMore = wanted.desired() > basis.running();
        return needed + ", " + (isMore ? "upscaling-factor" : "downscaling-factor") + " makes it " + wanted.replicas();
    }

    /** The reason of a policy that gives its own. Of {@code adaptive}'s clauses, only the first accounts for the number. */
    private String followed(int wanted) {
        if (result().isPresent()) {
            return wanted == 0 ? "it is idle" : result().get();
        }
        String policy = basis.config().policy();
        String words = isShort && policy.equals(AutoscalingConfig.ADAPTIVE)
                ? basis.followed().split("; ", 2)[0]
                : basis.followed();
        return isShort && wanted == decision.target()
                ? words
                : "policy " + policy + " wants " + replicas(wanted) + " (" + words + ")";
    }

    private String idle() {
        long micros = basis.load().windowMicros();
        return micros == 0 ? "it is idle" : "idle for " + time(micros);
    }

    private String how() {
        return basis.config().policy().equals(OngoingRequestsPolicy.NAME)
                ? " at " + number(basis.config().targetOngoingRequests()) + " each" + setting("target-ongoing-requests")
                : " by policy " + basis.config().policy();
    }

    private String load() {
        Load load = basis.load();
        if (load.assumed() == 0) {
            return "no " + unit() + "s" + span(load);
        }
        String how = switch (basis.config().aggregationFunction()) {
            case MEAN -> " on average";
            case MAX -> " at the highest";
            case MIN -> " at the lowest";
        };
        return requests(load.assumed()) + (load.windowMicros() == 0 ? " now" : how + span(load));
    }

    private static String span(Load load) {
        return load.windowMicros() == 0 ? "" : " over " + time(load.windowMicros());
    }

    /** For how long another number had to be needed, with the key that says so. */
    private String waited() {
        boolean isMore = decision.target() > decision.before();
        return basis.delay().ofMicros() == 0
                ? ""
                : "; " + (isMore ? "added" : "removed") + " after "
                        + time(basis.delay().lastedMicros()) + delayKey(isMore);
    }

    private String waits(String before) {
        return "; waits " + time(basis.delay().ofMicros()) + " before " + before + ", "
                + time(basis.delay().lastedMicros()) + " so far" + delayKey(before.equals("adding"));
    }

    private String delayKey(boolean isMore) {
        if (isMore) {
            return setting("upscale-delay");
        }
        return decision.before() == 1 ? setting("downscale-to-zero-delay") : setting("downscale-delay");
    }

    private String setting(String key) {
        return isShort ? "" : " (" + key + ")";
    }

    private String stopover() {
        if (decision.target() <= basis.wanted().replicas()) {
            return "";
        }
        return decision.target() == 1
                ? "; the last replica waits for downscale-to-zero-delay"
                : "; up to " + decision.target() + " were needed in that time" + setting("downscale-to-recent-peak");
    }

    private String coldStart() {
        double ongoing = Math.max(basis.load().liveOngoing(), basis.load().ongoing());
        long whole = ongoing > 0 ? Math.max(1, Math.round(ongoing)) : 0;
        String waiting = whole > 0
                ? requests((double) whole) + (whole == 1 ? " waits" : " wait")
                : "requests wait for its callers";
        return decision.changesTarget()
                ? waiting + " and no " + noun() + " runs; started without upscale-delay"
                : "starting; " + waiting;
    }

    private String nothingRuns() {
        if (decision.changesTarget()) {
            return "no " + noun() + " runs, and " + needed();
        }
        return decision.target() == 0 ? "no " + unit() + "s, and min-replicas is 0" : "no " + noun() + " runs yet";
    }

    private String noReports() {
        int known = basis.coverage().known();
        return known == 0 ? "no load reports yet" + kept() : "no load reports from " + processes(known) + kept();
    }

    /** Processes that do not report, where what is assumed of them changed the result. */
    private String coverage() {
        Coverage coverage = basis.coverage();
        if (basis.load().assumed() == basis.load().ongoing()) {
            return "";
        }
        boolean more = basis.load().assumed() < basis.load().ongoing();
        return " (" + coverage.fresh() + " of " + processes(coverage.known()) + " report, the others are assumed to "
                + (more ? "have no " + unit() + "s)" : "run at target-ongoing-requests)");
    }

    private String requests(double count) {
        String number = number(count);
        return number + " " + unit() + (number.equals("1") ? "" : "s");
    }

    private String unit() {
        return basis.queue().worker().jobOr(subject == Subject.ACTORS ? "message" : "request");
    }

    private static String processes(int count) {
        return count == 1 ? "1 process" : count + " processes";
    }

    private String kept() {
        return "; no " + noun() + " is removed until reports come";
    }

    private String noun() {
        return isServer() ? "node" : subject == Subject.ACTORS ? "actor" : "replica";
    }

    private boolean isServer() {
        return subject == Subject.NODES || subject == Subject.ADVISED_NODES;
    }

    private String replicas(double count) {
        return number(count) + " " + noun() + (count == 1 ? "" : "s");
    }

    private static String time(long micros) {
        long minutes = TimeUnit.MICROSECONDS.toMinutes(micros);
        return minutes >= 2 && TimeUnit.MINUTES.toMicros(minutes) == micros
                ? minutes + " min"
                : number(micros / 1e6) + " s";
    }

    /** At most one digit after the point, two where one would say nothing. */
    private static String number(double value) {
        double digits = Math.abs(value) < 1 ? 100 : 10;
        double rounded = Math.round(value * digits) / digits;
        if (rounded == 0 && value > 0) {
            return "under 0.01";
        }
        return rounded == Math.rint(rounded) ? Long.toString(Math.round(rounded)) : Double.toString(rounded);
    }
}

package io.swell.node.management.view;

import io.swell.shared.protocol.ChainStatus;
import io.swell.shared.protocol.ClusterStatus.AppliedStatus;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import io.swell.shared.protocol.ClusterStatus.OrderStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.shared.protocol.ClusterStatus.Remedies;
import io.swell.shared.protocol.DirectoryCommand.Availability;
import io.swell.shared.protocol.ServerStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One deployment. Times are ISO-8601 in UTC.
 *
 * @param health one word, {@link #HEALTHY} or not; {@code detail} says why
 * @param ongoing queued plus running requests
 * @param desired replicas that the policy wants; null before its first decision
 * @param target replicas that it should have, after delays, bounds and budgets
 * @param observed present replicas
 * @param hosts addresses where they run
 * @param order the manual order in force; null for none
 * @param reason the present decision, in a sentence
 * @param decisions remembered decisions, newest last; empty in a list of deployments
 * @param applied about the applied configuration; null if the configuration comes from a file
 * @param explanation the parts of {@code reason}
 * @param deadJobs jobs of a worker that were given up
 * @param performance response time and bottleneck, as means of the last 20 s; null without requests in the last minute
 * @param fixed whether it has a fixed number of replicas
 * @param server its nodes and its verdict; null unless it has {@code server = true}
 * @param oldestJobSeconds for how long the oldest waiting job has been due; null unless it is a worker whose waits are measured
 * @param lateness the late and the unexplained requests of the last 20 s; null without requests or {@code slo.wait}
 * @param remedies the cures for its waits, and the connections that it may open; null if there is nothing to say
 * @param failed requests that have failed or were refused under this controller, with routers' dead letters
 * @param unmeasured why Swell cannot tell how many jobs or messages miss {@code slo.wait}; null if it can
 * @param chain its callers and callees; null without any
 * @param troubles codes for why it is not healthy, the gravest first
 * @param unit {@code request}, {@code job}, or {@code message} behind a router
 */
public record DeploymentView(
        String name,
        String policy,
        String health,
        String detail,
        int ongoing,
        int queued,
        @Nullable Double desired,
        int target,
        Observed observed,
        List<String> hosts,
        @Nullable Order order,
        String reason,
        List<Decision> decisions,
        @Nullable Applied applied,
        Explanation explanation,
        long deadJobs,
        @Nullable Performance performance,
        boolean fixed,
        @Nullable ServerStatus server,
        @Nullable Long oldestJobSeconds,
        @Nullable Lateness lateness,
        @Nullable Remedies remedies,
        long failed,
        @Nullable String unmeasured,
        @Nullable ChainStatus chain,
        List<String> troubles,
        String unit) {

    public DeploymentView {
        Objects.requireNonNull(name); // absent if other software answers at that port
    }

    /** Whether status, doctor and page mark it. A bottleneck is harmless only while a goal is met. */
    public boolean needsAttention() {
        return !health.equals(HEALTHY) || (!diagnosis().isEmpty() && lateness == null);
    }

    /** Whether its replicas answer, and it is degraded only since some requests are late or fail. */
    public boolean onlyRequestsSuffer() {
        return onlyMissesGoal()
                || (!troubles.isEmpty()
                        && List.of("late", "losses", "errors").containsAll(troubles)
                        && performance != null
                        && performance.answersPerSecond() > 0);
    }

    /** Whether it is degraded for no other reason than that requests miss their goal. */
    public boolean onlyMissesGoal() {
        return lateness != null && detail.equals(lateness.sentence());
    }

    /** Says that waits are not measured, and why; empty if they are. */
    public Optional<String> unmeasuredSentence() {
        return Optional.ofNullable(unmeasured)
                .filter(why -> !why.isEmpty())
                .map(why -> "waits are not measured: " + why);
    }

    /** Its bottleneck in a sentence; empty for none. */
    public String diagnosis() {
        return performance == null ? "" : performance.diagnosis();
    }

    /** What its fixed {@code max-ongoing-requests} costs; empty if that fits. */
    public String slotAdvice() {
        return performance == null || performance.sizing().isEmpty()
                ? ""
                : performance.sizing().get().advice();
    }

    public List<Cure> cures() {
        return remedies == null ? List.of() : remedies.cures();
    }

    /** The sentences of its cures and its {@link #slotAdvice}, each once. */
    public List<String> allAdvice() {
        return Stream.concat(cures().stream().map(Cure::sentence), Stream.of(slotAdvice()))
                .filter(sentence -> !sentence.isEmpty())
                .distinct()
                .toList();
    }

    /** Why a replica takes as many calls as it does; empty if that is not known. */
    public String slotReason() {
        return performance == null || performance.sizing().isEmpty()
                ? ""
                : performance.sizing().get().reason();
    }

    /** Such as "3 nodes run; Swell would run 1". Empty unless it is a server for which Swell only advises. */
    public String advice() {
        return server == null || !server.advises()
                ? ""
                : server.nodes() + (server.nodes() == 1 ? " node runs" : " nodes run") + "; Swell would run "
                        + server.wanted();
    }

    public static final String HEALTHY = "healthy";
    public static final String UNHEALTHY = "unhealthy";

    /** A new controller takes over. The counts of requests and replicas are incomplete. */
    public static final String UNKNOWN = "unknown";

    /**
     * Replicas by state.
     *
     * @param pending needed, but no host has room for them
     * @param warming running replicas whose code is still slow
     */
    public record Observed(int running, int starting, int draining, int pending, int warming) {}

    /**
     * A manual order.
     *
     * @param kind {@code paused} or {@code scaled}
     * @param until its end; null if it holds until the deployment is resumed
     */
    public record Order(String kind, int replicas, @Nullable String until) {

        public static final String PAUSED = "paused";
        public static final String SCALED = "scaled";

        private static Order of(OrderStatus status) {
            return new Order(
                    status.kind() == OrderStatus.Kind.PAUSED ? PAUSED : SCALED,
                    status.replicas(),
                    status.until().isPresent() ? text(status.until().getAsLong()) : null);
        }
    }

    /**
     * A configuration that was applied.
     *
     * @param version grows with each change
     * @param trial {@code runs}, {@code passed} or {@code failed} if the latest change has a canary; otherwise {@code
     *     none}
     * @param why state or result of the trial, in a sentence
     */
    public record Applied(long version, String at, String trial, String why) {

        public static final String RUNS = "runs";
        public static final String PASSED = "passed";
        public static final String FAILED = "failed";

        private static Applied of(AppliedStatus status) {
            return new Applied(
                    status.version(), text(status.at()), status.trial().name().toLowerCase(Locale.ROOT), status.why());
        }
    }

    /** A decision that was made. */
    public record Decision(
            String at, @Nullable Double desired, int before, int after, String sentence, Explanation explanation) {

        private static Decision of(DecisionStatus status) {
            return new Decision(
                    text(status.at()),
                    number(status.desired()),
                    status.before(),
                    status.after(),
                    status.sentence(),
                    status.explanation().orElse(Explanation.unknown(status.sentence())));
        }
    }

    /** Converts the controller's answer. */
    public static DeploymentView of(DeploymentStatus status) {
        return new DeploymentView(
                status.deployment().name(),
                status.policy(),
                health(status),
                status.detail(),
                status.ongoing(),
                status.queued(),
                number(status.desired()),
                status.target(),
                new Observed(
                        status.running(), status.starting(), status.draining(), status.pending(), status.warming()),
                status.hosts(),
                status.order().map(Order::of).orElse(null),
                status.reason(),
                status.decisions().stream().map(Decision::of).toList(),
                status.applied().map(Applied::of).orElse(null),
                status.explanation().orElse(Explanation.unknown(status.reason())),
                status.deadJobs(),
                status.performance().orElse(null),
                status.fixed(),
                status.server().orElse(null),
                status.oldestJobSeconds().stream().boxed().findAny().orElse(null),
                status.lateness().orElse(null),
                status.remedies().orElse(null),
                status.failed(),
                status.unmeasured().orElse(null),
                status.chain().orElse(null),
                status.troubles(),
                status.unit());
    }

    private static String health(DeploymentStatus status) {
        if (status.health() == Availability.UNHEALTHY) {
            return UNHEALTHY;
        } else if (status.health() == Availability.UNKNOWN) {
            return UNKNOWN;
        }
        return status.degraded() ? "degraded" : HEALTHY;
    }

    private static @Nullable Double number(double value) {
        return Double.isFinite(value) ? value : null;
    }

    private static String text(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }
}

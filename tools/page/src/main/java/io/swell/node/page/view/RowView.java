package io.swell.node.page.view;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.node.management.view.DeploymentView.Order;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.Lateness;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One deployment in the list of all.
 *
 * @param state a {@link State} in lower-case letters
 * @param rate requests per second, over the last seconds
 * @param late requests that waited too long or failed in the last five minutes, as a share of all; null without
 *     requests, and if none failed and no wait is judged
 * @param why the problem, or else the reason of the present decision
 * @param summary the same in short
 * @param server whether its replicas are nodes
 * @param unexplained share of the last 20 s; null for none
 * @param unmeasured why waits are not measured, which is shown in place of {@code late}; null if they are
 */
public record RowView(
        String name,
        String state,
        double rate,
        int ongoing,
        int queued,
        int target,
        Observed replicas,
        @Nullable Double late,
        @Nullable Order order,
        String why,
        String summary,
        boolean server,
        @Nullable Double unexplained,
        @Nullable String unmeasured) {

    /** The state of a deployment, most urgent first. */
    public enum State {
        /** Is not healthy, for more than its waits. */
        TROUBLE,
        /** Its requests wait too long, or meet a bottleneck. */
        LATE,
        /** Starts or drains replicas. */
        SCALING,
        /** Scaled or paused manually. */
        HELD,
        STEADY,
        /** Has no replicas and no requests. */
        IDLE
    }

    /** Whether an operator should look at it. */
    public boolean needsAttention() {
        return state.equals(word(State.TROUBLE)) || state.equals(word(State.LATE));
    }

    private static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Creates a row and derives its state. */
    public static RowView of(DeploymentView deployment, double rate, @Nullable Double late) {
        State state = state(deployment);
        String problem = problem(deployment);
        return new RowView(
                deployment.name(),
                word(state),
                rate,
                deployment.ongoing(),
                deployment.queued(),
                deployment.target(),
                deployment.observed(),
                deployment.unmeasured() == null ? withWaiting(late, deployment.lateness()) : null,
                deployment.order(),
                problem.isEmpty() ? deployment.reason() : problem,
                problem.isEmpty()
                        ? advice(deployment)
                                + warming(deployment.observed().warming())
                                + dead(deployment.deadJobs())
                                + deployment.explanation().summary()
                        : problem,
                deployment.server() != null,
                unexplained(deployment),
                deployment.unmeasured());
    }

    /** The trouble, and then a setting that helps; empty without either. */
    private static String problem(DeploymentView deployment) {
        String trouble =
                deployment.health().equals(DeploymentView.HEALTHY) ? deployment.diagnosis() : deployment.detail();
        String setting = deployment.cures().stream()
                .filter(cure -> !cure.settings().isEmpty() && (cure.current() || trouble.isEmpty()))
                .map(Cure::sentence)
                .findFirst()
                .orElse(deployment.slotAdvice());
        return trouble.isEmpty() || setting.isEmpty() ? trouble + setting : trouble + " · " + setting;
    }

    /** The history lacks the requests that still wait. */
    private static @Nullable Double withWaiting(@Nullable Double late, @Nullable Lateness present) {
        if (present == null || !present.missesGoal()) {
            return late;
        }
        return Math.max(late == null ? 0 : late, Math.round(100 * present.late()) / 100.0);
    }

    /** In whole percent, so that the row is seldom sent again. */
    private static @Nullable Double unexplained(DeploymentView deployment) {
        long percent = deployment.lateness() == null
                ? 0
                : Math.round(100 * deployment.lateness().unexplained());
        return percent == 0 ? null : percent / 100.0;
    }

    private static String advice(DeploymentView deployment) {
        return deployment.advice().isEmpty() ? "" : deployment.advice() + " · ";
    }

    private static String warming(int replicas) {
        return replicas == 0 ? "" : replicas + " warming up · ";
    }

    private static String dead(long jobs) {
        return jobs == 0 ? "" : String.format(Locale.ROOT, "%,d dead %s · ", jobs, jobs == 1 ? "job" : "jobs");
    }

    private static State state(DeploymentView deployment) {
        Observed replicas = deployment.observed();
        if (!deployment.health().equals(DeploymentView.HEALTHY)) {
            return deployment.onlyMissesGoal() || deployment.troubles().equals(List.of("late"))
                    ? State.LATE
                    : State.TROUBLE;
        }
        if (deployment.needsAttention()) {
            return State.LATE;
        }
        if (deployment.order() != null) {
            return State.HELD;
        }
        if (replicas.starting() > 0
                || replicas.warming() > 0
                || replicas.draining() > 0
                || (replicas.running() != deployment.target()
                        && deployment.advice().isEmpty())) {
            return State.SCALING;
        }
        return deployment.target() == 0 && deployment.ongoing() == 0 ? State.IDLE : State.STEADY;
    }
}

package io.swell.node.page;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.page.view.HeaderView;
import io.swell.node.page.view.HeaderView.Controller;
import io.swell.node.page.view.RowView;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.HistoryAnswer;
import io.swell.shared.protocol.NodesStatus;
import io.swell.shared.protocol.history.DeploymentHistory;
import io.swell.shared.protocol.history.DeploymentHistory.Measure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All deployments at an instant, from the controller's status and the history of the last seconds, minutes and hour.
 */
record Overview(HeaderView header, List<RowView> rows) {

    /** The history that an overview needs, each part in one step per deployment. */
    record Past(HistoryAnswer seconds, HistoryAnswer minutes, HistoryAnswer hour) {

        static final HistoryAnswer NOTHING = new HistoryAnswer(0, 0, 0, List.of(), true, List.of());
    }

    /**
     * Creates an overview.
     *
     * @param configured how a deployment is configured; null if that is not known
     * @param address where the controller runs
     */
    static Overview of(
            ClusterStatus status,
            Past past,
            Function<DeploymentId, @Nullable DeploymentConfig> configured,
            String address,
            long nowMillis) {
        Map<DeploymentId, DeploymentHistory> seconds = byDeployment(past.seconds());
        Map<DeploymentId, DeploymentHistory> minutes = byDeployment(past.minutes());
        List<RowView> rows = new ArrayList<>();
        double rate = 0;
        int running = 0;
        int target = 0;
        for (DeploymentStatus deployment : status.deployments()) {
            double own = rate(seconds.get(deployment.deployment()));
            rows.add(row(
                    deployment, own, minutes.get(deployment.deployment()), configured.apply(deployment.deployment())));
            if (deployment.unmeasured().isPresent()) {
                minutes.remove(deployment.deployment());
            }
            rate += own;
            running += deployment.running();
            target += deployment.target();
        }
        HeaderView.Cluster cluster = new HeaderView.Cluster(
                past.hour().sinceMillis(),
                rows.size(),
                (int) rows.stream().filter(RowView::needsAttention).count(),
                rate,
                rows.stream().allMatch(row -> row.late() == null) ? null : lateShare(List.copyOf(minutes.values())),
                running,
                target,
                replicaSeconds(past.hour().found()),
                status.processes().size(),
                status.nodes().map(Overview::troubles).orElse(List.of()),
                !rows.isEmpty() && rows.stream().allMatch(RowView::server));
        Controller controller = new Controller(address, past.seconds().watchedMillis());
        return new Overview(new HeaderView(nowMillis, null, controller, cluster), rows);
    }

    private static List<String> troubles(NodesStatus nodes) {
        List<String> troubles = new ArrayList<>();
        nodes.pools()
                .forEach(pool ->
                        pool.troubles().forEach(trouble -> troubles.add("pool " + pool.name() + ": " + trouble)));
        troubles.addAll(nodes.troubles());
        return troubles;
    }

    /** The state of one deployment, as its row shows it. */
    static String state(DeploymentStatus deployment, HistoryAnswer minutes, @Nullable DeploymentConfig config) {
        return row(deployment, 0, byDeployment(minutes).get(deployment.deployment()), config)
                .state();
    }

    private static RowView row(
            DeploymentStatus deployment,
            double rate,
            @Nullable DeploymentHistory minutes,
            @Nullable DeploymentConfig config) {
        Double late = lateShare(minutes);
        // Without a goal no request counts as late, however long it waits.
        boolean isJudged = config == null
                || (config.hosted() && config.autoscaling().sloWait().isPresent());
        return RowView.of(DeploymentView.of(deployment), rate, isJudged || (late != null && late > 0) ? late : null);
    }

    private static Map<DeploymentId, DeploymentHistory> byDeployment(HistoryAnswer answer) {
        Map<DeploymentId, DeploymentHistory> found = new HashMap<>();
        answer.found().forEach(history -> found.put(history.deployment(), history));
        return found;
    }

    private static double rate(@Nullable DeploymentHistory history) {
        double seconds = history == null ? 0 : history.total(Measure.WATCHED);
        return history == null || seconds == 0 ? 0 : rounded(history.total(Measure.ARRIVALS) / seconds, 10);
    }

    private static @Nullable Double lateShare(@Nullable DeploymentHistory history) {
        return history == null ? null : lateShare(List.of(history));
    }

    private static @Nullable Double lateShare(List<DeploymentHistory> histories) {
        double arrivals = total(histories, Measure.ARRIVALS);
        double late = total(histories, Measure.LATE, Measure.FAILURES, Measure.REJECTIONS);
        return arrivals == 0 ? null : rounded(Math.min(1, late / arrivals), 10_000);
    }

    /** Rounds a value as it is shown, so that a row is sent again only if its text changes. */
    private static double rounded(double value, double parts) {
        return Math.round(value * parts) / parts;
    }

    private static double replicaSeconds(List<DeploymentHistory> histories) {
        return total(histories, Measure.RUNNING, Measure.STARTING, Measure.DRAINING);
    }

    private static double total(List<DeploymentHistory> histories, Measure... measures) {
        double sum = 0;
        for (DeploymentHistory history : histories) {
            for (Measure measure : measures) {
                sum += history.total(measure);
            }
        }
        return sum;
    }
}

package io.swell.cli.operate;

import io.swell.node.management.view.ChangeView;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Applied;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.shared.config.DeploymentText.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Formats the differences and the progress of {@code swell apply}. */
final class ApplyText {

    private ApplyText() {}

    /** The deployment with what happens to its replicas, and a line for each key. */
    static List<String> of(ChangeView change) {
        List<String> lines = new ArrayList<>();
        boolean isOnlyHandlerConfig =
                change.differences().stream().allMatch(it -> it.key().startsWith("handler-config"));
        String replicas = switch (change.outcome()) {
            case ChangeView.CHANGED ->
                change.replacesReplicas()
                        ? "; its replicas are replaced, new ones first"
                                + (isOnlyHandlerConfig ? ", unless they can be reconfigured" : "")
                        : "; its replicas go on running";
            case ChangeView.REMOVED -> "; its replicas finish what they have";
            default -> "";
        };
        lines.add(change.deployment() + ": " + change.outcome() + replicas);
        boolean isNew = change.outcome().equals(ChangeView.ADDED);
        for (Difference difference : change.differences()) {
            lines.add("    " + (isNew ? difference.key() + ": " + difference.after() : difference));
        }
        change.unable().forEach(node -> lines.add("    no replicas on " + node.address() + ": " + node.why()));
        return lines;
    }

    /** Whether it has the replicas it should have, as they should be. */
    static boolean isReady(DeploymentView deployment) {
        Observed observed = deployment.observed();
        return !isTried(deployment)
                && ((deployment.onlyRequestsSuffer() && !deployment.detail().contains("updating to version"))
                        || (deployment.health().equals(DeploymentView.HEALTHY)
                                && deployment.detail().isEmpty()))
                && observed.pending() + observed.starting() == 0
                && observed.running() >= deployment.target();
    }

    static boolean isTried(DeploymentView deployment) {
        return deployment.applied() != null && deployment.applied().trial().equals(Applied.RUNS);
    }

    /** Whether its new configuration was tried and taken back. */
    static boolean isTakenBack(DeploymentView deployment) {
        return deployment.applied() != null && deployment.applied().trial().equals(Applied.FAILED);
    }

    /** Whether its new configuration was tried and completed. */
    static boolean hasPassed(DeploymentView deployment) {
        return deployment.applied() != null && deployment.applied().trial().equals(Applied.PASSED);
    }

    /** Version of its configuration; 0 if that comes from a file. */
    static long version(DeploymentView deployment) {
        return deployment.applied() == null ? 0 : deployment.applied().version();
    }

    static String trying(DeploymentView deployment) {
        return deployment.name() + ": trying a new configuration; "
                + Objects.requireNonNull(deployment.applied()).why();
    }

    static String takenBack(DeploymentView deployment) {
        return deployment.name() + ": the new configuration was taken back: "
                + Objects.requireNonNull(deployment.applied()).why();
    }

    static String progress(DeploymentView deployment) {
        if (deployment.health().equals(DeploymentView.UNKNOWN)) {
            return deployment.name() + ": " + deployment.detail();
        }
        if (isTried(deployment)) {
            return trying(deployment);
        }
        String detail = deployment.detail().isEmpty() ? "" : ": " + deployment.detail();
        return deployment.name() + ": " + deployment.observed().running() + " of " + deployment.target()
                + " replicas run, " + deployment.health() + detail;
    }
}

package io.swell.cli.demo;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.ClusterStatus.DecisionStatus;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.shared.protocol.ClusterStatus.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The changes of one deployment between successive statuses. */
final class ObservedDeployment {

    private final DeploymentId deployment;
    private final SortedSet<String> hosts = new TreeSet<>();
    private @Nullable DecisionStatus latest;
    private int scaleUps;
    private int scaleDowns;
    private boolean hasRun;
    private int minRunning;
    private int maxRunning;

    ObservedDeployment(DeploymentId deployment) {
        this.deployment = deployment;
    }

    /** Takes in a status and returns its new changes of the target. */
    List<ScaleEvent> observe(DeploymentStatus status) {
        hosts.addAll(status.hosts());
        if (hasRun || status.running() > 0) {
            minRunning = hasRun ? Math.min(minRunning, status.running()) : status.running();
            maxRunning = Math.max(maxRunning, status.running());
            hasRun = true;
        }
        List<ScaleEvent> events = new ArrayList<>();
        for (DecisionStatus decision : unseen(status.decisions())) {
            latest = decision;
            if (decision.after() != decision.before()) {
                // A list of past events needs no time that was left.
                String cause = decision.explanation()
                        .map(Explanation::summary)
                        .orElse(decision.sentence())
                        .replaceFirst(" for another \\d+ s,", "");
                events.add(
                        new ScaleEvent(deployment.name(), decision.at(), decision.before(), decision.after(), cause));
            }
        }
        scaleUps += (int) events.stream().filter(ScaleEvent::isUp).count();
        scaleDowns += (int) events.stream().filter(event -> !event.isUp()).count();
        return events;
    }

    DemoSummary.DeploymentSummary summary() {
        return new DemoSummary.DeploymentSummary(
                deployment.name(), scaleUps, scaleDowns, minRunning, maxRunning, List.copyOf(hosts));
    }

    /**
     * The decisions after the latest seen one. The controller remembers a limited number, oldest first, and none from
     * before a fail-over.
     */
    private List<DecisionStatus> unseen(List<DecisionStatus> decisions) {
        DecisionStatus seen = latest;
        if (seen == null) {
            return decisions;
        }
        int position = decisions.lastIndexOf(seen);
        return position >= 0
                ? decisions.subList(position + 1, decisions.size())
                : decisions.stream()
                        .filter(decision -> decision.at() > seen.at())
                        .toList();
    }
}

package io.swell.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.kubernetes.Pod.Stage;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Separates the pods that a Kubernetes rollout has added from those that Swell has requested, and computes the replica count that
 * gives Swell more pods. Without a rollout, every pod is ordered and the count is their number.
 *
 * <p>If the new template does not work, as with an image that does not exist, none of its pods counts. Kubernetes shares a higher
 * count among the ReplicaSets by their sizes ({@code GetReplicaSetProportion} in its controller), so one more may go to the broken one.
 */
final class Rollout {

    private final DeploymentPods workload;
    private final List<Pod> broken;

    Rollout(DeploymentPods workload) {
        this.workload = workload;
        this.broken = workload.rollsOut() ? brokenPods(workload) : List.of();
    }

    /** Those of templates that fail and have no ready pod, while another has one. A pod that waits for a machine has not failed. */
    private static List<Pod> brokenPods(DeploymentPods workload) {
        JsonNode progress = Pod.condition(workload.deployment().path("status"), "Progressing");
        boolean isOverdue = progress.path("reason").asText().equals("ProgressDeadlineExceeded");
        Set<String> working = workload.active().stream()
                .filter(pod -> pod.stage() == Stage.READY)
                .map(Pod::template)
                .collect(Collectors.toSet());
        Set<String> failing = workload.active().stream()
                .filter(pod -> !working.isEmpty() && !working.contains(pod.template()))
                .filter(pod -> pod.stage() != Stage.UNSCHEDULED
                        && (isOverdue || !pod.problem().isEmpty()))
                .map(Pod::template)
                .collect(Collectors.toSet());
        return workload.active().stream()
                .filter(pod -> failing.contains(pod.template()))
                .toList();
    }

    /** The pods that are no capacity: the broken ones, or else the newest beyond the count. */
    List<Pod> surge() {
        if (!broken.isEmpty() || !workload.rollsOut()) {
            return broken;
        }
        return workload.active().stream()
                .sorted(Comparator.comparing(Pod::created).thenComparing(Pod::name))
                .skip(workload.replicas())
                .toList();
    }

    /** How many pods the Deployment is to have beside those. */
    int ordered() {
        int replicas = workload.replicas();
        return Math.max(0, Math.min(replicas, mostPods(replicas) - broken.size()));
    }

    /**
     * The Deployment's count at which that many are {@link #ordered}.
     *
     * @param highest count to try for the sake of broken pods
     */
    int replicasFor(int count, int highest) {
        int lacking = count - ordered();
        int replicas = workload.replicas() + lacking;
        while (!broken.isEmpty() && replicas < highest && workingPodsAdded(replicas) < lacking) {
            replicas++;
        }
        return replicas;
    }

    /** Assumes that the broken ReplicaSet gets its share first. */
    private long workingPodsAdded(int replicas) {
        int before = mostPods(workload.replicas());
        int after = mostPods(replicas);
        int working = ordered();
        long toBroken = Math.round((double) broken.size() * after / before) - broken.size();
        long toWorking = Math.round((double) working * after / before) - working;
        return Math.min(toWorking, after - before - toBroken);
    }

    /** {@code maxSurge} is a number or a percentage, which is rounded up. */
    private int mostPods(int replicas) {
        String surge = workload.deployment()
                .at("/spec/strategy/rollingUpdate/maxSurge")
                .asText("0");
        return replicas
                + (surge.endsWith("%")
                        ? (replicas * Integer.parseInt(surge.replace("%", "")) + 99) / 100
                        : Integer.parseInt(surge));
    }
}

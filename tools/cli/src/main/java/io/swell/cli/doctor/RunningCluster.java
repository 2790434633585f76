package io.swell.cli.doctor;

import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentsView;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.protocol.ClusterStatus.Cure;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.shared.protocol.ClusterStatus.Remedies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds mistakes in the status of a cluster. */
public final class RunningCluster {

    /** The controller reports a handler that blocks only in the reason of its decision. */
    private static final Pattern BLOCKING = Pattern.compile("blocks its replica for \\d+ ms per request");

    /** The same; only the sum follows it. */
    private static final Pattern ONLY_LOCAL = Pattern.compile("a call works only within one process: .*?(?=; sum: |$)");

    private static final Pattern UNWATCHED = Pattern.compile("Swell cannot see the replies to [^;]*");
    private static final Pattern STAYING = Pattern.compile("messages that cannot be sent stay on their node: [^;]*");
    private static final Pattern UNHANDLED = Pattern.compile("\\d+ messages? (was|were) unhandled: [^;]*");

    private RunningCluster() {}

    /** The findings, which include declared deployments that the cluster lacks. */
    public static List<String> findings(DeploymentsView status, List<DeploymentConfig> declared) {
        List<String> findings = new ArrayList<>();
        for (DeploymentView deployment : status.deployments()) {
            List<String> troubles = troubles(deployment);
            advice(deployment, troubles)
                    .filter(advice -> needsAction(deployment, advice))
                    .forEach(advice -> findings.add(deployment.name() + ": " + advice));
            findings.addAll(troubles);

            Matcher onlyLocal = ONLY_LOCAL.matcher(deployment.reason());
            if (onlyLocal.find()) {
                findings.add("in " + deployment.name() + ", " + onlyLocal.group());
            }
            Matcher unwatched = UNWATCHED.matcher(deployment.reason());
            if (unwatched.find()) {
                findings.add("in " + deployment.name() + ", " + unwatched.group()
                        + ": name the replyTo with Routee.withReplyTo, or work after the receive is no load");
            }
            Matcher unhandled = UNHANDLED.matcher(deployment.reason());
            if (unhandled.find()) {
                findings.add("in " + deployment.name() + ", " + unhandled.group()
                        + ": let each of its actors take them from its start, or stash them");
            }
            Matcher staying = STAYING.matcher(deployment.reason());
            if (staying.find()) {
                findings.add("in " + deployment.name() + ", " + staying.group()
                        + ": the sender's log says why. On a node without an actor, they become dead letters");
            }
            Matcher blocking = BLOCKING.matcher(deployment.reason());
            if (blocking.find()) {
                findings.add("the handler of " + deployment.name() + " " + blocking.group()
                        + ": return CompletableFuture.supplyAsync(…, replica.executor())");
            }
        }
        findings.addAll(status.unknownSentences());
        status.differingNodes()
                .forEach(
                        node -> findings.add(
                                node
                                        + " declares other deployments than the controller's node, and its log names the keys: give all nodes the same file"));
        if (!status.indispensableNodes().isEmpty()) {
            findings.add("this cluster of two does not survive the loss of "
                    + String.join(" or ", status.indispensableNodes())
                    + ", since the other node then ends too: run three nodes with the role controller");
        }
        if (status.nodes() != null) {
            status.nodes()
                    .pools()
                    .forEach(pool -> pool.troubles()
                            .forEach(trouble -> findings.add("in the pool " + pool.name() + ", " + trouble)));
        }
        Set<String> running =
                status.deployments().stream().map(DeploymentView::name).collect(Collectors.toSet());
        declared.stream()
                .filter(deployment -> !running.contains(deployment.id().name()))
                .forEach(
                        deployment -> findings.add(
                                "the file declares " + deployment.id()
                                        + ", but the cluster does not have it: run swell apply, or restart the controller nodes with this file"));
        return findings;
    }

    /** The findings that need no action now: a lone controller, past findings, tips for saving, waits that are not measured, and limits within which the goal is met. */
    public static List<String> notes(DeploymentsView status) {
        List<String> notes = new ArrayList<>();
        if (status.onlyController() != null && status.indispensableNodes().isEmpty()) {
            notes.add(
                    "only " + status.onlyController()
                            + " has the role controller, so while that node is down, no replica is started or replaced: run three nodes with that role");
        }
        for (DeploymentView deployment : status.deployments()) {
            List<String> harmless =
                    meetsGoal(deployment) ? bottleneck(deployment).stream().toList() : List.of();
            notes.addAll(harmless);
            deployment.unmeasuredSentence().ifPresent(sentence -> notes.add(deployment.name() + ": " + sentence));
            Stream.concat(
                            advice(
                                            deployment,
                                            Stream.concat(troubles(deployment).stream(), harmless.stream())
                                                    .toList())
                                    .filter(advice -> !needsAction(deployment, advice)),
                            Stream.ofNullable(deployment.remedies()).map(Remedies::connections))
                    .filter(sentence -> !sentence.isEmpty())
                    .forEach(sentence -> notes.add(deployment.name() + ": " + sentence));
        }
        return notes;
    }

    private static List<String> troubles(DeploymentView deployment) {
        Optional<String> cpu = Optional.ofNullable(deployment.performance())
                .map(Performance::cpuAdvice)
                .filter(advice -> !advice.isEmpty())
                .map(advice -> deployment.name() + ": " + advice);
        return Stream.of(health(deployment), bottleneck(deployment).filter(_ -> deployment.needsAttention()), cpu)
                .flatMap(Optional::stream)
                .toList();
    }

    /** That none of these lines ends with. */
    private static Stream<String> advice(DeploymentView deployment, List<String> lines) {
        return deployment.allAdvice().stream()
                .filter(advice -> lines.stream().noneMatch(line -> line.endsWith(advice)));
    }

    /** Advice on the slots is only a tip for saving, unless calls wait. */
    private static boolean needsAction(DeploymentView deployment, String advice) {
        Performance recent = deployment.performance();
        boolean waits = !deployment.health().equals(DeploymentView.HEALTHY)
                || (recent != null && recent.waitSeconds() > recent.workSeconds());
        return !meetsGoal(deployment)
                && deployment.cures().stream()
                        .filter(cure -> cure.sentence().equals(advice))
                        .findFirst()
                        .map(Cure::current)
                        .orElse(waits);
    }

    /** False without a goal. */
    private static boolean meetsGoal(DeploymentView deployment) {
        return deployment.lateness() != null && deployment.health().equals(DeploymentView.HEALTHY);
    }

    /** The controller's cure for the present waits. */
    private static Optional<Cure> currentCure(DeploymentView deployment) {
        return deployment.cures().stream().filter(Cure::current).findFirst();
    }

    private static Optional<String> bottleneck(DeploymentView deployment) {
        Performance recent = deployment.performance();
        if (recent == null || recent.bottleneck().isEmpty()) {
            return Optional.empty();
        }
        String cure = currentCure(deployment)
                .map(Cure::sentence)
                .orElse(
                        recent.bottleneck().equals("processors")
                                ? "add nodes, or give them more CPU"
                                : "widen that limit");
        return Optional.of(deployment.name() + " has a bottleneck (" + recent.diagnosis() + "): " + cure);
    }

    private static Optional<String> health(DeploymentView deployment) {
        if (deployment.health().equals(DeploymentView.HEALTHY)) {
            return Optional.empty();
        }
        if (deployment.health().equals(DeploymentView.UNKNOWN)) {
            return Optional.of(
                    deployment.name() + " cannot be examined (" + deployment.detail() + "): try again in some seconds");
        }

        return Optional.of(deployment.name() + " is " + deployment.health() + " (" + deployment.detail() + "): "
                + cure(deployment));
    }

    private static String cure(DeploymentView deployment) {
        String detail = deployment.detail();
        if (detail.contains("crashes nodes: ")) {
            return "look for native code, or a call of exit or halt; the lost nodes may have left output or an hs_err_pid"
                    + " file. Correct it on all nodes, and run swell resume "
                    + deployment.name();
        }
        if (detail.contains("suspected of crashing nodes: ")) {
            return "wait until Swell has cleared or blamed it, or run swell resume " + deployment.name()
                    + " if it is sound";
        }
        if (detail.contains("may leak: ")) {
            return "take a heap dump or a thread dump of that node, and restart it unless a pool replaces it";
        }
        if (detail.contains("no code has created the pool ")) {
            return "if the program never creates it, remove its entries from akka.actor.deployment and swell.deployments;"
                    + " otherwise compare that path with the pool's";
        }
        boolean lacksNodes = detail.contains("on no node");
        Optional<Cure> current = currentCure(deployment)
                .filter(cure -> !deployment.health().equals(DeploymentView.UNHEALTHY))
                .filter(cure ->
                        !lacksNodes || !cure.nodesHelp() || !cure.settings().isEmpty());
        if (current.isPresent()) {
            return current.get().sentence();
        }
        if (detail.contains("serves callers")) {
            return "add nodes with the role replica, or raise the max-nodes of their pool";
        }
        if (detail.contains("on average for") || detail.contains("; they wait for")) {
            return "take a thread dump of its nodes, and check what the requests wait for";
        }
        return lacksNodes
                ? "add nodes with the role replica, or lower its resources"
                : "correct its code or configuration; the nodes' logs have the first failure";
    }
}

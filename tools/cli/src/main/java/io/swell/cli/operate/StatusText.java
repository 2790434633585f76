package io.swell.cli.operate;

import io.swell.cli.text.TextTable;
import io.swell.node.management.view.DeploymentView;
import io.swell.node.management.view.DeploymentView.Observed;
import io.swell.node.management.view.DeploymentView.Order;
import io.swell.node.management.view.DeploymentsView;
import io.swell.shared.protocol.ChainStatus;
import io.swell.shared.protocol.ClusterStatus.Performance;
import io.swell.shared.protocol.ServerStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats deployments as a table, with problems below it. */
final class StatusText {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private StatusText() {}

    static List<String> of(DeploymentsView view, ZoneId zone) {
        List<String> lines = new ArrayList<>(ofAll(view.deployments(), zone));
        lines.addAll(view.unknownSentences());
        view.differingNodes()
                .forEach(node -> lines.add(
                        node + " declares other deployments than the controller's node; its log names the keys"));
        if (view.nodes() != null) {
            lines.addAll(PoolText.summary(view.nodes()));
        }
        return lines;
    }

    static List<String> ofAll(List<DeploymentView> deployments, ZoneId zone) {
        if (deployments.isEmpty()) {
            return List.of("nothing is deployed");
        }
        List<String> lines = new ArrayList<>(table(deployments, zone));
        deployments.stream().flatMap(each -> troubles(each).stream()).distinct().forEach(lines::add);
        deployments.forEach(
                each -> verdict(each).stream().limit(1).forEach(line -> lines.add(each.name() + "'s " + line)));
        return lines;
    }

    static List<String> ofOne(DeploymentView deployment, ZoneId zone) {
        List<String> lines = new ArrayList<>(table(List.of(deployment), zone));
        lines.addAll(troubles(deployment));
        Performance recent = deployment.performance();
        if (recent != null && recent.answersPerSecond() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "response time: %s = %s waiting + %s %s; throughput %.1f/s, concurrency %.1f",
                    duration(recent.waitSeconds() + recent.workSeconds()),
                    duration(recent.waitSeconds()),
                    duration(recent.workSeconds()),
                    deployment.server() != null ? "working" : hasActors(deployment) ? "at an actor" : "at a replica",
                    recent.answersPerSecond(),
                    recent.atOnce()));
        }
        if (deployment.lateness() != null
                && !deployment.detail().contains(deployment.lateness().sentence())) {
            lines.add("last 20 s: " + deployment.lateness().sentence());
        }
        if (deployment.failed() > 0) {
            lines.add((hasActors(deployment) ? "failed or dead letters: " : "failed or refused: ") + deployment.failed()
                    + " since the controller started");
        }
        if (!deployment.slotReason().isEmpty()
                && (deployment.server() != null || deployment.slotAdvice().isEmpty())) {
            lines.add(sizing(deployment) + ": " + deployment.slotReason());
        }
        if (deployment.chain() != null) {
            edges("called by: ", deployment.chain().callers()).ifPresent(lines::add);
            edges("calls: ", deployment.chain().callees()).ifPresent(lines::add);
        }
        lines.addAll(reason("why: ", deployment.reason(), "sum: "));
        if (!deployment.hosts().isEmpty()) {
            lines.add("on:  " + String.join(" ", deployment.hosts()));
        }
        lines.addAll(verdict(deployment));
        return lines;
    }

    private static Optional<String> edges(String label, List<ChainStatus.Edge> edges) {
        return edges.stream()
                .map(edge -> String.format(Locale.ROOT, "%s %.1f/s", edge.deployment(), edge.callsPerSecond()))
                .reduce((earlier, next) -> earlier + ", " + next)
                .map(label::concat);
    }

    /** Its sentence, and then its notes; nothing if the deployment has no verdict. */
    private static List<String> verdict(DeploymentView deployment) {
        List<String> lines = new ArrayList<>();
        ServerStatus server = deployment.server();
        if (server != null) {
            server.verdict().ifPresent(verdict -> {
                lines.add(
                        (server.advises() ? "verdict: " : "verdict before Swell took control: ") + verdict.sentence());
                verdict.notes().forEach(note -> lines.add("  " + note));
            });
        }
        return lines;
    }

    /** A deployment's trouble; its decisions, oldest first and each with what is new in its reason; then the present reason and the status. */
    static List<String> explained(DeploymentView deployment, ZoneId zone) {
        List<String> first = deployment.needsAttention() ? troubles(deployment) : List.of();
        List<String> lines = new ArrayList<>(first);
        if (!first.isEmpty()) {
            lines.add("");
        }
        String previous = "";
        for (DeploymentView.Decision each : deployment.decisions()) {
            if (each.before() != each.after() || !ChangedReason.repeats(previous, each.sentence())) {
                lines.addAll(reason(
                        time(each.at(), zone) + "  ", ChangedReason.of(previous, each.sentence()), " ".repeat(23)));
            }
            previous = each.sentence();
        }
        lines.addAll(reason("now                  ", deployment.reason(), "sum                  "));
        if (!deployment.slotReason().isEmpty()) {
            lines.add(sizing(deployment) + "                " + deployment.slotReason());
        }
        lines.add("");
        ofAll(List.of(deployment), zone).stream()
                .filter(line -> !first.contains(line))
                .forEach(lines::add);
        return lines;
    }

    private static String sizing(DeploymentView deployment) {
        return deployment.server() != null ? "nodes" : hasActors(deployment) ? "actor" : "slots";
    }

    private static boolean hasActors(DeploymentView deployment) {
        return deployment.unit().equals("message");
    }

    /** The result, and on a second line the sum behind it, if there is one. */
    private static List<String> reason(String label, String reason, String sumLabel) {
        String[] parts = reason.split("; sum: ", 2);
        return parts.length == 1 ? List.of(label + reason) : List.of(label + parts[0], sumLabel + parts[1]);
    }

    private static List<String> table(List<DeploymentView> deployments, ZoneId zone) {
        TextTable table = new TextTable(
                "deployment",
                "health",
                ">ongoing",
                ">queued",
                ">oldest job",
                ">dead jobs",
                ">desired",
                ">target",
                ">running",
                ">warming",
                ">starting",
                ">draining",
                ">pending",
                "policy",
                "override",
                "configuration");
        for (DeploymentView each : deployments) {
            Observed observed = each.observed();
            boolean isKnown = !each.health().equals(DeploymentView.UNKNOWN);
            table.row(
                    each.name(),
                    each.health().equals(DeploymentView.HEALTHY) && each.needsAttention()
                            ? "bottleneck"
                            : each.health(),
                    isKnown ? each.ongoing() : "?",
                    isKnown ? each.queued() : "?",
                    age(each.oldestJobSeconds()),
                    each.deadJobs(),
                    desired(each.desired()),
                    each.advice().isEmpty() ? each.target() : "-",
                    isKnown ? observed.running() : "?",
                    observed.warming(),
                    observed.starting(),
                    observed.draining(),
                    observed.pending(),
                    each.fixed() ? "-" : each.policy(),
                    order(each.order(), zone),
                    each.applied() == null
                            ? "file"
                            : "applied, version " + each.applied().version());
        }
        // With all columns it is wider than most terminals.
        return table.withoutEmptyColumns(
                        "oldest job", "dead jobs", "warming", "starting", "draining", "pending", "override")
                .lines();
    }

    private static List<String> troubles(DeploymentView deployment) {
        if (deployment.health().equals(DeploymentView.UNKNOWN)) {
            return List.of(deployment.detail());
        }
        List<String> lines = new ArrayList<>();
        if (!deployment.advice().isEmpty()) {
            lines.add(deployment.name() + ": " + deployment.advice() + ", but only advises");
        }

        if (!deployment.health().equals(DeploymentView.HEALTHY)) {
            lines.add(deployment.name() + " is " + deployment.health() + ": " + deployment.detail());
        } else if (!deployment.detail().isEmpty()) {
            lines.add(deployment.name() + ": " + deployment.detail());
        }
        deployment.unmeasuredSentence().ifPresent(sentence -> lines.add(deployment.name() + ": " + sentence));
        if (!deployment.diagnosis().isEmpty()) {
            lines.add(deployment.name() + " has a bottleneck: " + deployment.diagnosis());
        }
        deployment.allAdvice().forEach(advice -> lines.add(deployment.name() + ": " + advice));
        if (deployment.performance() != null
                && !deployment.performance().cpuAdvice().isEmpty()) {
            lines.add(deployment.name() + ": " + deployment.performance().cpuAdvice());
        }

        if (ApplyText.isTried(deployment)) {
            lines.add(ApplyText.trying(deployment));
        } else if (ApplyText.isTakenBack(deployment)) {
            lines.add(ApplyText.takenBack(deployment));
        }
        return lines;
    }

    private static String duration(double seconds) {
        return seconds >= 1
                ? String.format(Locale.ROOT, "%.1f s", seconds)
                : String.format(Locale.ROOT, seconds >= 0.01 || seconds < 5e-5 ? "%.0f ms" : "%.1f ms", 1e3 * seconds);
    }

    private static String age(@Nullable Long seconds) {
        if (seconds == null || seconds == 0) {
            return "-";
        }
        return seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }

    /** With one decimal; a dash if the policy has not answered yet. */
    static String desired(@Nullable Double desired) {
        return desired == null ? "-" : String.format(Locale.ROOT, "%.1f", desired);
    }

    /** As in {@code 8 until 2026-12-01 15:30:00}; a dash for none. */
    private static String order(@Nullable Order order, ZoneId zone) {
        if (order == null) {
            return "-";
        }
        String what = order.kind().equals(Order.PAUSED) ? "paused" : Integer.toString(order.replicas());
        return order.until() == null ? what : what + " until " + time(order.until(), zone);
    }

    private static String time(String instant, ZoneId zone) {
        return TIME.format(Instant.parse(instant).atZone(zone));
    }
}

package io.swell.cli.operate;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.cli.simulate.Replay;
import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.node.management.view.ChangeView;
import io.swell.shared.config.DeploymentText.Difference;
import io.swell.simulator.replay.Advice;
import io.swell.simulator.replay.Comparison;
import io.swell.simulator.replay.Estimate;
import io.swell.simulator.replay.IdleAdvice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the results of a replay: what really happened, and what the present and other settings would have done. */
public final class ReplayText {

    private static final String AUTOSCALING = "autoscaling.";
    private static final String UNSET = "null";

    /** A window always has this key. */
    private static final Pattern REMOVED_WINDOW = Pattern.compile("schedule\\.[^.]+\\.cron");

    private ReplayText() {}

    /**
     * The changed keys that affect the number of replicas, with their new values. Keys of a removed section are not
     * unset one by one, since most of them must not be null.
     */
    static Map<String, String> changes(ChangeView change) {
        Map<String, String> changes = new TreeMap<>();
        for (Difference difference : change.differences()) {
            if (difference.key().startsWith(AUTOSCALING)) {
                changes.put(difference.key().substring(AUTOSCALING.length()), difference.after());
            } else if (difference.key().equals("max-ongoing-requests")) {
                changes.put(difference.key(), difference.after());
            }
        }
        Map.copyOf(changes).forEach((key, value) -> {
            if (value.equals(UNSET) && REMOVED_WINDOW.matcher(key).matches()) {
                String window = key.substring(0, key.lastIndexOf('.'));
                changes.keySet().removeIf(each -> each.startsWith(window + "."));
                changes.put(window, UNSET);
            }
        });
        changes.remove("fallback.after", UNSET); // has no effect without fallback.replicas
        return changes;
    }

    /** @param answer of the node; empty if no such key changes */
    static List<String> lines(String answer) throws JsonProcessingException {
        return answer.isEmpty()
                ? List.of("no changed key affects the number of replicas; nothing to replay")
                : lines(NodeAnswers.read(answer, Comparison.class));
    }

    static List<String> lines(Comparison played) {
        List<String> lines = new ArrayList<>(
                table(played, played.trust().allowsFigures() ? Map.of("proposed", played.changed()) : Map.of()));
        if (played.trust().allowsFigures() && !played.nodes().isEmpty()) {
            lines.add(played.nodes());
        }
        return lines;
    }

    /** The suggestions in a table, and the configuration of the first. */
    public static List<String> lines(Advice advice) {
        Map<String, Estimate> rows = new LinkedHashMap<>();
        for (Advice.Suggestion each : advice.suggestions()) {
            rows.put(
                    each.changes().entrySet().stream()
                            .map(change -> change.getKey() + " " + change.getValue())
                            .collect(Collectors.joining(", ")),
                    each.estimate());
        }
        List<String> lines = new ArrayList<>(table(advice.present(), rows));
        if (advice.tried().isEmpty() && advice.present().trust().allowsFigures()) {
            lines.addAll(List.of("", "No advice: the replay is too far from what really ran."));
        } else if (advice.present().trust().allowsFigures()) {
            String tried = advice.tried().size() + " other settings";
            lines.add("");
            lines.add(
                    rows.isEmpty()
                            ? "None of " + tried + " is clearly better for this load."
                            : "The best of " + tried + " for this load:");
            advice.suggestions().stream()
                    .limit(1)
                    .forEach(best -> (best.configuration().stripTrailing() + "\n" + best.nodes())
                            .lines()
                            .forEach(lines::add));
        }
        return lines;
    }

    /** For each pool the idle deployments, what their callers would wait, and the configuration if it frees a node. */
    public static List<String> lines(IdleAdvice advice) {
        if (advice.pools().isEmpty()) {
            return List.of(
                    "min-replicas = 0 would free no node: no deployment on a pool keeps an idle replica for long.");
        }
        List<String> lines = new ArrayList<>();
        for (IdleAdvice.OfPool pool : advice.pools()) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(
                    pool.freesANode()
                            ? lines(pool)
                            : List.of("min-replicas = 0 would free no node of the pool " + pool.name()
                                    + ": its idle replicas ("
                                    + pool.deployments().size() + ") reserve too little. Keep them warm."));
        }
        return lines;
    }

    private static List<String> lines(IdleAdvice.OfPool pool) {
        TextTable table = new TextTable(
                "deployment",
                ">requests",
                ">without a replica",
                ">frees nodes",
                ">first call waits",
                ">late now",
                ">late then",
                "goal then");
        for (IdleAdvice.Sleeper each : pool.deployments()) {
            table.row(
                    each.deployment(),
                    Figures.whole((double) each.requests()),
                    Math.round(100 * each.asleep()) + " %",
                    String.format(Locale.ROOT, "%.2f", each.freedNodes()),
                    each.coldStart() == null ? "its start" : Figures.seconds(each.coldStart()),
                    Figures.percent(each.late()),
                    Figures.percent(each.lateAtZero()),
                    each.keepsPromise() ? "met" : "MISSED");
        }
        double freed = pool.deployments().stream()
                .mapToDouble(IdleAdvice.Sleeper::freedNodes)
                .sum();
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "min-replicas = 0 would free up to %.2f nodes of the pool %s on average:",
                freed,
                pool.name()));
        lines.addAll(table.lines());
        lines.add("If no node has capacity, a first call waits about " + Figures.seconds(pool.nodeStart())
                + " more, for a new node.");
        lines.add("");
        lines.addAll(pool.configuration().lines().toList());
        return lines;
    }

    /** The assumption that load from files needs. */
    public static String coldStart(Replay load) {
        return "replicas start in " + Figures.seconds(load.coldStart().toNanos() / 1e9) + " (--cold-start)";
    }

    private static List<String> table(Comparison played, Map<String, Estimate> others) {
        TextTable table = new TextTable(
                "", ">late", ">range", ">wait p99", ">replica-seconds", ">range", ">of present", ">changes", ">most");
        if (played.ranReplicaSeconds() != null) {
            String late = played.ranLate() == null ? "-" : Figures.percent(played.ranLate());
            table.row("as it ran", late, "", "", Figures.whole(played.ranReplicaSeconds()), "", "", "", "");
        }
        row(table, "present", played.configured(), played.configured());
        others.forEach((name, estimate) -> row(table, name, estimate, played.configured()));
        List<String> lines = new ArrayList<>();
        lines.add("replayed " + Figures.whole(played.seconds()) + " s; a request is late after "
                + Figures.seconds(played.lateAfter()));
        lines.addAll(table.lines());
        lines.add(played.trust().sentence());
        return lines;
    }

    private static void row(TextTable table, String name, Estimate run, Estimate present) {
        Estimate.Range late = run.lateRange();
        Estimate.Range cost = run.replicaSecondsRange();
        table.row(
                name,
                Figures.percent(run.late()),
                String.format(Locale.ROOT, "%.1f-%.1f", 100 * late.low(), 100 * late.high()),
                Figures.seconds(run.waitP99()),
                Figures.whole(run.replicaSeconds()),
                Figures.whole(cost.low()) + "-" + Figures.whole(cost.high()),
                Figures.ratio(run.replicaSeconds(), present.replicaSeconds()),
                run.changes(),
                run.peak());
    }
}

package io.swell.bench.batches;

import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.cli.text.TextTable;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the verdicts into a report. */
final class BatchTables {

    private BatchTables() {}

    static void besideIdeal(List<Verdict> verdicts, BenchReport report) {
        TextTable table = new TextTable(
                "batch",
                "way",
                "jobs",
                ">start",
                ">time",
                ">ideal",
                ">limit",
                ">node-s",
                ">ideal",
                ">limit",
                ">lost",
                "nodes ordered",
                ">ideal",
                "verdict");
        for (Verdict it : verdicts) {
            table.row(
                    it.batch().name(),
                    Drawing.inWords(it.batch().way()),
                    it.batch().words(),
                    whole(it.platform().startSeconds()),
                    whole(it.seconds()),
                    whole(it.idealSeconds()),
                    whole(it.allowedSeconds()),
                    nodeSeconds(it.run()),
                    whole(it.ideal().nodeSeconds()),
                    whole(it.allowedNodeSeconds()),
                    it.run().lost(),
                    orders(it),
                    it.ideal().nodes().size(),
                    it.words());
            addFigures(it, report.variant(it.batch().name()));
        }
        report.table(table)
                .line("Times are in seconds; orders count from the batch's beginning. >: a node still ran in the end.")
                .must(Must.never(
                        "jobs lost",
                        verdicts.stream().mapToLong(it -> it.run().lost()).sum()));
    }

    /** A real machine has bad minutes. */
    static void requireOfMost(List<Verdict> verdicts, BenchReport report) {
        long met = verdicts.stream().filter(it -> it.words().equals("met")).count();
        report.must(Must.atLeast("batches that meet both of their limits", "%", 80, 100.0 * met / verdicts.size()));
    }

    static void requireOfAll(List<Verdict> verdicts, BenchReport report) {
        report.must(none("batches that take over 1.2 times the ideal plus 5 s", verdicts, Verdict::isSlow))
                .must(none(
                        "batches with over 1.2 times the ideal's node-seconds plus keep-empty for each node",
                        verdicts,
                        Verdict::isCostly))
                .must(none("batches that order a node, and meet slo.wait without", verdicts, Verdict::ordersInVain));
    }

    static void besidePeers(List<Verdict> verdicts, BenchReport report) {
        TextTable table =
                new TextTable("batch", ">Swell: time", ">node-s", ">KEDA: time", ">node-s", ">peak: time", ">node-s");
        double[] sums = new double[6];
        for (Verdict it : verdicts) {
            List<BatchResult> runs =
                    List.of(it.run(), Keda.tuned(it.batch(), it.platform()), Fleets.forPeak(it.batch(), it.platform()));
            double[] figures = new double[sums.length];
            for (int i = 0; i < runs.size(); i++) {
                figures[2 * i] = it.batch().seconds(runs.get(i).ends(), it.platform());
                figures[2 * i + 1] = runs.get(i).nodeSeconds();
            }
            Arrays.setAll(sums, i -> sums[i] + figures[i]);
            table.row(row(it.batch().name(), figures));
        }
        report.line("")
                .table(table.row(row("all", sums)))
                .line("KEDA has the best target for each batch. The fleet for the peak runs for all 10 minutes.");
    }

    private static Object[] row(String name, double[] figures) {
        return Stream.concat(Stream.of(name), Arrays.stream(figures).mapToObj(BatchTables::whole))
                .toArray();
    }

    /** One line, for a batch that has just ended. */
    static String line(Verdict it) {
        return String.format(
                "batch %s, %s, %s: %s s (limit %s), %s node-seconds (limit %s), %d lost, ordered %s: %s",
                it.batch().name(),
                Drawing.inWords(it.batch().way()),
                it.batch().words(),
                whole(it.seconds()),
                whole(it.allowedSeconds()),
                nodeSeconds(it.run()),
                whole(it.allowedNodeSeconds()),
                it.run().lost(),
                orders(it),
                it.words());
    }

    private static void addFigures(Verdict it, Map<String, Object> figures) {
        figures.put("way", Drawing.inWords(it.batch().way()));
        figures.put("jobs", it.batch().words());
        figures.put("startSeconds", it.platform().startSeconds());
        figures.put("seconds", it.seconds());
        figures.put("idealSeconds", it.idealSeconds());
        figures.put("nodeSeconds", it.run().nodeSeconds());
        figures.put("idealNodeSeconds", it.ideal().nodeSeconds());
        figures.put("nodes", it.run().nodes().size());
        figures.put("lostJobs", it.run().lost());
        figures.put("verdict", it.words());
    }

    private static Must none(String what, List<Verdict> verdicts, Predicate<Verdict> misses) {
        return Must.atMost(
                what, "", 0, (double) verdicts.stream().filter(misses).count());
    }

    /** As in {@code 2 at 1, 1 at 6}. */
    private static String orders(Verdict it) {
        Map<Long, Long> bySecond = it.run().nodes().stream()
                .collect(Collectors.groupingBy(
                        node -> Math.round(node.ordered() - it.batch().rounds().getFirst()),
                        TreeMap::new,
                        Collectors.counting()));
        return bySecond.isEmpty()
                ? "none"
                : bySecond.entrySet().stream()
                        .map(order -> order.getValue() + " at " + order.getKey())
                        .collect(Collectors.joining(", "));
    }

    private static String nodeSeconds(BatchResult run) {
        return (run.keepsNodes() ? ">" : "") + whole(run.nodeSeconds());
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }
}

package io.swell.bench.quality;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Tables of the results by family, by cell and by peer. Figures in which Swell loses are bold. */
public final class QualityTables {

    /** Multiple of the best tuned peer's cost above which {@link #losses} lists a cell. */
    private static final double FAR = 1.15;

    private QualityTables() {}

    /** The main figures, which may be quoted. */
    public static MarkdownTable headline(CellSummary standing) {
        MarkdownTable table = new MarkdownTable("what", ">measured");
        table.row(
                "cells with at most 1 % late, of those where a tuned peer or a fixed size achieves it",
                percent(standing.shareMet()));
        table.row(
                "cost / best tuned peer, median",
                FigureText.ratio(standing.tuned().median()) + " ×");
        table.row("the same, 90th percentile", FigureText.ratio(standing.tuned().quantile(0.9)) + " ×");
        table.row("the same, worst cell", FigureText.ratio(standing.tuned().max()) + " ×");
        table.row(
                "cost / best peer with default settings, median",
                FigureText.ratio(standing.stock().median()) + " ×");
        table.row(
                "cost / best fixed size, median",
                FigureText.ratio(standing.fixed().median()) + " ×");
        table.row(
                "reversals per hour, 90th percentile",
                FigureText.tenths(standing.reversals().quantile(0.9)));
        table.row("the same, worst cell", FigureText.tenths(standing.reversals().max()));
        return table;
    }

    private static String percent(double share) {
        return FigureText.tenths(100 * share) + " %";
    }

    /** One row for each family, and one for all cells. */
    public static MarkdownTable families(List<CellResult> results) {
        MarkdownTable table = new MarkdownTable(
                "family",
                ">cells",
                ">goal can be met",
                ">Swell meets it",
                ">cost / best tuned",
                ">90th percentile",
                ">most",
                ">/ best untuned",
                ">/ best fixed",
                ">/ lower bound",
                ">reversals/h, 90th percentile",
                ">most");
        byFamily(results).forEach((family, cells) -> addFamily(table, family, CellSummary.of(cells)));
        addFamily(table, "all", CellSummary.of(results));
        return table;
    }

    private static void addFamily(MarkdownTable table, String family, CellSummary standing) {
        table.row(
                family,
                standing.cells(),
                standing.feasible(),
                standing.met() + " (" + FigureText.wholePercent(standing.shareMet()) + ")",
                FigureText.ratio(standing.tuned().median()),
                FigureText.ratio(standing.tuned().quantile(0.9)),
                FigureText.ratio(standing.tuned().max()),
                FigureText.ratio(standing.stock().median()),
                FigureText.ratio(standing.fixed().median()),
                FigureText.ratio(standing.bound().median()),
                FigureText.tenths(standing.reversals().quantile(0.9)),
                FigureText.tenths(standing.reversals().max()));
    }

    /** One Markdown table for each family. A row combines the cells that differ only in their seed. */
    public static List<String> cells(List<CellResult> results) {
        List<String> lines = new ArrayList<>();
        byFamily(results).forEach((family, cells) -> {
            MarkdownTable table = new MarkdownTable(
                    ">cold start",
                    ">slots",
                    ">slo.wait",
                    ">late",
                    ">cost",
                    ">/ best tuned",
                    "which",
                    ">/ best untuned",
                    "which",
                    ">/ best fixed",
                    ">size",
                    ">/ lower bound",
                    ">reversals/h",
                    "lost");
            Row.of(cells).forEach(row -> addCell(table, row));
            lines.addAll(List.of("### " + family, ""));
            lines.addAll(table.markdown());
            lines.add("");
        });
        return lines;
    }

    private static void addCell(MarkdownTable table, Row row) {
        CellSummary standing = row.standing();
        table.row(
                row.place().coldStartSeconds() + " s",
                row.place().slots(),
                FigureText.number(row.place().sloSeconds()) + " s",
                bold(
                        row.isLate(),
                        range(standing.late().median(), standing.late().max())),
                FigureText.cost(row.medianCost()),
                bold(row.isDearer(), FigureText.ratio(standing.tuned().median())),
                row.most(CellResult::bestTuned),
                bold(
                        standing.stock().median() > 1,
                        FigureText.ratio(standing.stock().median())),
                row.most(CellResult::bestStock),
                bold(
                        standing.fixed().median() > 1,
                        FigureText.ratio(standing.fixed().median())),
                row.most(CellResult::fixed).replace("fixed ", ""),
                FigureText.ratio(standing.bound().median()),
                bold(row.isRestless(), FigureText.tenths(standing.reversals().max())),
                row.losses());
    }

    /**
     * All cells in which Swell misses the SLO although a tuned peer or a fixed size meets it, or costs far more than
     * the best tuned peer.
     */
    public static MarkdownTable losses(List<CellResult> results) {
        MarkdownTable table = new MarkdownTable("cell", ">late", ">/ best tuned", "which", ">reversals/h", "lost");
        for (Row row : Row.of(results)) {
            CellSummary standing = row.standing();
            if (row.isLate() || standing.tuned().max() > FAR) {
                table.row(
                        row.place().place(),
                        range(standing.late().median(), standing.late().max()),
                        FigureText.ratio(standing.tuned().median()),
                        row.most(CellResult::bestTuned),
                        FigureText.tenths(standing.reversals().max()),
                        row.losses());
            }
        }
        return table;
    }

    /** The median over the seeds, followed by the maximum if that is higher. */
    private static String range(double median, double most) {
        return most > median
                ? FigureText.percent(median) + " (" + FigureText.percent(most) + ")"
                : FigureText.percent(median);
    }

    /** Cost of each peer that meets the goal, with default settings and tuned, in thousands of replica-seconds. */
    public static MarkdownTable peers(List<CellResult> results) {
        List<String> headings = new ArrayList<>(List.of("cell", ">Swell"));
        for (String peer : SettingRun.PEERS) {
            headings.add(">" + peer);
            headings.add(">tuned");
        }
        headings.add(">fixed");
        MarkdownTable table = new MarkdownTable(headings.toArray(new String[0]));
        for (Row row : Row.of(results)) {
            List<Object> columns = new ArrayList<>();
            columns.add(row.place().place());
            columns.add(costs(row, result -> Optional.of(new Rival("swell", "", result.own()))));
            for (String peer : SettingRun.PEERS) {
                columns.add(costs(row, result -> named(peer, result.stock())));
                columns.add(costs(row, result -> named(peer, result.tuned())));
            }
            columns.add(costs(row, CellResult::fixed));
            table.row(columns.toArray());
        }
        return table;
    }

    private static Optional<Rival> named(String peer, Collection<Rival> rivals) {
        return rivals.stream().filter(rival -> rival.name().equals(peer)).findFirst();
    }

    /** Median over the seeds that meet the SLO, followed by their number if some do not. */
    private static String costs(Row row, Function<CellResult, Optional<Rival>> choice) {
        Ratios costs = Ratios.of(row.results().stream()
                .flatMap(result -> choice.apply(result).stream())
                .filter(rival -> rival.score().isWithin())
                .mapToDouble(rival -> rival.score().cost() / 1_000));
        if (costs.count() == 0) {
            return FigureText.NOTHING;
        }
        int seeds = row.results().size();
        return FigureText.tenths(costs.median())
                + (costs.count() < seeds ? " (" + costs.count() + "/" + seeds + ")" : "");
    }

    private static String bold(boolean isLost, String text) {
        return isLost ? "**" + text + "**" : text;
    }

    private static Map<String, List<CellResult>> byFamily(List<CellResult> results) {
        Map<String, List<CellResult>> families = new LinkedHashMap<>();
        for (CellResult result : results) {
            families.computeIfAbsent(result.cell().workload(), family -> new ArrayList<>())
                    .add(result);
        }
        return families;
    }
}

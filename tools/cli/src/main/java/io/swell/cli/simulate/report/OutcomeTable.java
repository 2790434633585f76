package io.swell.cli.simulate.report;

import io.swell.cli.text.Figures;
import io.swell.cli.text.TextTable;
import io.swell.simulator.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Formats results as a table. */
public final class OutcomeTable {

    private OutcomeTable() {}

    /** Headings, then a row for each outcome; as {@link TextTable} takes them. */
    public static List<List<String>> rows(Report report) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(headings(report));
        double first = report.outcomes().getFirst().replicaSeconds();
        for (Outcome outcome : report.outcomes()) {
            List<String> row = new ArrayList<>(List.of(
                    outcome.policy(),
                    Figures.percent(outcome.violationRate()),
                    Figures.seconds(outcome.waitP50()),
                    Figures.seconds(outcome.waitP99()),
                    Figures.seconds(outcome.waitMax()),
                    Figures.whole(outcome.replicaSeconds()),
                    Figures.ratio(outcome.replicaSeconds(), first)));
            report.bound().ifPresent(bound -> row.add(Figures.ratio(outcome.replicaSeconds(), bound.replicaSeconds())));
            row.addAll(List.of(
                    String.valueOf(outcome.starts()),
                    String.valueOf(outcome.scaleEvents()),
                    String.valueOf(outcome.reversals()),
                    String.valueOf(outcome.peakReplicas())));
            rows.add(row);
        }
        return rows;
    }

    private static List<String> headings(Report report) {
        List<String> headings = new ArrayList<>(
                List.of("policy", ">late", ">wait p50", ">p99", ">longest", ">replica-seconds", ">of first"));
        report.bound().ifPresent(bound -> headings.add(">of bound"));
        headings.addAll(List.of(">starts", ">changes", ">reversals", ">most"));
        return headings;
    }

    /** All requested tables: results, bound, frontier. */
    public static List<String> lines(Report report) {
        List<String> lines = new ArrayList<>(List.of(report.heading(), ""));
        lines.addAll(TextTable.ofRows(rows(report)).lines());
        report.trace().ran().ifPresent(ran -> {
            lines.add("");
            lines.add("As it ran: " + Figures.whole(ran.cost(report.conditions().coldStart())) + " replica-seconds"
                    + (ran.late() > 0 ? ", " + Figures.percent(ran.late()) + " late" : "")
                    + ". The table is one random draw (--seed); swell advise gives the middle of several.");
        });
        report.bound().ifPresent(bound -> {
            lines.add("");
            lines.addAll(Report.sentences(bound));
        });
        report.frontier().ifPresent(frontier -> {
            lines.add("");
            lines.addAll(TextTable.ofRows(FrontierTable.points(frontier)).lines());
            lines.add("");
            lines.addAll(
                    TextTable.ofRows(FrontierTable.cheapest(report, frontier)).lines());
        });
        return lines;
    }
}

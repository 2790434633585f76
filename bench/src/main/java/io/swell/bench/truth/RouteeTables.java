package io.swell.bench.truth;

import static io.swell.bench.truth.Truth.percent;

import io.swell.bench.BenchReport;
import io.swell.bench.truth.RouteeRow.Advice;
import io.swell.bench.truth.RouteeRow.Run;
import io.swell.cli.text.TextTable;
import java.util.List;
import java.util.Map;

/** Prints each run of ordinary actors, and below them each advice with what comes of following it. */
final class RouteeTables {

    private RouteeTables() {}

    static void add(List<RouteeRow> rows, BenchReport report) {
        TextTable table = new TextTable(
                "row", "slots", ">by the clock", ">failed", ">late", ">unexplained", ">replica-seconds", "wrong");
        for (RouteeRow row : rows) {
            for (Run run : row.runs()) {
                boolean isAuto = run.equals(row.auto());
                table.row(
                        isAuto ? row.name() : "",
                        run.setting() + (run.equals(row.control()) ? " (control)" : ""),
                        percent(run.byClock()),
                        run.failed() > 0 ? percent(run.failed()) : "-",
                        percent(run.late()),
                        percent(run.unexplained()),
                        run.replicaSeconds(),
                        isAuto ? row.mistake() : "");
            }
            report.variant(row.name())
                    .putAll(Map.of("runs", row.runs(), "control", row.control().setting(), "wrong", row.mistake()));
        }
        report.table(table.withoutEmptyColumns("failed")).line("");
        for (RouteeRow row : rows) {
            for (Run run : row.runs()) {
                run.advice().stream()
                        .map(advice -> row.name() + " with " + run.setting() + ", " + result(row, run, advice) + ": "
                                + advice.sentence())
                        .distinct()
                        .forEach(report::line);
            }
        }
    }

    private static String result(RouteeRow row, Run run, Advice advice) {
        return row.following(advice)
                .map(next -> (row.harms(run, advice) ? "WORSE" : "no worse") + " with " + next.setting())
                .orElse("not followed");
    }
}

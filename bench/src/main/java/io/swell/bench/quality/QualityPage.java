package io.swell.bench.quality;

import io.swell.bench.MarkedPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the results of the two benches for decision quality into a Markdown document. */
final class QualityPage {

    /** Names of the parts that {@link #fill} writes, in the order of the document. */
    static final List<String> PARTS = List.of("summary", "families", "cells", "peers");

    /** Name of the part that {@link #fillDrawn} writes. */
    static final List<String> DRAWN = List.of("drawn");

    private QualityPage() {}

    /** @param skipped workloads whose recordings are missing; may be empty */
    static MarkedPage fill(MarkedPage page, List<CellResult> results, boolean quick, List<String> skipped) {
        return page.with("summary", summary(CellSummary.of(results), quick, skipped))
                .with("families", QualityTables.families(results).markdown())
                .with("cells", QualityTables.cells(results))
                .with("peers", QualityTables.peers(results).markdown());
    }

    /** Like {@link #fill}, for randomly drawn cells. */
    static MarkedPage fillDrawn(MarkedPage page, List<CellResult> results, boolean quick, List<String> skipped) {
        List<String> lines = introduction(CellSummary.of(results), quick, skipped);
        lines.add("");
        lines.addAll(QualityTables.families(results).markdown());
        return page.with("drawn", lines);
    }

    private static List<String> summary(CellSummary standing, boolean quick, List<String> skipped) {
        List<String> lines = introduction(standing, quick, skipped);
        lines.add("");
        lines.addAll(QualityTables.headline(standing).markdown());
        return lines;
    }

    private static List<String> introduction(CellSummary standing, boolean quick, List<String> skipped) {
        List<String> lines = new ArrayList<>();
        if (quick) {
            lines.addAll(List.of("*Quick run with only some of the cells. Do not quote its figures.*", ""));
        }
        if (!skipped.isEmpty()) {
            lines.addAll(List.of("*Skipped because of missing recordings: " + String.join(", ", skipped) + ".*", ""));
        }
        lines.addAll(sentences(standing));
        return lines;
    }

    private static List<String> sentences(CellSummary standing) {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "Of %,d cells, the goal can be met in %,d: a peer tuned for the cell or the best fixed size has",
                        standing.cells(),
                        standing.feasible()),
                String.format(
                        Locale.ROOT,
                        "at most 1 %% late requests. Swell is not tuned and meets the goal in %,d of them (%.0f %%)."
                                + " Where both meet it, Swell costs",
                        standing.met(),
                        100 * standing.shareMet()),
                String.format(
                        Locale.ROOT,
                        "%.2f × the best tuned peer, %.2f × the best peer with default settings,"
                                + " and %.2f × the best fixed size (medians).",
                        standing.tuned().median(),
                        standing.stock().median(),
                        standing.fixed().median()),
                "",
                String.format(
                        Locale.ROOT,
                        "In %,d of these cells, no peer meets the goal at any set-point. Only a fixed size does,"
                                + " because all its replicas",
                        standing.feasible() - standing.tunable()),
                String.format(
                        Locale.ROOT,
                        "run from the start. Where a tuned peer meets it, Swell does in %,d of %,d cells (%.0f %%).",
                        standing.tunableMet(),
                        standing.tunable(),
                        100 * standing.shareOfTunableMet()));
    }
}

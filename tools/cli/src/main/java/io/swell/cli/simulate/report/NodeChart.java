package io.swell.cli.simulate.report;

import io.swell.cli.text.CostText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Draws the nodes of a simulation over time, in ASCII. */
final class NodeChart {

    private static final int MOST_ROWS = 10;

    private NodeChart() {}

    /**
     * Each value is a column.
     *
     * @param work how many nodes' worth of the paid ones the requests themselves took
     */
    static List<String> lines(List<Double> paid, List<Double> work, double seconds) {
        int most = (int) Math.max(1, Math.round(Collections.max(paid)));
        int nodesPerRow = (most + MOST_ROWS - 1) / MOST_ROWS;
        List<String> lines = new ArrayList<>(List.of("Swell's nodes over time (# work, . also paid)"));
        for (int row = (most + nodesPerRow - 1) / nodesPerRow; row > 0; row--) {
            double middle = (row - 0.5) * nodesPerRow;
            StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "%4d |", row * nodesPerRow));
            for (int column = 0; column < paid.size(); column++) {
                line.append(paid.get(column) < middle ? ' ' : work.get(column) < middle ? '.' : '#');
            }
            lines.add(line.toString().stripTrailing());
        }
        String end = CostText.time(seconds);
        lines.add("     +" + "-".repeat(paid.size()));
        lines.add("      0" + " ".repeat(paid.size() - 1 - end.length()) + end);
        return lines;
    }
}

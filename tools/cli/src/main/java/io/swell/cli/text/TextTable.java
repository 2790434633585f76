package io.swell.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Formats a table with aligned columns, numbers to the right. */
public final class TextTable {

    private static final Set<String> EMPTY = Set.of("0", "-");

    private final List<String> headings;
    private final List<Boolean> right;
    private final List<List<String>> rows = new ArrayList<>();

    /**
     * An empty table.
     *
     * @param headings one beginning with {@code >} is a column of numbers
     */
    public TextTable(String... headings) {
        this.headings = List.of(headings).stream()
                .map(heading -> heading.startsWith(">") ? heading.substring(1) : heading)
                .toList();
        this.right = List.of(headings).stream()
                .map(heading -> heading.startsWith(">"))
                .toList();
    }

    /** A table of the headings, as above, and the rows below them. */
    public static TextTable ofRows(List<List<String>> rows) {
        TextTable table = new TextTable(rows.getFirst().toArray(String[]::new));
        rows.subList(1, rows.size()).forEach(row -> table.row(row.toArray()));
        return table;
    }

    public TextTable row(Object... cells) {
        if (cells.length != headings.size()) {
            throw new IllegalArgumentException("row must have " + headings.size() + " cells, was: " + cells.length);
        }
        rows.add(List.of(cells).stream().map(String::valueOf).toList());
        return this;
    }

    /** The same table without those of the named columns that have nothing but {@code 0} or {@code -}. */
    public TextTable withoutEmptyColumns(String... optional) {
        List<Integer> kept = IntStream.range(0, headings.size())
                .filter(column -> !List.of(optional).contains(headings.get(column))
                        || rows.stream().anyMatch(row -> !EMPTY.contains(row.get(column))))
                .boxed()
                .toList();
        TextTable shorter = new TextTable(kept.stream().map(this::markedHeading).toArray(String[]::new));
        rows.forEach(row -> shorter.row(kept.stream().map(row::get).toArray()));
        return shorter;
    }

    /** The opposite of {@link #ofRows}. */
    public List<List<String>> toRows() {
        List<List<String>> all = new ArrayList<>(rows);
        all.add(
                0,
                IntStream.range(0, headings.size())
                        .mapToObj(this::markedHeading)
                        .toList());
        return all;
    }

    private String markedHeading(int column) {
        return (right.get(column) ? ">" : "") + headings.get(column);
    }

    /** The headings, then the rows. */
    public List<String> lines() {
        int[] widths = new int[headings.size()];
        for (int column = 0; column < widths.length; column++) {
            widths[column] = width(column);
        }
        List<String> lines = new ArrayList<>();
        lines.add(line(headings, widths));
        rows.forEach(row -> lines.add(line(row, widths)));
        return lines;
    }

    private String line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < cells.size(); column++) {
            String cell = cells.get(column);
            String space = " ".repeat(widths[column] - cell.length());
            line.append(column == 0 ? "" : "  ").append(right.get(column) ? space + cell : cell + space);
        }
        return line.toString().stripTrailing();
    }

    private int width(int column) {
        int widest = headings.get(column).length();
        for (List<String> row : rows) {
            widest = Math.max(widest, row.get(column).length());
        }
        return widest;
    }
}

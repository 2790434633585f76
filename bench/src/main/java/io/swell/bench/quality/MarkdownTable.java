package io.swell.bench.quality;

import io.swell.cli.text.TextTable;
import java.util.ArrayList;
import java.util.List;

/** A table for a terminal or for a Markdown document. */
public final class MarkdownTable {

    private final String[] headings;
    private final List<Object[]> rows = new ArrayList<>();

    /** @param headings names of the columns; those of numbers begin with {@code >} */
    public MarkdownTable(String... headings) {
        this.headings = headings.clone();
    }

    public MarkdownTable row(Object... cells) {
        if (cells.length != headings.length) {
            throw new IllegalArgumentException("row must have " + headings.length + " cells, was: " + cells.length);
        }
        rows.add(cells.clone());
        return this;
    }

    /** The table for a terminal, in aligned columns. */
    public TextTable text() {
        TextTable table = new TextTable(headings);
        rows.forEach(table::row);
        return table;
    }

    /** The lines of the table in Markdown. */
    public List<String> markdown() {
        List<String> names = new ArrayList<>();
        List<String> rules = new ArrayList<>();
        for (String heading : headings) {
            boolean isNumber = heading.startsWith(">");
            names.add(isNumber ? heading.substring(1) : heading);
            rules.add(isNumber ? "--:" : "---");
        }
        List<String> lines = new ArrayList<>();
        lines.add(line(names));
        lines.add("|" + String.join("|", rules) + "|");
        rows.forEach(row -> lines.add(line(List.of(row).stream()
                .map(cell -> String.valueOf(cell).replace("|", "\\|"))
                .toList())));
        return lines;
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }
}

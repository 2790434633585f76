package io.swell.cli.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.swell.shared.input.BadInput;
import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a table, separated by commas, semicolons, tabs, bars or spaces. It skips titles above the header,
 * comments, and rows without a digit, such as units or a repeated header. FastCSV parses rows with their line numbers
 * and keeps only one in memory.
 */
public final class Table {

    /** The header and example values are looked for in this many characters and lines, whichever takes more. */
    private static final int SAMPLE = 1 << 17;

    private static final int SAMPLE_LINES = 20;

    /** In characters; the sample ends there even if it has fewer lines. */
    private static final int LONGEST_HEADER = 1 << 22;

    private static final int LONGEST_CELL = 1 << 20;
    private static final int MOST_COLUMNS = LONGEST_HEADER;
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|', ' ');

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /** Excel's first line with the separator. */
    private static final Pattern HINT = Pattern.compile("\"?sep=(.)\"?\\R.*", Pattern.DOTALL);

    private final String source;
    private final char separator;
    private final List<String> header;

    private final List<CsvRecord> sample;
    private final LatestLine text;
    private final Iterator<CsvRecord> records;

    /** R's row names have no name themselves, so that rows have one cell more than the header. */
    private final int unnamed;

    private @Nullable CsvRecord row;
    private @Nullable CsvRecord following;

    /** The last record that was parsed, with data or not. */
    private @Nullable CsvRecord latest;

    /** @param above number of rows above the data */
    private Table(String source, char separator, List<String> header, List<CsvRecord> first, int above, Reader text) {
        this.source = source;
        this.separator = separator;
        this.header = header;

        this.sample = first.stream().skip(above).filter(this::isData).toList();
        boolean hasRowNames = separator != ','
                && !sample.isEmpty()
                && sample.stream().allMatch(each -> each.getFieldCount() == header.size() + 1);
        this.unnamed = hasRowNames ? 1 : 0;
        this.text = new LatestLine(text);
        this.records = csv(separator, this.text, false).iterator();
        for (int i = 0; i < above; i++) {
            latest = records.next();
        }
        this.following = nextData();
    }

    /**
     * Finds the header.
     *
     * @param source name for messages
     * @param isHeader whether these cells are usable column names
     * @param rule for headers, for the message
     * @throws BadInput if there is no header near the beginning
     */
    public static Table open(String source, BufferedReader text, Predicate<List<String>> isHeader, String rule)
            throws IOException {
        Sample sample = Sample.of(text);
        String beginning = sample.text();
        if (beginning.indexOf('\0') >= 0) {
            String found = beginning.startsWith("PK") ? "a workbook or a ZIP archive" : "binary data";
            throw BadInput.at(source, 1, "table", "must be text (CSV)", found);
        }

        Matcher hint = HINT.matcher(beginning);
        for (char separator : hint.matches() ? List.of(hint.group(1).charAt(0)) : SEPARATORS) {
            List<CsvRecord> first = sample.rows(separator);
            for (int i = 0; i < first.size(); i++) {
                List<String> header = names(first.get(i));
                if (!header.equals(List.of("")) && isHeader.test(header)) {
                    return new Table(source, separator, header, first, i + 1, text);
                }
            }
        }
        if (beginning.length() == LONGEST_HEADER && !LINE_END.matcher(beginning).find()) {
            throw BadInput.at(source, 1, "line", "must have at most " + LONGEST_HEADER + " characters", beginning);
        }
        String first =
                beginning.lines().filter(line -> !line.isBlank()).findFirst().orElse("an empty file");
        throw BadInput.at(source, 1, "header", rule, first);
    }

    /** A header may be written as a comment, "# time value" or "#Fields: date time"; its mark names no column. */
    private static List<String> names(CsvRecord row) {
        List<String> names = row.getFields().stream().map(String::strip).toList();
        return names.size() > 1 && names.getFirst().matches("#(\\w+:)?") ? names.subList(1, names.size()) : names;
    }

    /**
     * The beginning of a table.
     *
     * @param isCut whether the table goes on, so that the last row may be incomplete
     */
    private record Sample(String text, boolean isCut) {

        static Sample of(BufferedReader table) throws IOException {
            StringBuilder text = new StringBuilder(SAMPLE);
            int lineEnds = 0;
            table.mark(LONGEST_HEADER);
            boolean isCut = false;
            while (!isCut) {
                int c = table.read();
                if (c < 0) {
                    break;
                }
                text.append((char) c);
                lineEnds += c == '\n' || c == '\r' ? 1 : 0;
                isCut = text.length() == LONGEST_HEADER || (text.length() >= SAMPLE && lineEnds >= SAMPLE_LINES);
            }
            table.reset();
            return new Sample(text.toString(), isCut);
        }

        List<CsvRecord> rows(char separator) {
            List<CsvRecord> rows = new ArrayList<>();
            try {
                csv(separator, new StringReader(text), true).forEach(rows::add);
            } catch (CsvParseException _) {
                return rows; // with another separator, or cut off within quotes
            }
            if (isCut && !rows.isEmpty()) {
                rows.remove(rows.size() - 1);
            }
            return rows;
        }
    }

    /** Counts the characters of the latest line: quotes that are left open are followed by many lines, a long cell by none. */
    private static final class LatestLine extends FilterReader {

        private long length;

        LatestLine(Reader text) {
            super(text);
        }

        @Override
        public int read(char[] buffer, int offset, int most) throws IOException {
            int read = super.read(buffer, offset, most);
            for (int i = offset + read - 1; i >= offset; i--) {
                if (buffer[i] == '\n' || buffer[i] == '\r') {
                    length = offset + read - 1L - i;
                    return read;
                }
            }
            length += Math.max(read, 0);
            return read;
        }

        boolean hasLongCell() {
            return length >= LONGEST_CELL;
        }
    }

    @SuppressWarnings("removal") // logs have text after a closing quote, and FastCSV has no other option for that
    private static CsvReader<CsvRecord> csv(char separator, Reader text, boolean mayEndInQuotes) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .trimWhitespacesAroundQuotes(separator != ' ')
                .allowExtraCharsAfterClosingQuote(separator == ' ')
                .allowUnclosedQuote(mayEndInQuotes)
                .skipEmptyLines(false) // for the numbers of lines
                .maxBufferSize(LONGEST_CELL)
                .build(CsvRecordHandler.of(rows -> rows.maxFields(MOST_COLUMNS)), text);
    }

    /** Names of the columns. */
    public List<String> header() {
        return header;
    }

    char separator() {
        return separator;
    }

    /** Cells of a column from the beginning of the table, without empty ones. */
    List<String> examples(int column) {
        return sample.stream()
                .map(each -> cell(each, column))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    /**
     * Goes to the next row.
     *
     * @return false after the last
     * @throws BadInput if it cannot be parsed
     */
    public boolean next() {
        row = following;
        following = row == null ? null : nextData();
        if (row != null && separator == ',') {
            requireColumns(row);
        }
        return row != null;
    }

    private @Nullable CsvRecord nextData() {
        try {
            while (records.hasNext()) {
                CsvRecord next = records.next();
                latest = next;
                if (isData(next)) {
                    return next;
                }
            }
            return null;
        } catch (CsvParseException _) {
            throw text.hasLongCell()
                    ? BadInput.at(
                            source,
                            lineAfterLatest(),
                            "line",
                            "must have at most " + LONGEST_CELL + " characters in a cell",
                            "more")
                    : BadInput.at(
                            source, lineAfterLatest(), "line", "must end the quotes that it begins", "open quotes");
        }
    }

    /** Cells in quotes may have several lines. */
    private long lineAfterLatest() {
        return latest == null
                ? 1
                : latest.getStartingLineNumber() + LINE_END.split(String.join(" ", latest.getFields()), -1).length;
    }

    /** An error of a spreadsheet, such as #DIV/0!, is no comment. */
    private boolean isData(CsvRecord record) {
        List<String> cells = record.getFields();
        return (!cells.getFirst().startsWith("#") || cells.size() == header.size())
                && cells.stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
    }

    /** A decimal comma without quotes would otherwise move what follows it into the next column. */
    private void requireColumns(CsvRecord record) {
        for (int i = header.size(); i < record.getFieldCount(); i++) {
            if (!record.getField(i).isBlank()) {
                throw BadInput.at(
                        source,
                        record.getStartingLineNumber(),
                        "line",
                        "must have the " + header.size() + " columns of the header; a number with a comma needs quotes",
                        String.join(",", record.getFields()));
            }
        }
    }

    /** Whether this is the last row and no data: a total, which has no time, or a remark such as "(60 rows)". */
    boolean isFooter(int timeColumn) {
        if (row == null || following != null) {
            return false;
        }
        long filled = row.getFields().stream().filter(cell -> !cell.isBlank()).count();
        return cell(timeColumn).chars().noneMatch(Character::isDigit)
                || (filled == 1 && cell(timeColumn).startsWith("("));
    }

    /** The row's text in a column, without space around it; empty where the row is too short. */
    public String cell(int column) {
        return row == null ? "" : cell(row, column);
    }

    private String cell(CsvRecord record, int column) {
        int field = column + unnamed;
        return field < record.getFieldCount() ? record.getField(field).strip() : "";
    }

    /**
     * Parses the row's text in a column.
     *
     * @param parser throws an {@link IllegalArgumentException} whose message is the rule
     * @throws BadInput naming the line, the column and the rule
     */
    public <T> T read(int column, Function<String, T> parser) {
        try {
            return parser.apply(cell(column));
        } catch (IllegalArgumentException e) {
            throw refuse(column, String.valueOf(e.getMessage()));
        }
    }

    /** The row's number in a column, written with a decimal point. */
    public double number(int column) {
        return read(column, NumberStyle.POINT::parse).doubleValue();
    }

    /** Number of the row's first line, from 1. */
    long line() {
        return row == null ? 1 : row.getStartingLineNumber();
    }

    /** A problem with the row's text in a column. */
    public BadInput refuse(int column, String rule) {
        return BadInput.at(source, line(), header.get(column), rule, cell(column));
    }
}

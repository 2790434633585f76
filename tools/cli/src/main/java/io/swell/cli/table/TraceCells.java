package io.swell.cli.table;

import io.swell.cli.table.TraceColumns.Column;
import io.swell.cli.table.TraceColumns.Meaning;
import io.swell.shared.input.WrittenDuration;
import io.swell.simulator.trace.ServiceLaw;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses times, durations and numbers of a table's present row. */
final class TraceCells {

    /** Tokens are read in parallel and written one after the other. */
    private static final double SECONDS_PER_CONTEXT_TOKEN = 0.0005;

    private static final double SECONDS_PER_GENERATED_TOKEN = 0.03;
    private static final double MOST_TOKENS = 1e8;
    private static final double MOST_REQUESTS = 1e9;
    private static final double LARGEST_TOTAL = 1e15;

    private static final Set<String> NOTHING = Set.of("", "-", "nan", "null", "na", "n/a", "undefined", "no data");

    /** What becomes of the mean of no requests. */
    private static final Set<String> DIVIDED_BY_ZERO = Set.of("#div/0!", "inf", "+inf", "infinity");

    /** A dashboard shortens 1200 to "1.2 K", also in front of a unit. */
    private static final Pattern THOUSANDS = Pattern.compile("(?<=\\d)\\h?[kK]\\b");

    /** Means without a unit are milliseconds from here on, since few servers take so many seconds. */
    private static final double FEWEST_MILLIS = 5;

    private final Table table;
    private final TraceColumns columns;
    private final Consumer<String> warnings;
    private final NumberStyle numbers;
    private boolean hasNothing;
    /** Kept, since finding it may cause a warning. */
    private @Nullable DoubleSupplier service;

    /** @param warnings receives a sentence for each column that could be read in another way, with how to choose */
    TraceCells(Table table, TraceColumns columns, Consumer<String> warnings) {
        this.table = table;
        this.columns = columns;
        this.warnings = warnings;
        List<String> examples = columns.all().stream()
                .flatMap(column -> numbersIn(column).stream())
                .toList();
        this.numbers = NumberStyle.of(examples).orElseGet(this::usualStyle);
    }

    /** When a request arrived, or the counted period began, in nanoseconds from an origin that all rows share. */
    LongSupplier time() {
        Optional<Column> start = columns.find(Meaning.START);
        if (start.isPresent()) {
            return time(start.get());
        }
        LongSupplier end = time(columns.find(Meaning.END).orElseThrow());
        DoubleSupplier service = service();
        return () -> end.getAsLong() - Math.round(service.getAsDouble() * 1e9);
    }

    /** How long a request took, in seconds. */
    DoubleSupplier service() {
        DoubleSupplier known = service;
        if (known == null) {
            known = findService();
            service = known;
        }
        return known;
    }

    /** How long a request computed, in seconds; empty if the table does not say. */
    Optional<DoubleSupplier> cpu() {
        return columns.find(Meaning.CPU)
                .filter(column -> column.seconds() > 0)
                .map(column ->
                        bounded(column, cell -> seconds(cell, column.seconds()), ServiceLaw.LONGEST_SERVICE, " s"));
    }

    /** The mean service time of a row's requests in seconds, or NaN if the row has none. Empty if the table has no such column. */
    Optional<DoubleSupplier> meanService() {
        return columns.means().stream()
                .filter(column -> numbersIn(column).stream().anyMatch(numbers::isNumber))
                .findFirst()
                .map(column -> mean(column, column.seconds() > 0 ? column.seconds() : usualUnit(column)));
    }

    /** The same for their CPU time. */
    Optional<DoubleSupplier> meanCpu() {
        return columns.find(Meaning.CPU)
                .filter(column -> column.seconds() > 0)
                .map(column -> mean(column, column.seconds()));
    }

    private DoubleSupplier mean(Column column, double unit) {
        DoubleSupplier time = bounded(column, cell -> seconds(cell, unit), ServiceLaw.LONGEST_SERVICE, " s");
        return () -> isOneOf(NOTHING, column) || isOneOf(DIVIDED_BY_ZERO, column) ? Double.NaN : time.getAsDouble();
    }

    private boolean isOneOf(Set<String> words, Column column) {
        return words.contains(table.cell(column.index()).toLowerCase(Locale.ROOT));
    }

    private static CellValue withoutThousands(String cell) {
        return CellValue.of(THOUSANDS.matcher(cell).replaceFirst(""));
    }

    private DoubleSupplier findService() {
        Optional<Column> service = columns.find(Meaning.SERVICE);
        if (service.isPresent()) {
            double unit = service.get().seconds() > 0 ? service.get().seconds() : usualUnit(service.get());
            return bounded(service.get(), cell -> seconds(cell, unit), ServiceLaw.LONGEST_SERVICE, " s");
        }
        if (columns.find(Meaning.END).isPresent()) {
            return difference(
                    columns.find(Meaning.START).orElseThrow(),
                    columns.find(Meaning.END).orElseThrow());
        }
        DoubleSupplier context = tokens(Meaning.CONTEXT);
        DoubleSupplier generated = tokens(Meaning.GENERATED);
        return () -> SECONDS_PER_CONTEXT_TOKEN * context.getAsDouble()
                + SECONDS_PER_GENERATED_TOKEN * generated.getAsDouble();
    }

    private DoubleSupplier tokens(Meaning meaning) {
        return bounded(columns.find(meaning).orElseThrow(), this::number, MOST_TOKENS, "");
    }

    /** The column with numbers of requests. It has rates if its name or its cells say so. */
    Column counts() {
        Column column = columns.counts().orElseThrow();
        boolean hasRates = table.examples(column.index()).stream()
                .map(TraceCells::withoutThousands)
                .anyMatch(CellValue::isRate);
        return hasRates ? column.asRate() : column;
    }

    /** A number of requests, or a rate. Spreadsheets and monitoring leave a cell empty, or write NaN, for no requests. */
    DoubleSupplier requests(Column column) {
        DoubleSupplier number = bounded(
                column,
                cell -> requests(cell, column),
                column.meaning() == Meaning.TOTAL ? LARGEST_TOTAL : MOST_REQUESTS,
                "");
        return () -> {
            if (!isOneOf(NOTHING, column)) {
                return number.getAsDouble();
            }
            if (!hasNothing) {
                warnings.accept(
                        "line " + table.line() + " has no " + column.name() + "; rows like it count as no requests");
            }
            hasNothing = true;
            return 0;
        };
    }

    private LongSupplier time(Column column) {
        List<String> examples = table.examples(column.index());
        Optional<Column> date = columns.all().stream()
                .filter(each -> each.index() != column.index() && each.name().equalsIgnoreCase("date"))
                .filter(_ -> examples.stream().limit(1).anyMatch(text -> text.matches("\\d{1,2}:\\d{2}.*")))
                .findFirst();
        if (date.isPresent()) {
            int day = date.get().index();
            TimeStyle style = new TimeStyle(column, table.examples(day), numbers);
            return () -> table.read(column.index(), time -> style.nanos(table.cell(day) + " " + time));
        }
        TimeStyle style = new TimeStyle(column, examples, numbers);
        return () -> table.read(column.index(), style::nanos);
    }

    private DoubleSupplier difference(Column from, Column to) {
        LongSupplier start = time(from);
        LongSupplier end = time(to);
        return () -> {
            double seconds = (end.getAsLong() - start.getAsLong()) / 1e9;
            if (!(seconds >= 0 && seconds <= ServiceLaw.LONGEST_SERVICE)) {
                throw table.refuse(
                        to.index(), "must be from 0 to " + (long) ServiceLaw.LONGEST_SERVICE + " s after the start");
            }
            return seconds;
        };
    }

    /** A rate is converted to the unit of its column. */
    private double requests(String cell, Column column) {
        Matcher thousands = THOUSANDS.matcher(cell);
        if (thousands.find()) {
            return 1_000 * requests(thousands.replaceAll(""), column);
        }
        CellValue value = CellValue.of(cell);
        return value.isRate() && column.meaning() == Meaning.RATE
                ? number(value.number()) * (column.seconds() > 0 ? column.seconds() : 1) / value.seconds()
                : number(cell);
    }

    /** @param unit in seconds, for a cell without one; 0 if it needs one */
    private double seconds(String cell, double unit) {
        CellValue value = CellValue.of(cell);
        if (value.seconds() > 0 && !numbers.isNumber(value.number())) { // several units, as in 1m30s
            return WrittenDuration.parse(cell).map(time -> time.toNanos() / 1e9).orElseGet(() -> number(cell));
        }
        double number = number(value.number());
        if (number != 0 && value.timeUnit(unit) == 0) {
            throw new IllegalArgumentException("must have a unit, as other cells of its column have");
        }
        return number * value.timeUnit(unit);
    }

    private double number(String text) {
        return numbers.parse(text).doubleValue();
    }

    /** The examples of a column without their units. */
    private List<String> numbersIn(Column column) {
        return table.examples(column.index()).stream()
                .map(cell -> withoutThousands(cell).number())
                .toList();
    }

    private DoubleSupplier bounded(Column column, Function<String, Double> parser, double most, String name) {
        return () -> {
            double number = table.read(column.index(), parser);
            if (!(number >= 0 && number <= most)) {
                throw table.refuse(column.index(), "must be from 0 to " + (long) most + name);
            }
            return number;
        };
    }

    /**
     * The style if every number could be read in both, as 1,234 can. A comma begins decimals in tables with another separator,
     * and a point always does, unless the column also has numbers such as 987, which would then be written as 987.000.
     */
    private NumberStyle usualStyle() {
        for (Column column : columns.all()) {
            List<String> examples = numbersIn(column);
            Optional<String> open =
                    examples.stream().filter(NumberStyle::isOpen).findFirst();
            if (open.isPresent() && (open.get().indexOf(',') >= 0 || table.separator() != ',')) {
                boolean hasThousands =
                        table.separator() == ',' || examples.stream().anyMatch(text -> text.matches("\\d{1,3}"));
                boolean isPoint = open.get().indexOf('.') >= 0;
                NumberStyle usual = isPoint != hasThousands ? NumberStyle.POINT : NumberStyle.COMMA;
                NumberStyle other = isPoint != hasThousands ? NumberStyle.COMMA : NumberStyle.POINT;
                warnings.accept(open.get() + " is read as " + plain(usual.parse(open.get())) + "; write "
                        + plain(other.parse(open.get())) + " if that is meant");
                return usual;
            }
        }
        return NumberStyle.POINT;
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    /** JMeter and most tools write whole milliseconds; others write seconds with decimals. 0 if the cells have units. */
    private double usualUnit(Column column) {
        List<String> examples = table.examples(column.index());
        if (examples.stream().anyMatch(cell -> CellValue.of(cell).seconds() > 0)) {
            return 0;
        }
        List<BigDecimal> values = examples.stream()
                .filter(numbers::isNumber)
                .map(numbers::parse)
                .sorted()
                .toList();
        boolean areMillis =
                values.stream().allMatch(number -> number.stripTrailingZeros().scale() <= 0)
                        || (columns.areCounts() && values.get(values.size() / 2).doubleValue() >= FEWEST_MILLIS);
        String name = table.header().get(column.index());
        if (!(areMillis && name.equals("elapsed"))) {
            warnings.accept(name + " is read as " + (areMillis ? "milliseconds" : "seconds") + "; --column service_"
                    + (areMillis ? "s" : "ms") + "=" + name + " takes it as "
                    + (areMillis ? "seconds" : "milliseconds"));
        }
        return areMillis ? 1e-3 : 1;
    }
}

package io.swell.cli.table;

import io.swell.cli.table.TraceColumns.Column;
import io.swell.cli.table.TraceColumns.Meaning;
import io.swell.simulator.trace.ServiceLaw;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Parses times, durations and numbers of a table's present row. */
final class TraceCells {

    /** Tokens are read in parallel and written one after the other. */
    private static final double SECONDS_PER_CONTEXT_TOKEN = 0.0005;

    private static final double SECONDS_PER_GENERATED_TOKEN = 0.03;
    private static final double MOST_TOKENS = 1e8;
    private static final double MOST_REQUESTS = 1e9;
    private static final double LARGEST_TOTAL = 1e15;

    private static final Set<String> NOTHING = Set.of("", "-", "nan", "null", "na", "n/a");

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
                .flatMap(column -> table.examples(column.index()).stream())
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

    private DoubleSupplier findService() {
        Optional<Column> service = columns.find(Meaning.SERVICE);
        if (service.isPresent()) {
            double unit = service.get().seconds() > 0 ? service.get().seconds() : usualUnit(service.get());
            return number(service.get(), unit, ServiceLaw.LONGEST_SERVICE, " s");
        }
        if (columns.find(Meaning.END).isPresent()) {
            return difference(
                    columns.find(Meaning.START).orElseThrow(),
                    columns.find(Meaning.END).orElseThrow());
        }
        DoubleSupplier context = number(columns.find(Meaning.CONTEXT).orElseThrow(), 1, MOST_TOKENS, "");
        DoubleSupplier generated = number(columns.find(Meaning.GENERATED).orElseThrow(), 1, MOST_TOKENS, "");
        return () -> SECONDS_PER_CONTEXT_TOKEN * context.getAsDouble()
                + SECONDS_PER_GENERATED_TOKEN * generated.getAsDouble();
    }

    /** A number of requests, or a rate. Spreadsheets and monitoring leave a cell empty, or write NaN, for no requests. */
    DoubleSupplier requests(Column column) {
        DoubleSupplier number =
                number(column, 1, column.meaning() == Meaning.TOTAL ? LARGEST_TOTAL : MOST_REQUESTS, "");
        return () -> {
            if (!NOTHING.contains(table.cell(column.index()).toLowerCase(Locale.ROOT))) {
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
                .filter(each -> examples.stream().limit(1).anyMatch(text -> text.matches("\\d{1,2}:\\d{2}.*")))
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

    private DoubleSupplier number(Column column, double unit, double most, String name) {
        return () -> {
            double number = table.read(column.index(), numbers::parse).doubleValue() * unit;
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
            List<String> examples = table.examples(column.index());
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

    /** JMeter and most tools write whole milliseconds; others write seconds with decimals. */
    private double usualUnit(Column column) {
        boolean isWhole = table.examples(column.index()).stream()
                .filter(numbers::isNumber)
                .map(numbers::parse)
                .allMatch(number -> number.stripTrailingZeros().scale() <= 0);
        String name = table.header().get(column.index());
        if (!(isWhole && name.equals("elapsed"))) {
            warnings.accept(name + " is read as " + (isWhole ? "milliseconds" : "seconds") + "; --column service_"
                    + (isWhole ? "s" : "ms") + "=" + name + " takes it as " + (isWhole ? "seconds" : "milliseconds"));
        }
        return isWhole ? 1e-3 : 1;
    }
}

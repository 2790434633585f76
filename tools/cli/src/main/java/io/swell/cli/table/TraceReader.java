package io.swell.cli.table;

import io.swell.cli.table.TraceColumns.Column;
import io.swell.cli.table.TraceColumns.Meaning;
import io.swell.cli.text.Figures;
import io.swell.shared.input.BadInput;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads a table or an access log as the requests of a simulation. Makes a trace of a table, in four steps: {@link UnicodeReader} makes
 * text of bytes, {@link Table} rows of text, {@link TraceCells} times and numbers of cells, and this class requests of those. A row is
 * one request, or a number of requests. An {@link AccessLog} takes the place of the two steps in the middle.
 */
final class TraceReader {

    private static final double SECOND = 1e9;

    /** In seconds: load that is shorter may be some days instead. */
    private static final double SHORT_FOR_SECONDS = 7;

    private static final String HEADER_RULE = "must name the columns, such as arrival_s,service_s or second,requests;"
            + " --column NAME=HEADER reads column HEADER as NAME";

    /** How times vary around a row's mean, unless {@code --service} says it. */
    private static final ServiceLaw USUAL_SPREAD = ServiceLaw.parse("lognormal:cv=1");

    /** So many equal gaps between requests are no chance. */
    private static final int EVEN_ROWS = 10;

    private final String source;
    private final TraceOptions options;
    private final RequestLimit limit;
    private final RandomGenerator random;
    private final Consumer<String> warnings;

    /**
     * Prepares to read.
     *
     * @param source name for messages
     * @param random for values that the trace does not have
     * @param warnings receives sentences about ambiguous values
     */
    TraceReader(
            String source,
            TraceOptions options,
            RequestLimit limit,
            RandomGenerator random,
            Consumer<String> warnings) {
        this.source = source;
        this.options = options;
        this.limit = limit;
        this.random = random;
        this.warnings = warning -> warnings.accept(source + ": " + warning);
    }

    /**
     * All of its requests.
     *
     * @throws BadInput naming line, column, rule and value where something is wrong
     */
    LoadedTrace read(InputStream bytes) throws IOException {
        // UTF-8, or UTF-16 if a byte-order mark declares it, as in Excel's "Unicode Text". It throws for bytes that do
        // not fit.
        BufferedReader text = new BufferedReader(new UnicodeReader(bytes));
        Optional<AccessLog> log = AccessLog.recognise(text);
        if (log.isPresent()) {
            return logged(log.get());
        }
        Table table = Table.open(source, text, header -> columns(header).isTrace(), HEADER_RULE);
        requireNamedColumns(table.header());
        TraceColumns columns = columns(table.header());
        if (!columns.hasService() && !columns.areCounts()) {
            requireLaw();
        }
        TraceCells cells = new TraceCells(table, columns, warnings);
        return columns.areCounts() ? counted(table, columns, cells) : listed(table, columns, cells);
    }

    private TraceColumns columns(List<String> header) {
        Map<String, String> names = new HashMap<>();
        options.columns().forEach((name, column) -> names.put(column, name));
        return TraceColumns.of(header.stream()
                .map(column -> names.getOrDefault(column.strip(), column))
                .toList());
    }

    private void requireNamedColumns(List<String> header) {
        for (String column : options.columns().values()) {
            if (!header.contains(column)) {
                throw BadInput.of("--column", "must name one of the columns " + String.join(", ", header), column);
            }
        }
    }

    private void requireLaw() {
        if (options.service().isEmpty()) {
            throw BadInput.of("--service", "must be given for a trace without service times", null);
        }
        if (options.service().get().mean().isEmpty()) {
            throw BadInput.of("--service", "must have a mean for a trace without service times", "none");
        }
    }

    private double drawService() {
        return options.service().orElseThrow().draw(random);
    }

    /** A line is a request. A law of service times replaces the logged durations, which may include waiting. */
    private LoadedTrace logged(AccessLog log) throws IOException {
        LogFormat format = log.format();
        boolean draws = format == LogFormat.COMMON || options.service().isPresent();
        if (draws) {
            requireLaw();
        } else if (format == LogFormat.APACHE) {
            warnings.accept(
                    "the last number of a line is read as microseconds (%D); if it is something else, give --service");
        }
        TimedNumbers requests = new TimedNumbers(limit.most());
        log.readInto(requests, warnings);
        limit.check(source, requests.count());
        double firstWritten = LoggedTime.firstWritten(requests);
        double tick = Math.min(SECOND, requests.sorted().tick());
        if (tick > 0) {
            requests.spread(tick, random);
        }
        if (format.logsTheEnd()) {
            requests.moveToArrivals();
        }
        LoggedTime.cutBefore(
                format == LogFormat.COMMON ? firstWritten : LoggedTime.firstEnd(requests), requests, warnings);
        LoggedTime.warnOfPause(requests, warnings);
        if (draws) {
            requests.replaceNumbers(this::drawService);
        }
        String times = format == LogFormat.COMMON
                ? " without durations, times read as arrivals (nginx logs ends)"
                : ", which has the " + (format.logsTheEnd() ? "end" : "arrival") + " of each request";
        double start = requests.nanos(0);
        return new LoadedTrace(
                requests.toTrace(start).startingAt(requests.epochMillis(start)),
                "access log of " + format.server() + times + (tick > 0 ? ", spread evenly within each second" : ""),
                !draws);
    }

    /** A row is a request. */
    private LoadedTrace listed(Table table, TraceColumns columns, TraceCells cells) {
        DoubleSupplier service = columns.hasService() ? cells.service() : this::drawService;
        Optional<DoubleSupplier> cpu = cells.cpu();
        DoubleSummaryStatistics cpuSeconds = new DoubleSummaryStatistics();
        TimedNumbers requests = rows(table, columns, cells.time(), () -> {
            cpu.ifPresent(cell -> cpuSeconds.accept(cell.getAsDouble()));
            return service.getAsDouble();
        });
        warnOfPeriods(requests);
        double tick = requests.tick();
        if (tick > 0) {
            requests.spread(tick, random);
        }
        if (columns.time().meaning() == Meaning.END) {
            LoggedTime.cutBefore(LoggedTime.firstEnd(requests), requests, warnings);
        }
        double start = requests.nanos(0);
        Trace trace = requests.toTrace(start).startingAt(requests.epochMillis(start));
        return new LoadedTrace(
                cpu.isPresent() ? trace.computing(cpuSeconds.getAverage()) : trace,
                "one request a line" + (tick > 0 ? ", spread evenly within each " + seconds(tick) : ""),
                columns.hasService());
    }

    /** A dashboard's table looks like a list of requests if the name of its counts is unknown. */
    private void warnOfPeriods(TimedNumbers rows) {
        double step = rows.size() > EVEN_ROWS ? rows.nanos(1) - rows.nanos(0) : 0;
        if (step > SECOND
                && rows.hasDates()
                && IntStream.range(1, EVEN_ROWS).allMatch(i -> rows.nanos(i + 1) - rows.nanos(i) == step)) {
            warnings.accept("each line is read as one request, though the lines are " + seconds(step)
                    + " apart; --column requests=HEADER names a column of counts");
        }
    }

    /** A row has the number of requests until the next row, or their rate, and perhaps their mean times. A law with a mean replaces those. */
    private LoadedTrace counted(Table table, TraceColumns columns, TraceCells cells) {
        ServiceLaw law = options.service().orElse(USUAL_SPREAD);
        Optional<RowMeans> service =
                law.mean().isPresent() ? Optional.empty() : cells.meanService().map(this::means);
        Optional<RowMeans> cpu = service.flatMap(known -> cells.meanCpu()).map(this::means);
        if (service.isEmpty()) {
            if (law.mean().isEmpty() && table.header().size() > 2) {
                warnings.accept("no column is known as a mean time; --column service_ms=HEADER names one");
            }
            requireLaw();
        }
        Column column = cells.counts();
        LongSupplier time = cells.time();
        LongSupplier timeWithMeans = () -> {
            long nanos = time.getAsLong();
            service.ifPresent(means -> means.read(nanos));
            cpu.ifPresent(means -> means.read(nanos));
            return nanos;
        };
        TimedNumbers rows = rows(table, columns, timeWithMeans, cells.requests(column));
        Counts read = counts(rows, column, table.header().get(column.index()));
        CountedRequests counts = read.requests();
        limit.check(source, counts.total());
        TimedNumbers requests = new TimedNumbers(limit.most());
        counts.spread(requests, law, service, random);
        Trace trace = requests.toTrace(counts.start()).startingAt(rows.epochMillis(counts.start()));
        return new LoadedTrace(
                cpu.map(means -> trace.computing(counts.mean(means))).orElse(trace),
                read.reading()
                        + service.map(means -> " with a mean time of " + Figures.seconds(counts.mean(means)))
                                .orElse("") + ", spread evenly",
                false);
    }

    private RowMeans means(DoubleSupplier cell) {
        return new RowMeans(cell, limit.most());
    }

    /** @param reading what the numbers were taken for, in words */
    private record Counts(CountedRequests requests, String reading) {}

    private Counts counts(TimedNumbers rows, Column column, String name) {
        if (rows.hasRepeatedTimes()) {
            if (column.meaning() == Meaning.TOTAL) {
                throw BadInput.of(source, "must have one running total at a time", "several rows with the same time");
            }
            warnings.accept("several rows have the same time; their requests add up");
        }
        double step = CountedRequests.step(rows);

        boolean isNamed = options.columns().containsValue(name);
        if (column.meaning() == Meaning.TOTAL
                || (!isNamed && column.meaning() != Meaning.RATE && seemsTotal(rows, name))) {
            return new Counts(
                    new CountedRequests(RunningTotals.increases(rows, step, limit.most()), step, 0),
                    "a running total every " + seconds(step));
        }
        boolean isOpen = column.meaning() == Meaning.VALUE
                || (column.meaning() == Meaning.REQUESTS && !isNamed && rows.hasFractions());
        boolean isRate = column.meaning() == Meaning.RATE || (isOpen && step != SECOND);
        if (isRate && isOpen) {
            warnings.accept(name + " is read as requests per second; --column requests=" + name
                    + " takes it as the requests of " + seconds(step));
        }
        double unit = column.seconds() > 0 ? column.seconds() * SECOND : SECOND;
        return new Counts(
                new CountedRequests(rows, step, isRate ? unit : 0),
                (isRate ? "a rate for each " : "counts per ") + seconds(step));
    }

    /** A table without dates was not measured, so growing numbers in it are more likely a ramp. */
    private boolean seemsTotal(TimedNumbers rows, String name) {
        if (!RunningTotals.areLikely(rows)) {
            return false;
        }
        warnings.accept(
                rows.hasDates()
                        ? name + " is read as a running total; --column requests=" + name + " takes it as counts"
                        : name + " keeps growing; if it is a running total, give --column requests_total=" + name);
        return rows.hasDates();
    }

    private static String seconds(double nanos) {
        return nanos == SECOND
                ? "second"
                : new DecimalFormat("0.###", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(nanos / SECOND)
                        + " s";
    }

    private TimedNumbers rows(Table table, TraceColumns columns, LongSupplier time, DoubleSupplier number) {
        int timeColumn = columns.time().index();
        TimedNumbers rows = new TimedNumbers(limit.most());
        while (table.next()) {
            if (table.isFooter(timeColumn)) {
                warnings.accept("ignored the last line, which has no time: " + table.cell(timeColumn));
                break;
            }
            if (!rows.add(time.getAsLong(), number.getAsDouble())) {
                throw table.refuse(
                        timeColumn, "must be within " + (long) TimedNumbers.LONGEST + " s of the first line's");
            }
        }
        limit.check(source, rows.count());
        TimedNumbers sorted = rows.sorted();
        warnOfDayNumbers(sorted);
        return sorted;
    }

    /** A spreadsheet saves dates as days since 1900 if their column has no date format. */
    private void warnOfDayNumbers(TimedNumbers rows) {
        int last = (int) rows.count() - 1;
        if (last > 0) {
            double first = rows.epochMillis(rows.nanos(0)) / 1e3;
            double length = (rows.nanos(last) - rows.nanos(0)) / SECOND;
            if (TimeStyle.isSpreadsheetDay(first) && length > 0 && length < SHORT_FOR_SECONDS) {
                warnings.accept("the times are read as seconds, and all are within " + seconds(length * SECOND)
                        + "; if they are day numbers of a spreadsheet, give their column a date format");
            }
        }
    }
}

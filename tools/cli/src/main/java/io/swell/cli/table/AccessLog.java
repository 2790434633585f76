package io.swell.cli.table;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.CharBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the requests of an access log. Other lines, such as messages of the server, are counted and skipped. */
final class AccessLog {

    /** The format is chosen by this many characters. */
    private static final int SAMPLE = 1 << 17;

    /** In characters; the rest of a line is ignored. */
    private static final int LONGEST_LINE = 1 << 16;

    private final BufferedReader text;
    private final LogFormat format;
    private final ContainerLines container = new ContainerLines(LONGEST_LINE);

    /** The median of the first lines. A time that is years from it is wrong. */
    private final Instant usual;

    private boolean endedWithReturn;

    private AccessLog(BufferedReader text, LogFormat format, Instant usual) {
        this.text = text;
        this.format = format;
        this.usual = usual;
    }

    /** The log, if the text begins like one. Nothing is consumed. */
    static Optional<AccessLog> recognise(BufferedReader text) throws IOException {
        CharBuffer sample = CharBuffer.allocate(SAMPLE);
        text.mark(SAMPLE + 1);
        while (sample.hasRemaining() && text.read(sample) >= 0) {
            // a pipe delivers it in pieces
        }
        text.reset();
        List<String> lines = sample.flip()
                .toString()
                .lines()
                .map(new ContainerLines(LONGEST_LINE)::unwrap)
                .toList();
        Map<LogFormat, List<Instant>> times = new EnumMap<>(LogFormat.class);
        for (LogFormat format : LogFormat.values()) {
            times.put(
                    format,
                    lines.stream()
                            .flatMap(line -> format.read(line).stream())
                            .map(LogFormat.Line::at)
                            .sorted()
                            .toList());
        }
        int most = times.values().stream().mapToInt(List::size).max().orElse(0);
        return times.entrySet().stream()
                .filter(each -> 2 * each.getValue().size() > most)
                .findFirst()
                .map(each -> new AccessLog(
                        text, each.getKey(), each.getValue().get(each.getValue().size() / 2)));
    }

    LogFormat format() {
        return format;
    }

    /** Adds the duration of each request at its logged time. */
    void readInto(TimedNumbers requests, Consumer<String> warnings) throws IOException {
        long number = 0;
        long skipped = 0;
        long firstSkipped = 0;
        for (@Nullable String line = nextLine(); line != null; line = nextLine()) {
            number++;
            Optional<LogFormat.Line> request = format.read(line).filter(this::hasLikelyTime);
            if (request.isPresent()) {
                requests.add(
                        ChronoUnit.NANOS.between(Instant.EPOCH, request.get().at()),
                        request.get().seconds());
            } else if (!line.isEmpty() && skipped++ == 0) {
                firstSkipped = number;
            }
        }
        if (skipped > 0) {
            warnings.accept(String.format(
                    Locale.ROOT,
                    "skipped %,d of %,d lines that are not requests as %s logs them; the first is line %d",
                    skipped,
                    number,
                    format.server(),
                    firstSkipped));
        }
    }

    private boolean hasLikelyTime(LogFormat.Line line) {
        long second = line.at().getEpochSecond();
        return Math.abs(second) < Long.MAX_VALUE / 1_000_000_000
                && Math.abs(second - usual.getEpochSecond()) <= TimedNumbers.LONGEST / 2;
    }

    private @Nullable String nextLine() throws IOException {
        StringBuilder line = new StringBuilder();
        int c = text.read();
        if (endedWithReturn && c == '\n') {
            c = text.read();
        }
        for (; c >= 0 && c != '\n' && c != '\r'; c = text.read()) {
            if (line.length() < LONGEST_LINE) {
                line.append((char) c);
            }
        }
        endedWithReturn = c == '\r';
        return c < 0 && line.isEmpty() ? null : container.unwrap(line.toString());
    }
}

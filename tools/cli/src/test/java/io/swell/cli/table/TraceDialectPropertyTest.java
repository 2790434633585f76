package io.swell.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.id.DeploymentId;
import io.swell.simulator.Trace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.io.TempDir;

/** The same requests are read from a table, whatever its separators, numbers, times and encoding look like. */
class TraceDialectPropertyTest {

    private static final long NEW_YEAR = Instant.parse("2024-01-01T00:00:00Z").toEpochMilli();

    @TempDir
    private Path folder;

    /** In milliseconds. */
    private record Request(long arrival, long service) {}

    @RepeatedTest(300)
    void readsTheRequestsThatWereWritten(RepetitionInfo repetition) throws IOException {
        int seed = repetition.getCurrentRepetition();
        List<Request> requests = requests(new Random(seed));
        Dialect dialect = new Dialect(new Random(-seed));
        byte[] table = dialect.write(requests);

        Trace trace = TraceFiles.read(
                        List.of(Files.write(folder.resolve("t"), table)),
                        new TraceOptions(new DeploymentId("it"), Optional.empty(), Map.of()),
                        new SplittableRandom(seed),
                        warning -> {})
                .trace();

        String description = "seed " + seed + ", " + dialect;
        assertThat(trace.size()).as(description).isEqualTo(requests.size());
        for (int i = 0; i < requests.size(); i++) {
            Request expected = requests.get(i);
            assertThat(trace.arrival(i)).as(description).isEqualTo((expected.arrival - requests.get(0).arrival) / 1e3);
            assertThat(trace.service(i)).as(description).isCloseTo(expected.service / 1e3, within(1e-9));
        }
    }

    /**
     * Requests in order of arrival, at distinct times. The first arrival is below one second, so that its number needs
     * no thousands separator in any dialect.
     */
    private static List<Request> requests(Random random) {
        List<Request> requests = new ArrayList<>(List.of(new Request(random.nextInt(999), 5)));
        long at = 1_000;
        for (int i = random.nextInt(40); i > 0; i--) {
            at += 1 + (long) Math.exp(random.nextDouble() * 16);
            requests.add(new Request(at, random.nextInt(5_000_000)));
        }
        return requests;
    }

    /** One way to write a table. */
    private static final class Dialect {

        private record Times(String name, LongFunction<String> write) {}

        private final Random random;
        private final char separator;
        private final char decimal;
        private final boolean hasThousands;
        private final boolean isQuoted;
        private final String lineEnd;
        private final Charset charset;
        private final Times times;
        private final boolean hasMilliseconds;

        Dialect(Random random) {
            this.random = random;
            this.separator = one(',', ';', '\t', '|');
            this.decimal = one('.', ',');
            this.hasThousands = random.nextBoolean();
            this.isQuoted = random.nextBoolean();
            this.lineEnd = one("\n", "\r\n", "\r");
            this.charset = one(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);
            this.hasMilliseconds = random.nextBoolean();
            this.times = one(
                    new Times("arrival_s", this::seconds),
                    new Times("Start time (ms)", at -> String.valueOf(at)),
                    new Times("timestamp", at -> seconds(NEW_YEAR + at).replaceAll("[.,](?=.*[.,])", "")),
                    new Times("timeStamp", at -> String.valueOf(NEW_YEAR + at)),
                    new Times("Datetime", at -> date("yyyy-MM-dd HH:mm:ss.SSS", at)),
                    new Times("START", at -> date("yyyy-MM-dd'T'HH:mm:ss.SSSXXX", at)),
                    new Times("date", at -> date("dd.MM.yyyy HH:mm:ss,SSS", at)),
                    new Times("time_mdy", at -> date("M/d/yyyy h:mm:ss.SSS a", at)));
        }

        @SafeVarargs
        private <T> T one(T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        private static String date(String pattern, long at) {
            return DateTimeFormatter.ofPattern(pattern, Locale.US)
                    .format(Instant.ofEpochMilli(NEW_YEAR + at)
                            .atOffset(ZoneOffset.ofHours(at % 2 == 0 && pattern.endsWith("X") ? 5 : 0)));
        }

        private String seconds(long millis) {
            String text = String.format(Locale.US, hasThousands ? "%,.3f" : "%.3f", millis / 1e3);
            return decimal == '.'
                    ? text
                    : text.replace('.', ';').replace(',', '.').replace(';', ',');
        }

        byte[] write(List<Request> requests) throws IOException {
            List<List<String>> rows = new ArrayList<>();
            for (Request each : requests) {
                rows.add(List.of(
                        "GET /",
                        times.write.apply(each.arrival),
                        "",
                        hasMilliseconds ? String.valueOf(each.service) : seconds(each.service)));
            }
            Collections.shuffle(rows, random);
            rows.add(random.nextInt(rows.size()), List.of());
            rows.add(0, List.of("path", times.name, "status", hasMilliseconds ? "Duration [ms]" : "service_s"));
            if (random.nextBoolean()) {
                rows.add(0, List.of("A title", "", "", ""));
            }
            List<Integer> order = new ArrayList<>(List.of(0, 1, 2, 3));
            Collections.shuffle(order, random);
            StringBuilder text = new StringBuilder("\ufeff");
            for (List<String> row : rows) {
                text.append(order.stream()
                                .filter(column -> !row.isEmpty())
                                .map(column -> cell(row.get(column)))
                                .collect(Collectors.joining(String.valueOf(separator))))
                        .append(lineEnd);
            }
            return compressed(text.toString().getBytes(charset));
        }

        private String cell(String text) {
            return isQuoted || text.indexOf(separator) >= 0 ? '"' + text + '"' : text;
        }

        private byte[] compressed(byte[] bytes) throws IOException {
            if (random.nextBoolean()) {
                return bytes;
            }
            ByteArrayOutputStream zipped = new ByteArrayOutputStream();
            try (OutputStream zip = new GZIPOutputStream(zipped)) {
                zip.write(bytes);
            }
            return zipped.toByteArray();
        }

        @Override
        public String toString() {
            return "separator " + separator + ", decimal " + decimal + ", " + times.name + ", " + charset;
        }
    }
}

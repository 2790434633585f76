package io.swell.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TraceReaderTest {

    private static final String LAW = "lognormal:mean=1s,cv=1";

    @TempDir
    private Path folder;

    private final List<String> warnings = new ArrayList<>();

    @BeforeEach
    void setUp() {
        warnings.clear();
    }

    private LoadedTrace load(byte[] bytes, String law, Map<String, String> columns, long seed) throws IOException {
        Path file = Files.write(folder.resolve("t.csv"), bytes);
        Optional<ServiceLaw> service = law.isEmpty() ? Optional.empty() : Optional.of(ServiceLaw.parse(law));
        return TraceFiles.read(
                List.of(file),
                new TraceOptions(new DeploymentId("it"), service, columns),
                new SplittableRandom(seed),
                warning -> warnings.add(warning.replace(file + ": ", "")));
    }

    private LoadedTrace load(String text, String law, Map<String, String> columns) throws IOException {
        return load(text.getBytes(StandardCharsets.UTF_8), law, columns, 1);
    }

    private Trace read(String text) throws IOException {
        return load(text, "", Map.of()).trace();
    }

    private static double[] arrivals(Trace trace) {
        return IntStream.range(0, trace.size()).mapToDouble(trace::arrival).toArray();
    }

    private static double[] services(Trace trace) {
        return IntStream.range(0, trace.size()).mapToDouble(trace::service).toArray();
    }

    /** Ways to write a minute with 1,200 requests of 0.2 s, and one with 600 of 1.5 s. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "time,requests,service_ms\n0,1200,200\n60,600,1500",
                "Time,Request rate,Avg latency\n2025-03-14 09:00:00,20 req/s,200 ms\n2025-03-14 09:01:00,10 req/s,1.50 s",
                "Time,Total requests,p99,mean (ms)\n1741942800000,1.20 K,900,200\n1741942860000,600,4000,1500",
                "Id,m1,m2\nLabel,RequestCount,TargetResponseTime\n2025/03/14 09:01:00,600,1.5\n2025/03/14 09:00:00,1200,0.2",
                "@timestamp per minute;Count of records;Average of duration_ms\n14.03.2025 09:00;1.200;200,0\n14.03.2025 09:01;600;1500,0",
                "timestamp [UTC];count_;avg_duration\n3/14/2025, 9:00:00.000 AM;1200;200.0001\n3/14/2025, 9:01:00.000 AM;600;1500",
                "_time,service,count,avg(response_time)\n2025-03-14T09:00:00.000+0100,shop,1200,0.2\n2025-03-14T09:01:00.000+0100,shop,600,1.5",
                "minute,Throughput (rpm),Response time in ms\n0,1200,200\n1,600,1500\n2,0,NaN\n3,0,#DIV/0!",
                "time,Requests (Sum),Server response time (Avg)\n0,600,\n30,600,200\n60,300,1500\n90,300,",
                "time,requests_total,latency_s\n0,5000,0.2\n60,6200,1.5\n120,6800,9"
            })
    void readsTheCountAndTheMeanTimeOfEachMinute(String table) throws IOException {
        Trace trace = load(table, "lognormal:cv=0", Map.of()).trace();

        assertThat(trace.size()).isEqualTo(1_800);
        for (int i = 0; i < trace.size(); i++) {
            assertThat((int) trace.arrival(i) / 60).isEqualTo(i / 1_200);
            assertThat(trace.service(i)).isCloseTo(i < 1_200 ? 0.2 : 1.5, within(1e-6));
        }
    }

    @Test
    void timesVaryAroundTheMeanOfTheirRowUnlessALawReplacesIt() throws IOException {
        String table = "time,requests,service_ms,cpu_ms\n0,9000,100,2\n0,1000,1100,12\n60,0,,";
        Trace trace = read(table);

        assertThat(trace.work()).isCloseTo(2_000, within(150.0));
        assertThat(trace.cpuWork()).isCloseTo(30, within(1e-6));
        assertThat(services(trace)).doesNotHaveDuplicates();
        assertThat(load(table, "lognormal:mean=1s,cv=0", Map.of()).trace().work())
                .isEqualTo(10_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"p95 latency (ms)", "sum(duration_ms)", "Max response time", "Total Average Response Time"})
    void takesNoOtherStatisticForTheMean(String name) {
        assertThatThrownBy(() -> read("time,requests," + name + "\n0,10,200\n60,10,200"))
                .hasMessageContaining("--service");
        assertThat(warnings).singleElement().asString().contains("--column service_ms=HEADER");
    }

    @Test
    void warnsIfTheRowsOfADashboardAreReadAsSingleRequests() throws IOException {
        read(IntStream.range(10, 30)
                .mapToObj(minute -> "2025-03-14 09:" + minute + ",500,80\n")
                .collect(Collectors.joining("", "time,orders,latency_ms\n", "")));

        assertThat(warnings).singleElement().asString().contains("60 s apart; --column requests=HEADER");
    }

    /** Ways to write requests at 0, 1.5 and 61.5 s that take 0.25, 2 and 1.234 s. */
    static Stream<Arguments> forms() {
        return Stream.of(
                Arguments.of("as documented", "arrival_s,service_s\n0,0.25\n1.5,2\n61.5,1.234\n"),
                Arguments.of("cut out of a day", "arrival_s,service_s\n50400,0.25\n50401.5,2\n50461.5,1.234\n"),
                Arguments.of("in order of completion", "arrival_s,service_s\n0,0.25\n61.5,1.234\n1.5,2\n"),
                Arguments.of(
                        "quotes, no final line end", "\"arrival_s\",\"service_s\"\n\"0\",\"0.25\"\n1.5,2\n61.5,1.234"),
                Arguments.of("old line ends", "arrival_s,service_s\r0,0.25\r1.5,2\r61.5,1.234\r"),
                Arguments.of("blank rows", "\n\narrival_s,service_s\n0,0.25\n\n , \n1.5,2\n61.5,1.234\n,,,\n\n"),
                Arguments.of("German Excel", "arrival_s;service_s\r\n0,0;0,25\r\n1,5;2\r\n61,5;1,234\r\n"),
                Arguments.of("a hint for Excel", "sep=;\narrival_s;service_s\n0;0.25\n1.5;2\n61.5;1.234\n"),
                Arguments.of(
                        "a title and a unit row", "Load of May\n\nTime;Service\ns;s\n0;0,25\n1,5;2,0\n61,5;1,234\n"),
                Arguments.of(
                        "other columns, another order",
                        "status,Service (ms),ARRIVAL_S\n200,250,0\n200,2000,1.5\n500,1234,61.5"),
                Arguments.of("pandas with its index", ",arrival_s,service_s\n0,0.0,0.25\n1,1.5,2.0\n2,61.5,1.234\n"),
                Arguments.of(
                        "R's write.table",
                        "\"arrival_s\" \"service_s\"\n\"1\" 0 0.25\n\"2\" 1.5 2\n\"3\" 61.5 1.234\n"),
                Arguments.of(
                        "Markdown",
                        "| arrival_s | service_s |\n|---|---|\n| 0 | 0.25 |\n| 1.5 | 2 |\n| 61.5 | 1.234 |"),
                Arguments.of("a header in between", "t,took_s\n0,0.25\n1.5,2\nt,took_s\n61.5,1.234\n"),
                Arguments.of("epoch seconds", "ts,duration_s\n1765980000,0.25\n1765980001.5,2\n1765980061.5,1.234\n"),
                Arguments.of(
                        "epoch nanoseconds",
                        "ts,duration_us\n1765980000000000000,250000\n1765980001500000000,2000000\n1765980061500000000,1234000"),
                Arguments.of(
                        "JMeter",
                        "timeStamp,elapsed,label,responseCode,Latency\n1765980000000,250,\"GET, all\",200,7\n1765980001500,2000,a,200,7\n1765980061500,1234,a,200,7\n"),
                Arguments.of(
                        "ISO 8601",
                        "start,end\n2024-02-29T23:59:00Z,2024-02-29T23:59:00.25Z\n2024-03-01T00:59:01.5+01:00,2024-02-29T23:59:03.5Z\n2024-02-29 18:30:01.5-0530,2024-03-01T00:00:02.734Z\n"),
                Arguments.of(
                        "days and months in German",
                        "Datetime;duration_s\n29.02.2024 23:59:00;0,25\n29.02.2024 23:59:01,5;2\n01.03.2024 00:00:01,5;1,234\n"),
                Arguments.of(
                        "days and months in English",
                        "date,duration_s\n\"2/29/2024 11:59:00 PM\",0.25\n\"2/29/2024 11:59:01.5 PM\",2\n\"3/1/2024 12:00:01.5 AM\",1.234\n"),
                Arguments.of(
                        "Kibana",
                        "\"@timestamp\",duration_s\n\"Feb 29, 2024 @ 23:59:00.000\",0.25\n\"Feb 29, 2024 @ 23:59:01.500\",2\n\"Mar 1, 2024 @ 00:00:01.500\",1.234\n"),
                Arguments.of("times of day alone", "date,duration_s\n09:59:00,0.25\n09:59:01.5,2\n10:00:01.5,1.234\n"),
                Arguments.of(
                        "times of day past midnight",
                        "time,duration_s\n23:59:00,0.25\n23:59:01.5,2\n00:00:01.5,1.234\n"),
                Arguments.of("numpy", "# arrival_s service_s\n0.0e+00 2.5e-01\n1.5e+00 2.0e+00\n6.15e+01 1.234e+00\n"),
                Arguments.of(
                        "date and time apart",
                        "Date;Time;Service (s)\n31.01.2024;23:59:00;0,25\n31.01.2024;23:59:01,5;2\n01.02.2024;0:00:01,5;1,234"),
                Arguments.of(
                        "psql",
                        " arrival_s | service_s \n-----------+-----------\n  0 | 0.25\n 1.5 | 2\n 61.5 | 1.234\n(3 rows)\n"),
                Arguments.of("ends and durations", "end_timestamp,duration_s\n0.25,0.25\n3.5,2\n62.734,1.234\n"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("forms")
    void readsTheSameRequestsFrom(String form, String text) throws IOException {
        Trace trace = read(text);

        assertThat(arrivals(trace)).containsExactly(0, 1.5, 61.5);
        assertThat(services(trace)).containsExactly(new double[] {0.25, 2, 1.234}, within(1e-12));
        assertThat(warnings).allMatch(warning -> warning.endsWith("(3 rows)") || form.startsWith("a title"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsWhatExcelSavesWithAByteOrderMark(Charset charset) throws IOException {
        byte[] table = "\ufeffarrival_s;service_s;Größe\r\n3;0,25;ä\r\n4;1,5;ö\r\n".getBytes(charset);

        assertThat(services(load(table, "", Map.of(), 1).trace())).containsExactly(0.25, 1.5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50_000})
    void refusesBytesThatAreNotUtf8(int rowsBefore) {
        String table = "arrival_s;service_s\n" + "1;2\n".repeat(rowsBefore) + "1\u00a0000;2\n";

        assertThatThrownBy(() -> load(table.getBytes(StandardCharsets.ISO_8859_1), "", Map.of(), 1))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("t.csv must be text in UTF-8");
    }

    @Test
    void readsUtf16AndGzip() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write("\ufeffarrival_s\tservice_s\r\n3\t2\r\n".getBytes(StandardCharsets.UTF_16LE));
        }

        assertThat(services(load(bytes.toByteArray(), "", Map.of(), 1).trace())).containsExactly(2);
        assertThatThrownBy(() -> load(Arrays.copyOf(bytes.toByteArray(), 30), "", Map.of(), 1))
                .isInstanceOf(BadInput.class)
                .hasMessageEndingWith("t.csv must be complete and valid gzip, was: damaged or cut off");
    }

    @Test
    void refusesDamageAnywhereInALargeFile() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SplittableRandom random = new SplittableRandom(1);
        try (OutputStream zip = new GZIPOutputStream(bytes)) {
            zip.write("arrival_s,service_s\n".getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < 50_000; i++) {
                zip.write((i + "," + random.nextDouble() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }

        assertThatThrownBy(() -> load(Arrays.copyOf(bytes.toByteArray(), bytes.size() - 1_000), "", Map.of(), 1))
                .isInstanceOf(BadInput.class)
                .hasMessageEndingWith("t.csv must be complete and valid gzip, was: damaged or cut off");
        assertThatThrownBy(() -> read("\n".repeat(200_000)))
                .isInstanceOf(BadInput.class)
                .hasMessageEndingWith("was: an empty file");
    }

    @Test
    void readsAPipe() throws Exception {
        Path pipe = folder.resolve("pipe");
        Process made;
        try {
            made = new ProcessBuilder("mkfifo", pipe.toString()).start();
        } catch (IOException e) {
            made = Assumptions.abort("skipped: no mkfifo here");
        }
        assertThat(made.waitFor()).isZero();
        CompletableFuture<Path> written = CompletableFuture.supplyAsync(() -> write(pipe, "start,service_s\n3,2\n"));

        LoadedTrace loaded = TraceFiles.read(
                List.of(pipe),
                new TraceOptions(new DeploymentId("it"), Optional.empty(), Map.of()),
                new SplittableRandom(1),
                warnings::add);

        assertThat(services(loaded.trace())).containsExactly(2);
        assertThat(written.get(10, TimeUnit.SECONDS)).isEqualTo(pipe);
    }

    private static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void tokensBecomeServiceTimes() throws IOException {
        Trace trace = read("""
                TIMESTAMP,ContextTokens,GeneratedTokens
                2023-11-16 18:17:03.9799600,4808,10
                2023-11-16 18:17:04.0319600,3180,8
                """);

        assertThat(arrivals(trace)).containsExactly(0, 0.052);
        assertThat(trace.service(0)).isCloseTo(4808 * 0.0005 + 10 * 0.03, within(1e-12));
    }

    @Test
    void ignoresATotalWithAWarning() throws IOException {
        assertThat(read("start,service_s\n1,2\n2,3\nTotal,5\n").size()).isEqualTo(2);
        assertThat(warnings).containsExactly("ignored the last line, which has no time: Total");
    }

    @Test
    void spreadsCountsOverTheStepBetweenRows() throws IOException {
        LoadedTrace minutes = load("minute,requests\n600,0\n601,600\n602,600\n605,600\n", LAW, Map.of());

        assertThat(minutes.reading()).isEqualTo("counts per 60 s, spread evenly");
        assertThat(arrivals(minutes.trace())).hasSize(1_800).isSorted();
        for (double second : new double[] {0, 30, 60, 90, 240, 270}) {
            assertThat(Arrays.stream(arrivals(minutes.trace())).filter(at -> at >= second && at < second + 30))
                    .as("half a minute from %s s", second)
                    .hasSizeBetween(240, 360);
        }
    }

    @Test
    void secondsWithoutRequestsMayBeLeftOut() throws IOException {
        Trace trace =
                load("second,requests\n3,1000\n4,0\n6,2\n7,1\n", LAW, Map.of()).trace();

        assertThat(trace.size()).isEqualTo(1_003);
        assertThat(trace.arrival(0)).isBetween(0.0, 0.1);
        assertThat(trace.arrival(999)).isBetween(0.9, 1.0);
        assertThat(trace.arrival(1000)).isBetween(3.0, 4.0);
    }

    @Test
    void fractionsOfRequestsAddUp() throws IOException {
        String rates = "timestamp,rps\n0,0.3\n10,0.3\n20,NaN\n30,\n40,0.4\n";

        LoadedTrace loaded = load(rates, LAW, Map.of());

        assertThat(loaded.reading()).isEqualTo("a rate for each 10 s, spread evenly");
        assertThat(warnings).containsExactly("line 4 has no rps; rows like it count as no requests");
        assertThat(loaded.trace().size()).isEqualTo(10);
        assertThat(load("minute,requests/min\n0,0.5\n1,0.5\n2,4", LAW, Map.of())
                        .trace()
                        .size())
                .isEqualTo(5);
    }

    /** Monitoring may write a row for each process. */
    @Test
    void countsOfTheSameTimeAddUp() throws IOException {
        Trace trace = load("time,pod,requests\n0,a,3\n0,b,4\n60,a,5\n60,b,6\n", LAW, Map.of())
                .trace();

        assertThat(Arrays.stream(arrivals(trace)).filter(at -> at < 60)).hasSize(7);
        assertThat(trace.size()).isEqualTo(18);
        assertThat(warnings).containsExactly("several rows have the same time; their requests add up");
    }

    /** 46095.375 is 9 o'clock on 14 March 2026. */
    @Test
    void warnsIfTimesMayBeDayNumbersOfASpreadsheet() throws IOException {
        read("start,service_s\n46095.375,1\n46095.3757,1\n");
        assertThat(warnings)
                .containsExactly(
                        "the times are read as seconds, and all are within 0.001 s; if they are day numbers of a"
                                + " spreadsheet, give their column a date format");

        warnings.clear();
        read("start,service_s\n50400,1\n50460,1\n");
        assertThat(warnings).isEmpty();
    }

    @Test
    void countsDayNumbersOfASpreadsheetFromItsOrigin() throws IOException {
        String text = "date,service_s\n45246.75,1\n45247.5,1\n";
        Trace trace = load(text, "", Map.of("time_days", "date")).trace();

        assertThat(Instant.ofEpochMilli(trace.startMillis())).isEqualTo("2023-11-16T18:00:00Z");
        assertThat(arrivals(trace)).containsExactly(0, 64_800);
        assertThat(read("day,service_s\n3,1\n").startMillis()).isEqualTo(3 * 86_400_000L);
    }

    /** A Prometheus range may hold rates or increases. */
    @Test
    void warnsIfAValueMayBeACountOrARate() throws IOException {
        String range = "timestamp,value\n1765980000,4\n1765980015,4\n";

        assertThat(load(range, LAW, Map.of()).trace().size()).isEqualTo(120);
        assertThat(warnings)
                .containsExactly(
                        "value is read as requests per second; --column requests=value takes it as the requests of"
                                + " 15 s");
        warnings.clear();
        assertThat(load(range, LAW, Map.of("requests", "value")).trace().size()).isEqualTo(8);
        assertThat(warnings).isEmpty();
    }

    @Test
    void warnsHowItReadsADurationWithoutAUnit() throws IOException {
        String text = "start,duration\n0,250\n1,2000\n";

        assertThat(services(read(text))).containsExactly(0.25, 2);
        assertThat(warnings)
                .containsExactly("duration is read as milliseconds; --column service_s=duration takes it as seconds");
        assertThat(services(load(text, "", Map.of("service_s", "duration")).trace()))
                .containsExactly(250, 2000);
    }

    @Test
    void warnsHowItReadsANumberThatMayHaveAThousandsSeparator() throws IOException {
        assertThat(services(read("start;service_s\n0;1,234\n"))).containsExactly(1.234);
        assertThat(warnings).containsExactly("1,234 is read as 1.234; write 1234 if that is meant");
        warnings.clear();
        assertThat(services(read("start;service_ms\n0;1.234\n1;987\n"))).containsExactly(1.234, 0.987);
        assertThat(warnings).containsExactly("1.234 is read as 1234; write 1.234 if that is meant");
    }

    /** The last row has no two dates, but seconds. */
    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource({
        "202401311859, 202401311900, 2024-01-31T18:59:00Z, 60 s",
        "20240131185903, 20240131190003, 2024-01-31T18:59:03Z, 60 s",
        "20240131, 20240201, 2024-01-31T00:00:00Z, 86400 s",
        "20240131, 20240132, 1970-08-23T06:15:31Z, second"
    })
    void readsDatesThatAreDigitsAlone(String first, String second, Instant start, String step) throws IOException {
        LoadedTrace loaded = load("time,requests\n" + first + ",9\n" + second + ",9\n", LAW, Map.of());

        assertThat(Instant.ofEpochMilli(loaded.trace().startMillis())).isEqualTo(start);
        assertThat(loaded.reading()).isEqualTo("counts per " + step + ", spread evenly");
    }

    @Test
    void aUnitSaysThatDigitsAreNoDate() throws IOException {
        assertThat(load("time_s,requests\n20240131,9\n", LAW, Map.of()).trace().startMillis())
                .isEqualTo(20_240_131_000L);
    }

    @Test
    void refusesDatesIfTheOrderOfDayAndMonthIsUnclearAndMatters() throws IOException {
        assertThat(arrivals(read("time,service_s\n01/02/2024 10:00:00.5,1\n01/02/2024 10:00:01,1\n")))
                .containsExactly(0, 0.5);
        String days = "time,service_s\n01/02/2024 10:00:00.5,1\n02/02/2024 10:00:00.5,1\n";

        assertThatThrownBy(() -> read(days))
                .hasMessageEndingWith(
                        "t.csv:3: time may begin with the day or with the month; --column time_dmy=time or"
                                + " time_mdy=time says which, was: 02/02/2024 10:00:00.5");
        assertThat(arrivals(load(days, "", Map.of("time_dmy", "time")).trace())).containsExactly(0, 86_400);
        assertThat(arrivals(load(days, "", Map.of("time_mdy", "time")).trace())).containsExactly(0, 31 * 86_400);
    }

    /** An access log has the second of a request, and a spreadsheet may have only the minute. */
    @Test
    void spreadsRequestsWithinTheResolutionOfTheirTimes() throws IOException {
        String text = IntStream.range(0, 2_000)
                .mapToObj(i -> String.format(
                        Locale.ROOT,
                        "10.0.0.1 - - [29/Feb/2024:23:59:%02d +0000] \"GET /a?b=\\\"c\\\" HTTP/1.1\" 200 12\n",
                        i / 100))
                .collect(Collectors.joining());

        LoadedTrace loaded = load(text, LAW, Map.of());

        assertThat(loaded.reading()).endsWith(", spread evenly within each second");
        assertThat(arrivals(loaded.trace())).hasSize(2_000).isSorted().doesNotHaveDuplicates();
        assertThat(loaded.trace().arrival(1_999)).isBetween(19.5, 20.0);
    }

    /** nginx writes a line when the request has ended. */
    @Test
    void calculatesArrivalsFromLogTimesAndDurations() throws IOException {
        Trace trace = read(
                "msec,request_time,status\n1765980000.250,0.250,200\n1765980003.500,2.000,200\n1765980062.734,1.234,200\n");

        assertThat(arrivals(trace)).containsExactly(0, 1.5, 61.5);
        assertThat(warnings)
                .containsExactly(
                        "request_time is read as seconds; --column service_ms=request_time takes it as milliseconds");
    }

    @Test
    void takesLogTimesAsArrivalsWhereDurationsAreMissing() throws IOException {
        assertThat(arrivals(load("msec\n1765980000.25\n1765980003.5\n", LAW, Map.of())
                        .trace()))
                .containsExactly(0, 3.25);
        assertThat(load("time_local,requests,request_time\n10:00:00,3,0.2\n10:00:01,2,0.3\n", LAW, Map.of())
                        .trace()
                        .size())
                .isEqualTo(5);
    }

    /** On this day clocks in Berlin went back from 03:00 to 02:00. */
    @Test
    void readsAccessLogsInTheTimeZoneOfTheServer() throws IOException {
        Trace trace = load("""
                        10.0.0.1 - - [27/Oct/2024:02:30:00 +0200] "GET /a HTTP/1.1" 200 12
                        10.0.0.1 - - [27/Oct/2024:02:30:00 +0100] "GET /b HTTP/1.1" 200 12
                        10.0.0.1 - - [27/Oct/2024:02:30:01 +0100] "GET /c HTTP/1.1" 200 12
                        """, LAW, Map.of()).trace();

        assertThat(Instant.ofEpochMilli(trace.startMillis())).isEqualTo("2024-10-27T00:30:00Z");
        assertThat(arrivals(trace)).containsExactly(0, 3_600, 3_601);
    }

    @Test
    void drawsServiceTimesFromTheDistribution() throws IOException {
        String law = "lognormal:mean=200ms,cv=0.5";
        Trace trace = load("second,requests\n0,200000\n", law, Map.of()).trace();
        double mean = trace.work() / trace.size();
        double squares = Arrays.stream(services(trace))
                .map(each -> (each - mean) * (each - mean))
                .sum();

        assertThat(mean).isCloseTo(0.2, within(0.002));
        assertThat(Math.sqrt(squares / trace.size()) / mean).isCloseTo(0.5, within(0.01));
    }

    @Test
    void theSameSeedGivesTheSameTrace() throws IOException {
        byte[] text = "second,requests\n0,50".getBytes(StandardCharsets.UTF_8);

        assertThat(arrivals(load(text, LAW, Map.of(), 3).trace()))
                .isEqualTo(arrivals(load(text, LAW, Map.of(), 3).trace()))
                .isNotEqualTo(arrivals(load(text, LAW, Map.of(), 4).trace()));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
                    ``                                !:1: header must name the columns, such as arrival_s,service_s
                    1,2;3,4                           !was: 1,2
                    arrival_s,service_s               ! must have a request, was: none
                    arrival_s,service_s;1             !:2: service_s is empty and must be a number
                    arrival_s,service_s;x1,1          !:2: arrival_s must be a number, was: x1
                    arrival_s,service_s;-1,1          !:2: arrival_s must be a time, at least 0, was: -1
                    arrival_s,service_s;1,-1          !:2: service_s must be from 0 to 1000000 s, was: -1
                    arrival_s,service_s;1,NaN;2,1     !:2: service_s must be a number, was: NaN
                    arrival_s,service_s;1,1e999999999 !:2: service_s must be from 0 to 1000000 s, was: 1e999999999
                    arrival_s,service_s;1e999999999,1 !:2: arrival_s must be a time, at least 0, was: 1e999999999
                    arrival_s,service_s;1e-999999999,1;1,1d !:3: service_s must be a number, was: 1d
                    arrival_s,service_s;0,1;2e8,1     !:3: arrival_s must be within 100000000 s of the first line's, was: 2e8
                    arrival_s,service_s;0,072,0,19    !:2: line must have the 2 columns of the header; a number with a comma needs quotes, was: 0,072,0,19
                    start,end;2,1                     !:2: end must be from 0 to 1000000 s after the start, was: 1
                    start,service_s;10:00:00,1;2024-13-01T10:00:00,1 !:3: start must be a date and time, such as 2024-01-31T18:17:03.5Z
                    start,service_s;17:04.0,1         !:2: start must be a date and time, such as 2024-01-31T18:17:03.5Z, was: 17:04.0
                    timestamp,service_s;1.76598E+12,1 !:2: timestamp must have all of its digits, which a spreadsheet may have left out, was: 1.76598E+12
                    timestamp,service_s;45246.761851,1 !:2: timestamp may count seconds or, as Excel does, days; --column time_s=timestamp or time_days=timestamp says which
                    second,requests;0,1               !--service is missing and must be given for a trace without service times
                    """)
    void errorsNameLineRuleAndValue(String text, String expected) {
        assertThatThrownBy(() -> read(text.replace(";", "\n")))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining(expected);
    }

    @Test
    void refusesBinaryFiles() {
        byte[] workbook = {'P', 'K', 3, 4, 20, 0, 6, 0};

        assertThatThrownBy(() -> load(workbook, "", Map.of(), 1))
                .hasMessageEndingWith("t.csv:1: table must be text (CSV), was: a workbook or a ZIP archive");
        assertThatThrownBy(() -> load(new byte[] {'a', 0, 7}, "", Map.of(), 1))
                .hasMessageEndingWith("t.csv:1: table must be text (CSV), was: binary data");
    }

    @Test
    void refusesQuotesThatNeverEnd() {
        assertThatThrownBy(() -> read("start,service_s\n0,1\n1,\"" + "2\n3,4\n".repeat(200_000)))
                .hasMessageEndingWith("t.csv:3: line must end the quotes that it begins, was: open quotes");
    }

    @Test
    void readsAHeaderOfAnyUsualWidth() throws IOException {
        String others = IntStream.range(0, 40_000)
                .mapToObj(pod -> ",\"up{pod=\"\"api-" + pod + "\"\"}\"")
                .collect(Collectors.joining());
        String zeros = ",0".repeat(40_000);

        LoadedTrace trace = load(
                "arrival_s" + others + ",took\n1" + zeros + ",0.5\n2" + zeros + ",0.75\n",
                "",
                Map.of("service_s", "took"));

        assertThat(services(trace.trace())).containsExactly(0.5, 0.75);
    }

    @Test
    void saysThatALineOrACellIsTooLong() {
        assertThatThrownBy(() -> read("column,".repeat(700_000)))
                .hasMessageContaining("t.csv:1: line must have at most 4194304 characters, was: column,column,");
        assertThatThrownBy(() -> read("arrival_s,service_s\n0,1\n1," + "1".repeat(3_000_000) + "\n"))
                .hasMessageEndingWith("t.csv:3: line must have at most 1048576 characters in a cell, was: more");
    }

    /** The quotes would contain the rest of the table. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            value = {
                "arrival_s,service_s,agent;0,1,a;1,1,\"b;2,1,c;3,1,d ! 3",
                "arrival_s,service_s,agent;0,1,\"a;b\";;1,1,\"b;2,1,c ! 5",
                "Load of May;;arrival_s,service_s,agent;0,1,\"a;1,1,b ! 4",
                "arrival_s\tservice_s\tagent;0\t1\t\"a;1\t1\tb ! 2"
            })
    void refusesQuotesThatTheFileLeavesOpen(String text, int line) {
        assertThatThrownBy(() -> read(text.replace(';', '\n')))
                .hasMessageEndingWith("t.csv:" + line + ": line must end the quotes that it begins, was: open quotes");
    }

    /** A log is copied while its server writes. */
    @Test
    void readsAnAccessLogWithAHalfWrittenLastLine() throws IOException {
        String line = "10.0.0.1 - - [29/Feb/2024:23:59:01 +0000] \"GET /a HTTP/1.1\" 200 12\n";

        assertThat(load(line + line.substring(0, 50), LAW, Map.of()).trace().size())
                .isEqualTo(2);
    }

    @Test
    void refusesAnUnknownColumn() {
        assertThatThrownBy(() -> load("start,service_s\n1,1\n", "", Map.of("service_ms", "took")))
                .hasMessage("--column must name one of the columns start, service_s, was: took");
    }

    @Test
    void refusesMoreRequestsThanThereIsMemoryFor() {
        byte[] rows = "start,service_s\n1,1\n2,1\n3,1\n".getBytes(StandardCharsets.UTF_8);
        TraceOptions options = new TraceOptions(new DeploymentId("it"), Optional.empty(), Map.of());
        TraceReader reader =
                new TraceReader("t.csv", options, new RequestLimit(2), new SplittableRandom(1), warnings::add);

        assertThatThrownBy(() -> reader.read(new ByteArrayInputStream(rows)))
                .hasMessage("t.csv must have at most 2 requests to fit into memory; give Java more by"
                        + " SWELL_JAVA_OPTS=-Xmx1g, or cut the trace, was: 3");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "",
                "normal",
                "200",
                "0ms",
                "200ms,cv=1",
                "lognormal:mean=1,cv=1",
                "lognormal:mean=0s,cv=1",
                "lognormal:mean=1s,cv=-1",
                "lognormal:cv=1,mean=1s",
                "lognormal:mean=1s",
                "lognormal:mean=99999999s,cv=1",
                "lognormal:mean=1s,cv=1x"
            })
    void refusesAnUnknownDistribution(String text) {
        assertThatThrownBy(() -> ServiceLaw.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("must be a time such as 200ms, or lognormal:mean=TIME,cv=NUMBER");
    }

    @ParameterizedTest
    @CsvSource({"200ms, 0.2", "1.5s, 1.5", "2m, 120"})
    void aTimeAloneIsThatOfEveryRequest(String text, double seconds) {
        ServiceLaw law = ServiceLaw.parse(text);
        SplittableRandom random = new SplittableRandom(1);

        assertThat(List.of(law.draw(random), law.draw(random)))
                .allSatisfy(drawn -> assertThat(drawn).isCloseTo(seconds, within(1e-9)));
    }

    /** Each request arrived at 08:15:30 UTC and took 2 s. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "::1 - - [05/Jun/2025:10:15:32 +0200] \"GET /a HTTP/2.0\" 200 7 \"-\" \"Bot 9.999 (x)\" 2.000 1.998",
                "::1 - - [05/Jun/2025:08:15:32 +0000] \"GET /a HTTP/2.0\" 200 7 \"-\" \"x\" uct=\"0.001\" rt=\"2.000\"",
                "::1 - - [05/Jun/2025:08:15:32 +0000] \"GET /?a= HTTP/1.1\" 200 7 \"-\" \"x\" 81 2.000 [shop-80] [] 10.1.2.100:80 7 1.999 200 f3",
                "shop:443 ::1 - ann [05/Jun/2025:08:15:30 +0000] \"GET /a HTTP/1.1\" 304 - \"-\" \"a \\\" 1.234 b\" 2000000",
                "::1 - - [05/Jun/2025:08:15:30 +0000] \"GET /a HTTP/1.1\" 200 7 \"-\" \"-\" 41 \"shop@docker\" \"http://10.0.0.2\" 2000ms",
                "[2025-06-05T08:15:30.000Z] \"GET /a HTTP/2\" 503 UF 0 91 2000 - \"-\" \"x\" \"id\" \"shop\" \"10.0.0.2:80\"",
                "[2025-06-05T08:15:30.000Z] \"GET /a HTTP/2\" 200 - via_upstream - \"-\" 0 91 2000 1999 \"-\" \"x\"",
                "h2 2025-06-05T08:15:32.000000Z app/a/1 10.0.0.1:9 10.0.0.2:80 0.5 1.5 0.0 200 200 1 2 \"GET / HTTP/2.0\"",
                "h2 2025-06-05T08:15:32Z app/a/1 10.0.0.1:9 - -1 -1 -1 504 - 1 2 \"GET /\" 0 2025-06-05T08:15:30Z \"forward\"",
                "10.0.0.1:9 [05/Jun/2025:08:15:30.000] in~ shop/a 10/700/1/1990/2710 200 7 - - ---- 1/1/0/0/0 0/3 \"GET /\"",
                "{\"time_iso8601\":\"2025-06-05T10:15:32+02:00\",\"request_time\":\"2.000\"}",
                "{\"start_time\":\"2025-06-05T08:15:30.000Z\",\"duration\":\"2000\"}",
                "{\"time\":\"2025-06-05T08:15:32.000Z\",\"request_time\":2.000000,\"uri\":\"/shop/echo\",\"status\":200,\"complete\":true}",
                "{\"ts\":1749111332.0,\"duration\":2}",
                "{\"StartLocal\":\"2025-06-05T04:15:30-04:00\",\"Duration\":2000000000}"
            })
    void readsArrivalAndDurationFromAccessLogsAndSkipsOtherLines(String line) throws IOException {
        Trace trace = read(
                "server started\r\n" + line + "\r\n\n{\"ts\":1749111333,\"msg\":\"bye\"}\n" + line.substring(0, 19));

        assertThat(Instant.ofEpochMilli(trace.startMillis())).isEqualTo("2025-06-05T08:15:30Z");
        assertThat(services(trace)).containsExactly(2);
        assertThat(warnings).anyMatch(warning -> warning.matches("skipped 3 of 5 lines .* the first is line 1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arrival,duration\n0 s,0.072 s\n1500 ms,250ms\n1 min,1.5 MIN\n2 min,0",
                "arrival_s;duration_ms\n0;0,072\u00a0s\n1,5;250\n60;1m30s\n120;0 µs",
                "arrival_s,latency\n0,\"72,000 μs\"\n1.5,0.25 seconds\n60,1m 30s\n120,0ns"
            })
    void readsTheUnitOfEachCell(String table) throws IOException {
        Trace trace = read(table);

        assertThat(arrivals(trace)).containsExactly(0, 1.5, 60, 120);
        assertThat(services(trace)).containsExactly(new double[] {0.072, 0.25, 90, 0}, within(1e-12));
        assertThat(warnings).isEmpty();
    }

    @Test
    void cellsCanSayThatTheyAreRates() throws IOException {
        assertThat(load("second,requests\n0,2 req/s\n10,30/min\n20,1 rps\n", LAW, Map.of())
                        .trace()
                        .size())
                .isEqualTo(35);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"7|must have a unit", "7 kB|must be a number", "7 req/s|must be a time"})
    void doesNotGuessTheUnitOfACell(String cell, String rule) {
        assertThatThrownBy(() -> read("arrival_s,duration\n0,72 ms\n1," + cell))
                .hasMessageContaining(":3: duration " + rule);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0,#", "#,1", "0,# ms", "0,\"1,#\"", "0,1e99999999", "1e99999999,1"})
    void refusesNumbersOfAMillionDigits(String row) {
        String table = "arrival_s,service_s\n" + (row.replace("#", "7".repeat(1_000_000)) + "\n").repeat(3);

        assertThatThrownBy(() -> read(table)).isInstanceOf(BadInput.class).hasMessageContaining(":2: ");
    }

    @Test
    void aLawReplacesTheDurationsOfALog() throws IOException {
        LoadedTrace loaded = load("{\"ts\":1749111332,\"duration\":2}", "lognormal:mean=1s,cv=0", Map.of());

        assertThat(services(loaded.trace())).containsExactly(1);
        assertThat(loaded.hasService()).isFalse();
    }

    @Test
    void recognisesARunningTotalWithARestart() throws IOException {
        String table = IntStream.range(0, 100)
                .mapToObj(i -> (1_749_111_300 + 10 * i) + "," + (i < 60 ? 900 + 7 * i : 7 * (i - 59)))
                .collect(Collectors.joining("\n", "time,hits\n", ""));

        assertThat(load(table, LAW, Map.of()).trace().size()).isEqualTo(99 * 7);
        assertThat(warnings)
                .containsExactly("hits is read as a running total; --column requests=hits takes it as counts");
        assertThat(load(table, LAW, Map.of("requests", "hits")).trace().size()).isGreaterThan(60 * 900);
    }

    @Test
    void sharesTheRequestsOfAMissedReading() throws IOException {
        Trace trace = load("second,requests_total\n0,5000000000\n10,5000000004\n20,\n30,5000000012\n", LAW, Map.of())
                .trace();

        assertThat(Arrays.stream(arrivals(trace)).mapToInt(at -> (int) at / 10))
                .containsExactly(0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2);
    }
}

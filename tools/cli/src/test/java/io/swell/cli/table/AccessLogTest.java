package io.swell.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.swell.shared.id.DeploymentId;
import io.swell.shared.text.Json;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.RequestLimit;
import io.swell.simulator.trace.ServiceLaw;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which time a log covers, and what may surround its lines. */
class AccessLogTest {

    private static final long BEGIN = Instant.parse("2025-06-05T12:00:00Z").getEpochSecond();
    private static final String WRITTEN = "2025-06-05T12:00:00.123456789Z";

    private enum Server {
        NGINX,
        APACHE,
        ENVOY,
        ALB,
        HAPROXY,
        CADDY,
        ENVOY_JSON;

        /** A request that arrived at this second of the log and took so many. */
        String line(long arrival, long seconds) {
            long end = arrival + seconds;
            return switch (this) {
                case NGINX -> combined(end) + " " + seconds + ".000";
                case APACHE -> combined(arrival) + " " + seconds * 1_000_000;
                case ENVOY -> "[" + at(arrival) + "] \"GET / HTTP/2\" 200 - 0 9 " + seconds * 1_000 + " - \"-\"";
                case ALB ->
                    "h2 " + at(end) + " app/a/1 10.0.0.1:9 10.0.0.2:80 0 " + seconds + " 0 200 200 1 2 \"GET /\"";
                case HAPROXY -> "10.0.0.1:9 [" + common(arrival) + ".000] in a/b 0/0/0/1/" + seconds * 1_000 + " 200 7";
                case CADDY -> "{\"ts\":" + (BEGIN + end) + ",\"duration\":\"" + seconds * 1_000 + "ms\"}";
                case ENVOY_JSON -> "{\"start_time\":\"" + at(arrival) + "\",\"duration\":" + seconds * 1_000 + "}";
            };
        }

        /** Two requests of 2 s in each second. */
        List<String> log(int from, int to) {
            return new ArrayList<>(IntStream.range(2 * from, 2 * to)
                    .mapToObj(i -> line(i / 2, 2))
                    .toList());
        }
    }

    private final List<String> warnings = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void aConnectionFromHoursBeforeIsPlayedFromTheFirstLineOn(Server server) throws IOException {
        List<String> log = server.log(0, 300);
        log.add(200, server.line(-20_000, 20_100));

        Trace trace = read(log, "");

        assertThat(trace.size()).isEqualTo(601);
        assertThat(trace.startMillis() / 1e3).isCloseTo((double) BEGIN, within(1.0));
        assertThat(trace.work()).isCloseTo(600 * 2 + 100, within(1.0));
        assertThat(warnings)
                .anyMatch(it -> it.matches("log: 1 request began up to 20,00\\d s before the first line.*"));
    }

    @Test
    void soIsOneInALogWithoutDurations() throws IOException {
        List<String> log = new ArrayList<>(
                IntStream.range(0, 300).mapToObj(AccessLogTest::combined).toList());
        log.add(100, combined(-20_000));

        Trace trace = read(log, "lognormal:mean=1s,cv=0");

        assertThat(trace.arrival(300)).isCloseTo(299, within(2.0));
    }

    @Test
    void soIsOneInATableOfEnds() throws IOException {
        Trace trace = read(List.of("end,duration_s", "9001,1", "9002,1", "9003,8000", "9004,1"), "");

        assertThat(IntStream.range(0, 4).mapToDouble(trace::arrival)).containsExactly(0.0, 0.0, 1.0, 3.0);
        assertThat(trace.work()).isEqualTo(6);
    }

    @Test
    void aCompleteLogKeepsAllItsWorkInAnyOrder() throws IOException {
        long seed = new SplittableRandom().nextLong();
        Random random = new Random(seed);
        for (int typical : new int[] {1, 20, 600}) {
            List<String> log = new ArrayList<>();
            long work = 0;
            for (int i = 0; i < 200; i++) {
                int seconds = typical + random.nextInt(typical);
                log.add(Server.CADDY.line(random.nextInt(100 * typical), seconds));
                work += seconds;
            }
            Collections.shuffle(log, random);

            assertThat(read(log, "").work()).as("seed %d", seed).isEqualTo((double) work);
            assertThat(warnings).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void namesAGapThatMayBeAMissingFile() throws IOException {
        List<String> log = Server.NGINX.log(0, 600);
        log.addAll(Server.NGINX.log(7_200, 7_800));

        read(log, "");

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("no request from 2025-06-05T12:09:59Z to 2025-06-05T14:00:00Z");
    }

    @ParameterizedTest
    @EnumSource
    void whatAContainerRuntimeAddsChangesNothing(Server server) throws IOException {
        List<String> log = server.log(0, 5);
        List<Double> plain = requests(read(log, ""));
        List<String> plainWarnings = List.copyOf(warnings);
        List<UnaryOperator<String>> runtimes = List.of(
                line -> WRITTEN + " stdout F " + line,
                line -> WRITTEN + " stdout P " + line.substring(0, 14) + "\n" + WRITTEN + " stderr F\n" + WRITTEN
                        + " stdout F " + line.substring(14),
                line -> docker(line + "\n"),
                line -> docker(" ".repeat(16_370) + line.substring(0, 14)) + "\n" + docker(line.substring(14) + "\n"),
                line -> "[pod/shop-5d9c/proxy] " + WRITTEN + " " + line,
                line -> "\u001b[36mshop-1  | \u001b[0m" + line,
                line -> "Jun  5 12:00:00 node7 proxy[811]: " + line);

        for (UnaryOperator<String> runtime : runtimes) {
            assertThat(requests(read(log.stream().map(runtime).toList(), ""))).isEqualTo(plain);
            assertThat(warnings).isEqualTo(plainWarnings);
        }
    }

    @Test
    void linesMayEndWithACarriageReturnAlone() throws IOException {
        assertThat(read(List.of(String.join("\r", Server.NGINX.log(0, 3))), "").size())
                .isEqualTo(6);
    }

    private static String docker(String text) {
        return Json.MAPPER
                .createObjectNode()
                .put("log", text)
                .put("stream", "stdout")
                .put("time", WRITTEN)
                .toString();
    }

    private static String combined(long second) {
        return "::1 - - [" + common(second) + " +0000] \"GET / HTTP/1.1\" 200 7 \"-\" \"x\"";
    }

    private static String common(long second) {
        return DateTimeFormatter.ofPattern("dd/MMM/yyyy:HH:mm:ss", Locale.ENGLISH)
                .format(at(second).atOffset(ZoneOffset.UTC));
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(BEGIN + second);
    }

    private static List<Double> requests(Trace trace) {
        return IntStream.range(0, 2 * trace.size())
                .mapToObj(i -> i % 2 == 0 ? trace.arrival(i / 2) : trace.service(i / 2))
                .toList();
    }

    private Trace read(List<String> lines, String law) throws IOException {
        warnings.clear();
        Optional<ServiceLaw> service = law.isEmpty() ? Optional.empty() : Optional.of(ServiceLaw.parse(law));
        TraceOptions options = new TraceOptions(new DeploymentId("it"), service, Map.of());
        return new TraceReader("log", options, RequestLimit.ofProcess(), new SplittableRandom(1), warnings::add)
                .read(new ByteArrayInputStream(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)))
                .trace();
    }
}

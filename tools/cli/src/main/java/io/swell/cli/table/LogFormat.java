package io.swell.cli.table;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.swell.shared.input.WrittenDuration;
import io.swell.shared.text.Json;
import io.swell.simulator.trace.ServiceLaw;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The formats of access logs. Of two that read the same line, the earlier one gets more out of it. */
enum LogFormat {
    NGINX("nginx", true),
    TRAEFIK("Traefik", false),
    APACHE("Apache", false),
    COMMON("a web server", false),
    ENVOY("Envoy", false),
    ALB("AWS ALB", true),
    HAPROXY("HAProxy", false),
    NGINX_JSON("nginx", true),
    ENVOY_JSON("Envoy", false),
    CADDY_JSON("Caddy", true),
    TRAEFIK_JSON("Traefik", false);

    /**
     * One request.
     *
     * @param at as logged: its end or its arrival
     * @param seconds that it took; 0 in {@link #COMMON}
     */
    record Line(Instant at, double seconds) {}

    private static final String ISO_TIME = "(\\d{4}-\\d\\d-\\d\\dT[\\d:.Z+-]++)";

    /** What syslog, {@code docker compose logs} or {@code kubectl logs --timestamps} put in front; also a virtual host. */
    private static final String PREFIX = "[^\"]*?";

    /** Up to the request. */
    private static final Pattern COMMON_HEAD =
            Pattern.compile(PREFIX + " \\[(\\d\\d/\\p{Alpha}{3}/\\d{4}:[^\\]]++)\\] (?=\")");

    /** Texts of clients, which must not be taken for durations. */
    private static final Pattern QUOTED =
            Pattern.compile("(?<!=)\"(?:[^\"\\\\]++|\\\\.)*+\"?|=\"(?![\\d.]++\")[^\"]*+\"|=\"([\\d.]++)\"");

    private static final Pattern NGINX_SECONDS = Pattern.compile(" (?:rt=|request_time=)?(\\d++\\.\\d{3})s?(?!\\S)");
    private static final Pattern TRAEFIK_MILLIS = Pattern.compile(" (\\d++)ms$");

    /** A single number after status and size; two are the bytes of {@code combinedio}. */
    private static final Pattern APACHE_MICROS = Pattern.compile("^ ++\\d{3} \\S++ ++(\\d++) *+$");

    /** Bytes received and sent, duration, upstream time. Istio has further fields before them. */
    private static final Pattern ENVOY_LINE =
            Pattern.compile(PREFIX + "\\[" + ISO_TIME + "\\] \".*? \\d++ \\d++ (\\d++) [\\d-]++ \"");

    private static final Pattern ALB_LINE = Pattern.compile(PREFIX + "(?:https?|h2|grpcs|wss?) " + ISO_TIME
            + " \\S++ \\S++ \\S++ ([\\d.-]++) ([\\d.-]++) ([\\d.-]++) (?:.* " + ISO_TIME + " \")?");

    /** The timers TR/Tw/Tc/Tr/Ta, in milliseconds. */
    private static final Pattern HAPROXY_LINE = Pattern.compile(PREFIX
            + " \\[(\\d\\d/\\p{Alpha}{3}/[\\d:.]++)\\] \\S++ \\S++ (-?\\d++)/(-?\\d++)/-?\\d++/-?\\d++/\\+?(\\d++) ");

    private static final DateTimeFormatter COMMON_TIME = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("dd/MMM/yyyy:HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendPattern("[ XX][ XXX]")
            .parseDefaulting(ChronoField.OFFSET_SECONDS, 0)
            .toFormatter(Locale.ENGLISH);

    private final String server;
    private final boolean logsTheEnd;

    LogFormat(String server, boolean logsTheEnd) {
        this.server = server;
        this.logsTheEnd = logsTheEnd;
    }

    String server() {
        return server;
    }

    /** Whether the time in a line is when the request ended. */
    boolean logsTheEnd() {
        return logsTheEnd;
    }

    /** The request of a line; empty if it is not of this format. */
    Optional<Line> read(String line) {
        try {
            return parse(line).filter(it -> it.seconds() >= 0 && it.seconds() <= ServiceLaw.LONGEST_SERVICE);
        } catch (DateTimeException | NumberFormatException | JsonProcessingException _) {
            return Optional.empty();
        }
    }

    private Optional<Line> parse(String line) throws JsonProcessingException {
        return switch (this) {
            case NGINX -> common(line, NGINX_SECONDS, 1);
            case TRAEFIK -> common(line, TRAEFIK_MILLIS, 1e3);
            case APACHE -> common(line, APACHE_MICROS, 1e6);
            case COMMON -> match(COMMON_HEAD, line).map(head -> new Line(time(head.group(1)), 0));
            case ENVOY -> match(ENVOY_LINE, line).map(it -> new Line(time(it.group(1)), timer(it, 2) / 1e3));
            case ALB -> match(ALB_LINE, line).map(LogFormat::alb);
            case HAPROXY -> match(HAPROXY_LINE, line).map(LogFormat::haproxy);
            case NGINX_JSON ->
                json(
                        line,
                        List.of("msec", "time_iso8601", "time_local", "time", "timestamp", "@timestamp"),
                        "request_time",
                        1);
            case ENVOY_JSON -> json(line, List.of("start_time"), "duration", 1e3);
            case CADDY_JSON -> json(line, List.of("ts"), "duration", 1);
            case TRAEFIK_JSON -> json(line, List.of("StartUTC", "StartLocal"), "Duration", 1e9);
        };
    }

    private static Optional<Line> common(String line, Pattern duration, double perSecond) {
        return match(COMMON_HEAD, line).flatMap(head -> {
            String unquoted =
                    QUOTED.matcher(line.substring(head.end())).replaceAll(text -> text.group(1) == null ? "" : "=$1");
            Matcher found = duration.matcher(unquoted);
            return found.find()
                    ? Optional.of(new Line(time(head.group(1)), timer(found, 1) / perSecond))
                    : Optional.empty();
        });
    }

    /** The timers leave out the body of the response and are -1 after a timeout, so the time of creation is preferred. */
    private static Line alb(Matcher line) {
        Instant end = time(line.group(1));
        return new Line(
                end,
                line.group(5) == null
                        ? timer(line, 2) + timer(line, 3) + timer(line, 4)
                        : Duration.between(time(line.group(5)), end).toMillis() / 1e3);
    }

    /** Time for receiving the request and time in HAProxy's queue are not work of a replica. */
    private static Line haproxy(Matcher line) {
        return new Line(time(line.group(1)), (timer(line, 4) - timer(line, 2) - timer(line, 3)) / 1e3);
    }

    private static Optional<Line> json(String line, List<String> times, String duration, double perSecond)
            throws JsonProcessingException {
        int begin = line.indexOf('{');
        if (begin < 0 || line.lastIndexOf('"', begin) >= 0) {
            return Optional.empty();
        }
        JsonNode fields = Json.MAPPER.readTree(line.substring(begin));
        return times.stream()
                .filter(fields::hasNonNull)
                .findFirst()
                .map(name -> new Line(time(fields.path(name).asText()), seconds(fields.path(duration), perSecond)));
    }

    /** NaN if it is no duration. Caddy can write one with its unit, as {@code "72.3ms"}. */
    private static double seconds(JsonNode duration, double perSecond) {
        return Optional.ofNullable(duration.textValue())
                .flatMap(WrittenDuration::parse)
                .map(time -> time.toNanos() / 1e9)
                .orElseGet(() -> duration.asDouble(Double.NaN) / perSecond);
    }

    private static Optional<Matcher> match(Pattern pattern, String line) {
        return Optional.of(pattern.matcher(line)).filter(Matcher::lookingAt);
    }

    /** Servers write -1 for a phase that a request did not reach. */
    private static double timer(Matcher line, int group) {
        return Math.max(0, Double.parseDouble(line.group(group)));
    }

    private static Instant time(String text) {
        if (!text.contains(":")) {
            return Instant.EPOCH.plus(Math.round(Double.parseDouble(text) * 1e6), ChronoUnit.MICROS);
        }
        return OffsetDateTime.parse(text, text.contains("/") ? COMMON_TIME : DateTimeFormatter.ISO_OFFSET_DATE_TIME)
                .toInstant();
    }
}

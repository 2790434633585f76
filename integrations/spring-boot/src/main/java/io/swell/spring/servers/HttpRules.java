package io.swell.spring.servers;

import io.swell.spring.settings.SpringSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

/** Tells probes, long polls, streams and failures from other HTTP requests, alike for Spring MVC and WebFlux. */
final class HttpRules {

    static final String EVENTS = "text/event-stream";

    /** How the {@code User-Agent} of health checks and scrapes begins. */
    private static final List<String> AGENTS =
            List.of("kube-probe/", "ELB-HealthChecker/", "GoogleHC/", "Envoy/HC", "Consul Health Check", "Prometheus/");

    private static final List<String> STREAMS = List.of(
            EVENTS, "application/x-ndjson", "application/jsonl", "application/stream+", "multipart/x-mixed-replace");

    /** Bodies of these types are taken to be large if their length is not known. */
    private static final List<String> FILES = List.of(
            "multipart/",
            "image/",
            "audio/",
            "video/",
            "text/csv",
            "application/octet-stream",
            "application/pdf",
            "application/zip");

    /** A client can send any word as the method. */
    private static final int LONGEST_METHOD = 10;

    /** A smaller body arrives with the first round trips of a connection. */
    static final long LARGE_REQUEST_BYTES = 32 * 1_024;

    /** A smaller response fits into the buffers on its way, however slowly its client reads. */
    static final long LARGE_RESPONSE_BYTES = 1_024 * 1_024;

    private final List<String> probes = new ArrayList<>();
    private final List<String> longPolls = new ArrayList<>();

    /** @param prefix of all of the application's paths, such as a context path */
    HttpRules(SpringSettings.Servers settings, String prefix, Environment environment) {
        String actuator = withoutSlash(environment.getProperty("management.endpoints.web.base-path", "/actuator"));
        Stream<String> known =
                actuator.isEmpty() ? Stream.of("/health", "/info", "/metrics", "/prometheus") : Stream.of(actuator);
        Stream.of(known, Stream.of("/livez", "/readyz"), settings.probes().stream())
                .flatMap(paths -> paths)
                .forEach(path -> probes.addAll(List.of(path, withoutSlash(prefix) + path)));
        settings.longPolls().forEach(path -> longPolls.addAll(List.of(path, withoutSlash(prefix) + path)));
    }

    private static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    boolean isProbe(String path, @Nullable String agent) {
        return isWithin(path, probes) || beginsWithAny(agent, AGENTS);
    }

    boolean isLongPoll(String path) {
        return isWithin(path, longPolls);
    }

    private static boolean isWithin(String path, List<String> roots) {
        for (String root : roots) {
            if (path.startsWith(root) && (path.length() == root.length() || path.charAt(root.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    /** @param bytes negative if unknown */
    static boolean isUpload(long bytes, @Nullable String contentType) {
        return bytes >= LARGE_REQUEST_BYTES || (bytes < 0 && beginsWithAny(contentType, FILES));
    }

    /** @param header of the response, by its name */
    static boolean isExport(UnaryOperator<@Nullable String> header) {
        String length = header.apply("Content-Length");
        return beginsWithAny(header.apply("Content-Disposition"), List.of("attachment"))
                || (length == null
                        ? beginsWithAny(header.apply("Content-Type"), FILES)
                        : isAtLeast(length, LARGE_RESPONSE_BYTES));
    }

    private static boolean isAtLeast(String number, long least) {
        try {
            return Long.parseLong(number) >= least;
        } catch (NumberFormatException _) {
            return false; // the application may set any text
        }
    }

    static boolean isStream(@Nullable String contentType) {
        return beginsWithAny(contentType, STREAMS);
    }

    private static boolean beginsWithAny(@Nullable String text, List<String> starts) {
        for (String start : starts) {
            if (text != null && text.startsWith(start)) {
                return true;
            }
        }
        return false;
    }

    static @Nullable String failure(int status) {
        return status >= 500 ? "status " + status : null;
    }

    /** @param route the pattern of its mapping, since the path itself may hold a secret; null if it has none */
    static String name(String method, @Nullable Object route) {
        String known = method.length() > LONGEST_METHOD ? "HTTP" : method;
        return route == null ? known : known + " " + route;
    }
}

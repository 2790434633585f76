package io.swell.shared.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Settings of HTTP for callers; {@code reference.conf} explains them.
 *
 * @param isKnownToBeOpen key {@code i-know-this-is-open}
 * @param allowedOrigins as browsers write them: in lower case, and without a default port
 * @param maxRequestSize in bytes
 * @param maxBufferedSize in bytes; empty if it follows from the heap
 * @param maxConnections empty if it follows from the heap
 * @param passedHeaders in lower case
 */
@InternalApi
public record HttpSettings(
        boolean enabled,
        String host,
        int port,
        Optional<Path> tokenFile,
        boolean isKnownToBeOpen,
        List<String> allowedOrigins,
        Optional<Tls> tls,
        long maxRequestSize,
        Optional<Long> maxBufferedSize,
        OptionalInt maxConnections,
        Duration clientTimeout,
        Duration idleTimeout,
        List<String> passedHeaders,
        boolean compresses,
        Optional<Path> accessLog) {

    /** Both files are in PEM. */
    public record Tls(Path certificateFile, Path keyFile) {}

    private static final long KIB = 1_024;
    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://[a-z0-9._:\\[\\]-]+");
    private static final ValueType<List<String>> ORIGINS = new ValueType<>(
            "must be a list of sites without a path, such as [\"https://shop.example.com\"]",
            List.of(),
            HttpSettings::origins);

    private static final Pattern HEADER = Pattern.compile("[a-z0-9_-]{1,64}");
    private static final ValueType<List<String>> HEADERS = new ValueType<>(
            "must be a list of names of headers, such as [\"X-Tenant\"]", List.of(), HttpSettings::headers);

    public HttpSettings {
        Require rules = new Require()
                .notBlank("host", host)
                .that(
                        host.isBlank()
                                || ManagementSettings.isLoopback(host)
                                || tokenFile.isPresent()
                                || isKnownToBeOpen,
                        "host",
                        "must be of this machine only, such as 127.0.0.1, unless token-file is set",
                        host,
                        "token-file",
                        "i-know-this-is-open")
                .between(0, 65_535, "port", port)
                .notBlank("token-file", tokenFile)
                .notBlank("access-log", accessLog)
                .that(
                        maxRequestSize >= KIB && maxRequestSize <= KIB * KIB * KIB,
                        "max-request-size",
                        "must be from 1KiB to 1GiB",
                        maxRequestSize)
                .timer("client-timeout", clientTimeout)
                .timer("idle-timeout", idleTimeout);
        maxBufferedSize.ifPresent(
                size -> rules.that(size >= 64 * KIB, "max-buffered-size", "must be at least 64KiB", size));
        maxConnections.ifPresent(most -> rules.atLeast(1, "max-connections", most));
        rules.orThrow();
    }

    /** The URL on its own machine, once the port is known. */
    public URI url(int boundPort) {
        return ManagementSettings.url(tls.isPresent() ? "https" : "http", host, boundPort);
    }

    /**
     * Reads {@code swell.http}.
     *
     * @param root as from {@code ConfigFactory.load()}
     * @throws InvalidConfiguration with everything that is wrong
     */
    public static HttpSettings fromConfig(Config root) {
        List<ConfigProblem> problems = new ArrayList<>();
        return read(ConfigSection.swell(root, problems).section("http"))
                .filter(settings -> problems.isEmpty())
                .orElseThrow(() -> new InvalidConfiguration(problems));
    }

    /** Reads the content of {@code swell.http}. */
    static Optional<HttpSettings> read(ConfigSection section) {
        Optional<Tls> tls = section.part(readTls(section.section("tls")), Optional.empty());
        return section.build(() -> new HttpSettings(
                section.read("enabled", ValueType.TRUTH),
                section.text("host"),
                section.wholeNumber("port"),
                section.optional("token-file", ValueType.PATH),
                section.read("i-know-this-is-open", ValueType.TRUTH),
                section.read("allowed-origins", ORIGINS),
                tls,
                section.read("max-request-size", ValueType.MEMORY_SIZE).longValue(),
                section.optional("max-buffered-size", ValueType.MEMORY_SIZE).map(Double::longValue),
                section.optionalWholeNumber("max-connections"),
                section.duration("client-timeout"),
                section.duration("idle-timeout"),
                section.read("passed-headers", HEADERS),
                section.read("compress-responses", ValueType.TRUTH),
                section.optional("access-log", ValueType.PATH)));
    }

    private static Optional<Optional<Tls>> readTls(ConfigSection section) {
        Optional<Path> certificate = section.optional("certificate-file", ValueType.PATH);
        Optional<Path> key = section.optional("key-file", ValueType.PATH);
        section.require(key.isPresent() || certificate.isEmpty(), "key-file", "must be set, since certificate-file is");
        section.require(certificate.isPresent() || key.isEmpty(), "certificate-file", "must be set, since key-file is");
        return section.build(() -> certificate.flatMap(chain -> key.map(it -> new Tls(chain, it))));
    }

    private static List<String> headers(ConfigValue value) {
        List<String> names = value.atKey("it").getStringList("it").stream()
                .map(it -> it.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        if (!names.stream().allMatch(HEADER.asMatchPredicate())) {
            throw new IllegalArgumentException("no names of headers");
        }
        return names;
    }

    private static List<String> origins(ConfigValue value) {
        List<String> origins = value.atKey("it").getStringList("it").stream()
                .map(it -> it.toLowerCase(Locale.ROOT)
                        .replaceFirst("/$", "")
                        .replaceFirst("^(http://.*):80$", "$1")
                        .replaceFirst("^(https://.*):443$", "$1"))
                .toList();
        if (!origins.stream().allMatch(ORIGIN.asMatchPredicate())) {
            throw new IllegalArgumentException("no origins");
        }
        return origins;
    }
}

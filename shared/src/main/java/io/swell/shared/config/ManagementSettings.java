package io.swell.shared.config;

import io.swell.shared.annotation.InternalApi;
import io.swell.shared.config.hocon.ConfigSection;
import io.swell.shared.config.hocon.Require;
import io.swell.shared.config.hocon.ValueType;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Settings of the HTTP endpoint of one process.
 *
 * @param host name or address to listen at
 * @param port 0 for any that is free
 * @param controllerTimeout how long the controller may take for an answer
 * @param tokenFile file with the accepted tokens; empty if the node creates a token for changes itself
 * @param isKnownToBeOpen whether no token is needed without that file, even from other machines; key {@code i-know-this-is-open}
 */
@InternalApi
public record ManagementSettings(
        boolean enabled,
        String host,
        int port,
        Duration controllerTimeout,
        Optional<Path> tokenFile,
        boolean isKnownToBeOpen) {

    /** Compares the text only: no name is looked up. */
    private static final Pattern LOOPBACK =
            Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|\\[::1]", Pattern.CASE_INSENSITIVE);

    public ManagementSettings {
        new Require()
                .notBlank("host", host)
                .that(
                        host.isBlank() || isLoopback(host) || tokenFile.isPresent() || isKnownToBeOpen,
                        "host",
                        "must be of this machine only, such as 127.0.0.1, unless token-file is set",
                        host,
                        "token-file",
                        "i-know-this-is-open")
                .between(0, 65_535, "port", port)
                .between("100ms", "30s", "controller-timeout", controllerTimeout)
                .notBlank("token-file", tokenFile)
                .orThrow();
    }

    /** Whether a host is this machine's loopback interface, which other machines cannot reach. */
    public static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /** The same at another port. */
    public ManagementSettings withPort(int other) {
        return new ManagementSettings(enabled, host, other, controllerTimeout, tokenFile, isKnownToBeOpen);
    }

    /** Its URL on its own machine, if the port is not 0. */
    public URI url() {
        return url("http", host, port);
    }

    static URI url(String scheme, String host, int port) {
        String bare = host.replaceAll("[\\[\\]]", "");
        String name = switch (bare) {
            case "0.0.0.0" -> "127.0.0.1";
            case "::" -> "::1";
            default -> bare;
        };
        return URI.create(scheme + "://" + (name.contains(":") ? "[" + name + "]" : name) + ":" + port);
    }

    /** Reads the content of {@code swell.management}. */
    static Optional<ManagementSettings> read(ConfigSection section) {
        return section.build(() -> new ManagementSettings(
                section.read("enabled", ValueType.TRUTH),
                section.text("host"),
                section.wholeNumber("port"),
                section.duration("controller-timeout"),
                section.optional("token-file", ValueType.PATH),
                section.read("i-know-this-is-open", ValueType.TRUTH)));
    }
}

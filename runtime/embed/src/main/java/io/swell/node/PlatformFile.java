package io.swell.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import io.swell.node.services.HttpEndpoint;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.HttpSettings;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of {@link NodeMain#PLATFORM_CONFIG}. It lets one image run as controller and as node, without knowing the platform. */
final class PlatformFile {

    static final String CURE = "Create the actor system with NodeMain.withDefaults(ConfigFactory.defaultApplication())";

    private static final Logger LOG = LoggerFactory.getLogger(PlatformFile.class);
    private static final String HTTP = "swell.http.enabled";
    private static final String WITHOUT_HTTP = "an image without the HTTP port";
    private static final int MOST_NAMED = 5;

    private PlatformFile() {}

    /** Unresolved; empty without the variable. */
    static Config read(Map<String, String> environment) {
        String name = environment.getOrDefault(NodeMain.PLATFORM_CONFIG, "");
        if (name.isEmpty()) {
            return ConfigFactory.empty();
        }
        Path file = Path.of(name).toAbsolutePath();
        if (!Files.isRegularFile(file)) {
            throw BadInput.of(NodeMain.PLATFORM_CONFIG, "must name a file", file);
        }
        return ConfigurationFile.read(file).config();
    }

    /** The platform offers the HTTP port to any image. One that has neither its library nor a use for it runs without. */
    static Config withoutUnusedHttp(Config node) {
        if (HttpEndpoint.isAvailable() || !opensHttpForNothing(node)) {
            return node;
        }
        return ConfigFactory.parseMap(Map.of(HTTP, false), WITHOUT_HTTP).withFallback(node);
    }

    private static boolean opensHttpForNothing(Config node) {
        try {
            return HttpSettings.fromConfig(node).enabled()
                    && SwellSettings.fromConfig(node).deployments().stream()
                            .noneMatch(deployment -> deployment.routing().http());
        } catch (InvalidConfiguration _) {
            return false; // Spring's properties may still complete it; otherwise the start reports it
        }
    }

    private static boolean hasUnusedHttp(Config node) {
        return node.getValue(HTTP).origin().description().equals(WITHOUT_HTTP);
    }

    /** Logs what the platform has set, and a running node does not follow. */
    static void logIgnored(Config node, Map<String, String> environment) {
        problem(node, environment)
                .or(() -> PodDefaults.problem(node, environment))
                .ifPresent(LOG::warn);
        if (hasUnusedHttp(node)) {
            LOG.info(
                    "The HTTP port stays closed: no deployment has http = true, and io.swell:swell-http is not on the class path.");
        }
    }

    /** Says which of the file's settings a running node lacks; empty if it has all. */
    static Optional<String> problem(Config node, Map<String, String> environment) {
        try {
            Config file = read(environment);
            List<String> keys = file.root().isEmpty() ? List.of() : missingIn(node, file);
            if (keys.isEmpty()) {
                return Optional.empty();
            }
            String named = keys.size() > MOST_NAMED
                    ? String.join(", ", keys.subList(0, MOST_NAMED)) + " and " + (keys.size() - MOST_NAMED) + " more"
                    : String.join(", ", keys);
            return Optional.of(
                    "This actor system ignores settings of " + NodeMain.PLATFORM_CONFIG + ": " + named + ". " + CURE);
        } catch (BadInput | InvalidConfiguration | ConfigException e) {
            return Optional.of("Cannot read the file of " + NodeMain.PLATFORM_CONFIG + ": " + e.getMessage());
        }
    }

    private static List<String> missingIn(Config node, Config file) {
        Config expected = PodDefaults.withBrackets(ConfigFactory.defaultOverrides()
                .withFallback(file)
                .withFallback(node)
                .resolve());
        return expected.entrySet().stream()
                .filter(setting -> !ConfigFactory.defaultOverrides().hasPath(setting.getKey()))
                .filter(setting -> !has(node, setting.getKey(), setting.getValue()))
                .map(Map.Entry::getKey)
                .filter(key -> !(key.equals(HTTP) && hasUnusedHttp(node)))
                .sorted()
                .toList();
    }

    /** A list may have further elements, such as the application's roles. */
    private static boolean has(Config node, String key, ConfigValue expected) {
        if (!node.hasPath(key)) {
            return false;
        }
        Object actual = node.getAnyRef(key);
        return (actual instanceof List<?> all && expected.unwrapped() instanceof List<?> needed)
                ? all.containsAll(needed)
                : actual.equals(expected.unwrapped());
    }
}

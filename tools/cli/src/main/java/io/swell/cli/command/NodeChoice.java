package io.swell.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.cli.operate.NodeConnection;
import io.swell.cli.operate.OwnToken;
import io.swell.cli.settings.SettingsFiles;
import io.swell.node.NodeMain;
import io.swell.shared.config.ConfigurationFile;
import io.swell.shared.config.ManagementSettings;
import io.swell.shared.config.SwellSettings;
import io.swell.shared.input.BadInput;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which node a command asks, and with which token. */
final class NodeChoice {

    /** The checked options. */
    record Given(Optional<URI> url, Optional<Path> config, Optional<String> token) {}

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "URL of a node, such as http://127.0.0.1:25580 (default: from swell.management).")
    private @Nullable String url;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "File with swell.management (default: application.conf, or Spring's settings).")
    private @Nullable Path config;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with your token (default: SWELL_TOKEN, or the token that your node on this machine has saved).")
    private @Nullable Path tokenFile;

    @Option(names = "--json", description = "Print the answer of the node, as JSON.")
    private boolean json;

    /** The file of {@code --config}. */
    Optional<Path> configuration(Flags flags) {
        return flags.input("--config", config);
    }

    boolean hasUrl() {
        return url != null;
    }

    boolean json() {
        return json;
    }

    /**
     * The connection to the chosen node.
     *
     * @param flags of the command, all read
     * @throws BadInput with everything that is wrong
     */
    NodeConnection connect(Flags flags) {
        Given given = read(flags);
        return new NodeConnection(given.url().orElseGet(() -> configuredUrl(given.config())), given.token());
    }

    /** Checks the options as {@link #connect} does, without choosing a node. */
    Given read(Flags flags) {
        Optional<URI> address = Optional.ofNullable(url).flatMap(NodeChoice::address);
        flags.require(
                url == null || address.isPresent(),
                "--url",
                "must be such as http://127.0.0.1:25580",
                String.valueOf(url));
        Optional<Path> file = flags.input("--config", config);
        Optional<Path> token = flags.input("--token-file", tokenFile);
        flags.check();
        return new Given(address, file, OwnToken.of(token, System.getenv()));
    }

    /** The endpoint of a node with this configuration, or else with the usual one. */
    static ManagementSettings endpoint(Optional<Path> file) {
        Config written = CheckedFiles.orDefault(file)
                .or(SettingsFiles::ofSpringProject)
                .map(SettingsFiles::readManagement)
                .map(ConfigurationFile::config)
                .orElse(ConfigFactory.empty());
        return SwellSettings.fromConfig(NodeMain.withDefaults(written)).management();
    }

    /** URL of a node with this configuration, from its own machine. */
    private static URI configuredUrl(Optional<Path> file) {
        ManagementSettings management = endpoint(file);
        if (management.port() == 0) {
            throw BadInput.of("--url", "must be given where swell.management.port is 0", null);
        }
        return management.url();
    }

    private static Optional<URI> address(String text) {
        try {
            URI uri = new URI(text);
            boolean isHttp = "http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme());
            boolean isRoot = uri.getPath() == null
                    || uri.getPath().isEmpty()
                    || uri.getPath().equals("/");
            return isHttp && uri.getHost() != null && isRoot && uri.getQuery() == null && uri.getPort() <= 65_535
                    ? Optional.of(uri)
                    : Optional.empty();
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}

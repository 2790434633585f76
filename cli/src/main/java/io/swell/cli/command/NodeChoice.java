package io.swell.cli.command;

import io.swell.cli.operate.OperateOptions;
import io.swell.cli.operate.OperatorRequest;
import io.swell.shared.id.DeploymentId;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Common options of the commands that call a node. */
final class NodeChoice {

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "URL of a node, such as http://127.0.0.1:25580 (default: from swell.management).")
    private @Nullable String url;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "HOCON with swell.management (default: application.conf).")
    private @Nullable Path config;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with your token, for nodes that ask for one (default: the token in SWELL_TOKEN).")
    private @Nullable Path tokenFile;

    @Option(names = "--json", description = "Print the answer of the node, as JSON.")
    private boolean json;

    /**
     * Reads the options.
     *
     * @param flags of the command, all read
     * @param request created if there is no problem
     * @throws io.swell.shared.input.BadInput with everything that is wrong
     */
    OperateOptions options(Flags flags, Supplier<OperatorRequest> request) {
        Optional<URI> address = Optional.ofNullable(url).flatMap(NodeChoice::address);
        flags.require(
                url == null || address.isPresent(),
                "--url",
                "must be such as http://127.0.0.1:25580",
                String.valueOf(url));
        Optional<Path> file = flags.input("--config", config);
        Optional<Path> token = flags.input("--token-file", tokenFile);
        flags.check();
        return new OperateOptions(request.get(), address, file, token, json);
    }

    /** Reads the options for a request about one deployment. */
    OperateOptions about(String deployment, Flags flags, Function<DeploymentId, OperatorRequest> request) {
        flags.deployment(deployment);
        return options(flags, () -> request.apply(new DeploymentId(deployment)));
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
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}

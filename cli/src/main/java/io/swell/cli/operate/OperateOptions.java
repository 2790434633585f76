package io.swell.cli.operate;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A request of an operator, and its node.
 *
 * @param url of the node; empty for the one in the configuration
 * @param config file of configuration; empty for {@code application.conf}
 * @param tokenFile has the sender's token; empty for the environment variable
 * @param json whether to print the answer as received
 */
public record OperateOptions(
        OperatorRequest request, Optional<URI> url, Optional<Path> config, Optional<Path> tokenFile, boolean json) {}

package io.swell.cli.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Options of a node. Empty ones are taken from the configuration.
 *
 * @param config file of configuration
 * @param host name or address of this node for others
 * @param port for the cluster; 0 for a free one
 * @param roles of this node
 * @param seedNodes {@code host:port} of nodes to join
 * @param record file for a recording of its load
 */
public record NodeOptions(
        Optional<Path> config,
        Optional<String> host,
        OptionalInt port,
        List<String> roles,
        List<String> seedNodes,
        Optional<Path> record) {}

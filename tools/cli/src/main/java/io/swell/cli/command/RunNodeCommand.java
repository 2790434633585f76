package io.swell.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.cli.settings.SettingsFiles;
import io.swell.node.NodeMain;
import io.swell.shared.config.ConfigurationFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code swell node}: reads its options and runs a node. */
@Command(name = "node", description = "Run one node of a cluster. SIGTERM drains its replicas and stops it.")
final class RunNodeCommand extends Subcommand {

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration, HOCON (default: application.conf).")
    private @Nullable Path config;

    @Option(names = "--host", paramLabel = "HOST", description = "Name or address at which other nodes reach this one.")
    private @Nullable String host;

    @Option(names = "--port", paramLabel = "N", description = "Port for the cluster; 0 takes any free port.")
    private @Nullable String port;

    @Option(names = "--role", paramLabel = "ROLE", description = "A role of this node; may be repeated.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--seed-node", paramLabel = "HOST:PORT", description = "A node to join; may be repeated.")
    private List<String> seedNodes = new ArrayList<>();

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the load of this node's handles for swell simulate --trace. An existing recording "
                    + "is continued (default: swell.recorder.file).")
    private @Nullable Path record;

    @Mixin
    @SuppressWarnings("unused") // acts when picocli reads the flag
    private UserClasses classes = new UserClasses();

    /** Runs until the node has ended. After SIGTERM the JVM ends with it. */
    @Override
    public Integer call() throws InterruptedException {
        NodeMain.startRejoining(NodeMain.SYSTEM_NAME, configuration()).awaitEnd();
        return ExitCode.OK;
    }

    /** Flags override the file, which overrides the defaults. */
    Config configuration() {
        Map<String, Object> given = new HashMap<>();
        Flags flags = new Flags();
        Optional<Path> file = flags.input("--config", config);
        if (host != null) {
            flags.require(!host.isBlank(), "--host", "must not be blank", host);
            given.put("akka.remote.artery.canonical.hostname", host);
        }
        if (port != null) {
            given.put("akka.remote.artery.canonical.port", flags.wholeNumber("--port", port, 0, 65_535));
        }
        roles.forEach(role -> flags.require(
                role.matches("[a-z0-9][a-z0-9-]*"), "--role", "must be lower-case letters, digits or hyphens", role));
        seedNodes.forEach(seed -> flags.require(isAddress(seed), "--seed-node", "must be host:port", seed));
        flags.writable("--record", record).ifPresent(path -> given.put("swell.recorder.file", path.toString()));
        flags.check();
        if (!roles.isEmpty()) {
            given.put("akka.cluster.roles", roles);
        }
        if (!seedNodes.isEmpty()) {
            String system = "akka://" + NodeMain.SYSTEM_NAME + "@";
            given.put(
                    "akka.cluster.seed-nodes",
                    seedNodes.stream().map(system::concat).toList());
        }
        Optional<ConfigurationFile> read = CheckedFiles.orDefault(file).map(SettingsFiles::read);
        read.ifPresent(it -> it.notes().forEach(note -> streams().err().println("note: " + note)));
        Config written = read.map(ConfigurationFile::config).orElse(ConfigFactory.empty());
        return NodeMain.withDefaults(ConfigFactory.parseMap(given).withFallback(written));
    }

    private static boolean isAddress(String text) {
        int colon = text.lastIndexOf(':');
        String digits = text.substring(colon + 1);
        return colon > 0 && digits.matches("[1-9]\\d{0,4}") && Integer.parseInt(digits) <= 65_535;
    }
}

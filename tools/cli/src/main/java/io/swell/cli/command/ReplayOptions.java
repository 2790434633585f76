package io.swell.cli.command;

import io.swell.cli.simulate.Replay;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.trace.ServiceLaw;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to read and simulate the load of {@code --replay FILE}. */
final class ReplayOptions {

    @Option(
            names = "--cold-start",
            paramLabel = "TIME",
            description = "How long replicas take to start, for --replay FILE (default: 10s).")
    private String coldStart = "10s";

    @Option(
            names = "--service",
            paramLabel = "LAW",
            description = "Service times for --replay FILE with a table that has none, as for simulate.")
    private @Nullable String service;

    @Option(
            names = "--column",
            paramLabel = "NAME=HEADER",
            description = "For --replay FILE, read the column HEADER as NAME, as for simulate; may be repeated.")
    private List<String> columns = new ArrayList<>();

    /** Reads the flags. The result may be used once they are checked. */
    Function<SwellSettings, Replay> read(List<Path> load, Flags flags, PrintStream warnings) {
        load.forEach(name -> flags.input("--replay", name));
        Duration start = flags.duration("--cold-start", coldStart);
        Optional<ServiceLaw> law =
                service == null ? Optional.empty() : flags.parsed("--service", service, ServiceLaw::parse);
        Map<String, String> named = flags.columns(columns);
        return process -> new Replay(load, law, named, start, process, warnings::println);
    }
}

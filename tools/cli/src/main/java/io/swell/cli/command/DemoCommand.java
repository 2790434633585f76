package io.swell.cli.command;

import io.swell.cli.demo.Demo;
import io.swell.cli.demo.DemoOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Reads the options of the demo. Numbers are parsed here and not by picocli, so that all problems are reported
 * together.
 */
@Command(
        name = "demo",
        description = "Start three JVMs, and send one wave of messages to a group router and to Swell's.")
final class DemoCommand extends Subcommand {

    private static final int DAY = 86_400;
    private static final int MOST_HANDLES = 10_000;
    private static final double FASTEST = 100_000;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of the load (default: 60).")
    private String seconds = "60";

    @Option(
            names = "--handles",
            paramLabel = "N",
            description = "Routers in each JVM, or handles with --trace (default: 20).")
    private String handles = "20";

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "Replay a recorded workload: a table (CSV) with columns such as arrival_s,service_s "
                    + "or second,requests or arrival_s,context_tokens,generated_tokens.")
    private @Nullable Path trace;

    @Option(names = "--column", paramLabel = "NAME=HEADER", description = Flags.COLUMN)
    private List<String> columns = new ArrayList<>();

    @Option(names = "--speed", paramLabel = "N", description = "Replay the trace this many times faster (default: 1).")
    private @Nullable String speed;

    @Option(names = "--json", paramLabel = "FILE", description = "Where to write the summary.")
    private @Nullable Path json;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the load for swell simulate --trace; each JVM writes a file "
                    + "of its own: FILE.1, FILE.2, FILE.3.")
    private @Nullable Path record;

    @Override
    public Integer call() {
        return Demo.run(options(), streams().out(), System.getenv());
    }

    DemoOptions options() {
        Flags flags = new Flags();
        DemoOptions options = new DemoOptions(
                flags.wholeNumber("--seconds", seconds, 1, DAY),
                flags.wholeNumber("--handles", handles, 1, MOST_HANDLES),
                flags.input("--trace", trace),
                flags.columns(columns),
                speed == null ? 1 : flags.positiveNumber("--speed", speed, FASTEST),
                flags.writable("--json", json),
                flags.writable("--record", record));
        if (speed != null) {
            flags.require(trace != null, "--speed", "must come with --trace", speed);
        }
        flags.check();
        return options;
    }
}

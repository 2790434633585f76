package io.swell.bench;

import io.swell.bench.batches.Batches;
import io.swell.bench.cost.Costs;
import io.swell.bench.cost.FirstHour;
import io.swell.bench.guest.Guest;
import io.swell.bench.idle.IdleActorsBench;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.quality.Bottlenecks;
import io.swell.bench.quality.DecisionQuality;
import io.swell.bench.quality.DrawnLoads;
import io.swell.bench.queues.WorkerSpeed;
import io.swell.bench.reports.FanIn;
import io.swell.bench.reports.Fleet;
import io.swell.bench.routers.RouterBench;
import io.swell.bench.services.HttpCalls;
import io.swell.bench.soak.Soak;
import io.swell.bench.truth.Truth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs one bench and prints its results. Arguments:
 * {@code NAME [--quick] [--json FILE] [--markdown FILE] [--shared DIR] [--first N]
 * [--server NAME] [--only NAMES] [--minutes N] [--data DIR] [--days N] [--callers N] [--deployments N] [--jvms N]
 * [--seed N] [--count N] [--parallel N] [--simulated] [--verbose]}.
 *
 * <p>Exit code 1 if a promise is broken, or if the figures cannot be valid or cannot be written; 2 for wrong arguments. A missed
 * goal is a result, not an error.
 */
public final class BenchMain {

    private static final Set<String> OPTIONS = Set.of(
            "--json",
            "--markdown",
            "--shared",
            "--first",
            "--server",
            "--only",
            "--minutes",
            "--data",
            "--days",
            "--deployments",
            "--jvms",
            "--callers",
            "--seed",
            "--count",
            "--rounds",
            "--picture",
            "--parallel");

    /** The options without a value, beside {@code --quick}. */
    private static final Set<String> SWITCHES = Set.of("--simulated", "--verbose");

    private static final Map<String, Bench> BENCHES = benches();

    private BenchMain() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments)));
    }

    private static int run(List<String> arguments) {
        Optional<Call> call = Call.of(arguments);
        Bench bench = call.map(c -> BENCHES.get(c.name())).orElse(null);
        if (call.isEmpty() || bench == null) {
            return usage();
        }
        Machine machine = Machine.here();
        System.out.println(call.get().name() + ": " + bench.question());
        System.out.println(machine.hardware() + "\n" + machine.jvm() + "\n");
        try {
            long began = System.nanoTime();
            BenchReport report = bench.run(call.get());
            report.text().forEach(System.out::println);
            System.out.printf("%ntook %d s%n", (System.nanoTime() - began) / 1_000_000_000L);
            if (call.get().quick()) {
                System.out.println("--quick: few and short rounds. Do not quote these figures.");
            }
            write(report, call.get(), machine);
            report.requirePromisesKept();
            return 0;
        } catch (BenchFailure e) {
            System.err.println("bench " + call.get().name() + " FAILED: " + e.getMessage());
            return 1;
        } catch (IOException e) {
            System.err.println("bench: cannot write the results: " + e);
            return 1;
        }
    }

    private static void write(BenchReport report, Call call, Machine machine) throws IOException {
        if (call.file("--json").isPresent()) {
            report.write(call.file("--json").get(), machine, call.quick());
        }
        if (call.file("--markdown").isPresent()) {
            report.page()
                    .orElseThrow(() -> new BenchFailure("only decision-quality and drawn-loads support --markdown"))
                    .write();
        }
    }

    private static int usage() {
        System.err.println(
                "usage: bench/run NAME [--quick] [--json FILE] [--markdown FILE]"
                        + " [--shared DIR] [--first N] [--server NAME] [--only NAMES] [--minutes N] [--data DIR] [--days N] [--callers N]\n");
        BENCHES.forEach((name, bench) -> System.err.printf("  %-22s %s%n", name, bench.question()));
        return 2;
    }

    private static Map<String, Bench> benches() {
        Map<String, Bench> benches = new LinkedHashMap<>();
        benches.put("fan-in", new FanIn());
        benches.put("fleet", new Fleet());
        benches.put("calls", new Calls());
        benches.put("routers", new RouterBench());
        benches.put("guest", new Guest());
        benches.put("idle-actors", new IdleActorsBench());
        benches.put("http", new HttpCalls());
        benches.put("fail-over", new FailOver());
        benches.put("workers", new WorkerSpeed());
        benches.put("full-database", new FullDatabase());
        benches.put("truth", new Truth());
        benches.put("batches", new Batches());
        benches.put("soak", new Soak());
        benches.put("decision-quality", new DecisionQuality());
        benches.put("drawn-loads", new DrawnLoads());
        benches.put("bottlenecks", new Bottlenecks());
        benches.put("first-hour", new FirstHour());
        benches.put("cost", new Costs());
        return benches;
    }

    /**
     * The parsed command line.
     *
     * @param quick whether to run fewer and shorter rounds: enough to develop a bench, not to quote its figures
     * @param options value of each option by its flag, such as {@code --json}; empty for a switch
     */
    public record Call(String name, boolean quick, Map<String, String> options) {

        public Optional<Path> file(String flag) {
            return Optional.ofNullable(options.get(flag)).map(Path::of);
        }

        /**
         * The value of an option, or {@code otherwise} if it is not given.
         *
         * @throws BenchFailure if the value is not a whole number
         */
        public int number(String flag, int otherwise) {
            String value = options.getOrDefault(flag, Integer.toString(otherwise));
            try {
                return Integer.parseInt(value);
            } catch (NumberFormatException e) {
                throw new BenchFailure(flag + " must be a whole number, was: " + value, e);
            }
        }

        public boolean has(String flag) {
            return options.containsKey(flag);
        }

        /** Whether {@code --only} is absent, or has this name in its list. */
        public boolean includes(String part) {
            return List.of(options.getOrDefault("--only", part).split(",", -1)).contains(part);
        }

        /** Throws a {@link BenchFailure} if {@code --only} names something else. */
        public void requireOnlyOf(List<String> parts) {
            String only = options.getOrDefault("--only", String.join(",", parts));
            BenchFailure.unless(
                    parts.containsAll(List.of(only.split(",", -1))),
                    "--only must name some of " + parts + ", was: " + only);
        }

        static Optional<Call> of(List<String> arguments) {
            Optional<String> name = Optional.empty();
            boolean quick = false;
            Map<String, String> options = new HashMap<>();
            for (int i = 0; i < arguments.size(); i++) {
                String argument = arguments.get(i);
                if (OPTIONS.contains(argument) && i + 1 < arguments.size()) {
                    i++;
                    options.put(argument, arguments.get(i));
                } else if (SWITCHES.contains(argument)) {
                    options.put(argument, "");
                } else if (argument.equals("--quick")) {
                    quick = true;
                } else if (name.isEmpty() && !argument.startsWith("-")) {
                    name = Optional.of(argument);
                } else {
                    return Optional.empty();
                }
            }
            boolean isQuick = quick;
            return name.map(given -> new Call(given, isQuick, Map.copyOf(options)));
        }
    }
}

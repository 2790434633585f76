package io.swell.cli.demo;

import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
import io.swell.simulator.NumberColumn;
import io.swell.simulator.Trace;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.ServiceLaw;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The sample deployments of the demo and their load.
 *
 * @param configuration resource with the deployments, in HOCON
 * @param loads in the order of the table
 */
public record DemoWorkload(String configuration, List<DeploymentLoad> loads) {

    /** One deployment and all its requests. */
    public record DeploymentLoad(DeploymentId deployment, Trace schedule) {

        /** Writes a table that {@code swell demo --trace} reads as the same requests. */
        void write(Path file) throws IOException {
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
                out.println("arrival_us,service_us");
                for (int i = 0; i < schedule.size(); i++) {
                    out.println(Math.round(schedule.arrival(i) * 1e6) + "," + Math.round(schedule.service(i) * 1e6));
                }
            }
        }
    }

    /** Independent requests that keep {@code shape} ongoing, with service times evenly distributed between two bounds in seconds. */
    record Sample(String name, LoadShape shape, double highest, double shortest, double longest) {

        /** Thinning: draws at the highest rate, then keeps each request with the share of that rate that holds then. */
        Trace draw(int seconds, RandomGenerator random) {
            double rate = 2 * highest / (shortest + longest);
            NumberColumn arrivals = new NumberColumn();
            NumberColumn services = new NumberColumn();
            for (double at = random.nextExponential() / rate; at < seconds; at += random.nextExponential() / rate) {
                if (random.nextDouble() * highest < shape.ongoing(at / seconds)) {
                    arrivals.add(at);
                    services.add(random.nextDouble(shortest, longest));
                }
            }
            return Trace.of(arrivals, services);
        }
    }

    /** More than one machine should try to serve. */
    private static final int MOST_REPLAYED = 5_000_000;

    /** Rises and falls slowly. */
    private static final Sample THUMBNAILS = new Sample("thumbnails", LoadShape.wave(0.4, 4, 0.8), 4, 0.1, 0.3);

    /** Low load with two bursts. */
    private static final Sample CHECKOUT =
            new Sample("checkout", LoadShape.steady(1).with(0.12, 0.24, 8).with(0.54, 0.68, 10), 10, 0.05, 0.15);

    /** Idle, with two periods of load. */
    private static final Sample REPORTS =
            new Sample("reports", LoadShape.steady(0).with(0.04, 0.20, 3).with(0.64, 0.80, 3), 3, 0.25, 0.4);

    private static final List<Sample> SAMPLES = List.of(THUMBNAILS, CHECKOUT, REPORTS);

    private static final DeploymentId REPLAY = new DeploymentId("replay");

    /** Service times for a trace without them. */
    private static final ServiceLaw SERVICE = ServiceLaw.parse("lognormal:mean=200ms,cv=1");

    public DemoWorkload {
        loads = List.copyOf(loads);
    }

    /**
     * The three sample deployments: steady, bursty, sleeping. Shapes are laid out over the whole run; with 30 s or more
     * each gives the controller time to scale up and down again.
     *
     * @param seed the same seed creates the same workload
     */
    public static DemoWorkload builtIn(int seconds, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new DemoWorkload(
                "demo.conf",
                SAMPLES.stream()
                        .map(sample -> new DeploymentLoad(
                                new DeploymentId(sample.name()), sample.draw(seconds, random.split())))
                        .toList());
    }

    /**
     * A recorded workload on one deployment, {@code replay}.
     *
     * @param columns of the trace, by the name that each is to be read as
     * @param speed how many seconds of the trace pass in one, positive
     * @param said receives sentences on how the trace was read
     * @throws io.swell.shared.input.BadInput if the trace breaks a rule
     */
    static DemoWorkload replay(
            Path trace, Map<String, String> columns, double speed, int seconds, long seed, Consumer<String> said) {
        TraceOptions reading = new TraceOptions(REPLAY, Optional.of(SERVICE), columns);
        LoadedTrace loaded = TraceFiles.read(List.of(trace), reading, new SplittableRandom(seed), said);
        said.accept(trace + ": " + loaded.summary());
        return new DemoWorkload(
                "demo-replay.conf", List.of(new DeploymentLoad(REPLAY, beginning(loaded.trace(), speed, seconds))));
    }

    /** From the first request on. Gaps and service times both shrink to 1/speed, so as many requests are ongoing as in the trace. */
    private static Trace beginning(Trace trace, double speed, int seconds) {
        Trace.Builder played = new Trace.Builder();
        double start = trace.arrival(0);
        for (int i = 0; i < trace.size() && trace.arrival(i) - start < seconds * speed; i++) {
            if (i == MOST_REPLAYED) {
                throw BadInput.of(
                        "--trace", "must have at most " + MOST_REPLAYED + " requests in the time replayed", "more");
            }
            played.add((trace.arrival(i) - start) / speed, trace.service(i) / speed);
        }
        return played.build();
    }
}

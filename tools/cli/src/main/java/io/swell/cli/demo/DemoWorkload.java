package io.swell.cli.demo;

import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.input.BadInput;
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

/**
 * The demo's deployment and its load.
 *
 * @param configuration resource with the deployment, in HOCON
 */
record DemoWorkload(String configuration, DeploymentId deployment, Trace schedule) {

    /** More than one machine should try to serve. */
    private static final int MOST_REPLAYED = 5_000_000;

    private static final DeploymentId REPLAY = new DeploymentId("replay");

    /** Service times for a trace without them. */
    private static final ServiceLaw SERVICE = ServiceLaw.parse("lognormal:mean=200ms,cv=1");

    /** @param seed the same seed creates the same workload */
    static DemoWorkload wave(int seconds, long seed) {
        return new DemoWorkload(Wave.CONFIGURATION, Wave.DEPLOYMENT, Wave.draw(seconds, new SplittableRandom(seed)));
    }

    boolean isWave() {
        return deployment.equals(Wave.DEPLOYMENT);
    }

    /** Writes a table that {@code swell demo --trace} reads as the same requests. */
    void write(Path file) throws IOException {
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
            out.println("arrival_us,service_us");
            for (int i = 0; i < schedule.size(); i++) {
                out.println(Math.round(schedule.arrival(i) * 1e6) + "," + Math.round(schedule.service(i) * 1e6));
            }
        }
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
        return new DemoWorkload("demo-replay.conf", REPLAY, beginning(loaded.trace(), speed, seconds));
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

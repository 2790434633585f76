package io.swell.cli.demo;

import io.swell.cli.table.TraceFiles;
import io.swell.cli.table.TraceOptions;
import io.swell.shared.id.DeploymentId;
import io.swell.simulator.trace.LoadedTrace;
import io.swell.simulator.trace.ServiceLaw;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The workload of the demo.
 *
 * @param configuration resource with the deployments, in HOCON
 * @param loads in the order of the table
 */
public record DemoWorkload(String configuration, List<DeploymentLoad> loads) {

    /** One deployment and all its requests. */
    public record DeploymentLoad(DeploymentId deployment, ArrivalSchedule schedule) {}

    /** Rises and falls slowly. */
    private static final SampleDeployment THUMBNAILS =
            new SampleDeployment("thumbnails", LoadShape.wave(0.8, 7, 0.8), 7, 100_000, 300_000);

    /** Low load with two bursts. */
    private static final SampleDeployment CHECKOUT = new SampleDeployment(
            "checkout", LoadShape.steady(1).with(0.12, 0.24, 8).with(0.54, 0.68, 10), 10, 50_000, 150_000);

    /** Idle, with two periods of load. */
    private static final SampleDeployment REPORTS = new SampleDeployment(
            "reports", LoadShape.steady(0).with(0.04, 0.20, 3).with(0.64, 0.80, 3), 3, 250_000, 400_000);

    private static final List<SampleDeployment> SAMPLES = List.of(THUMBNAILS, CHECKOUT, REPORTS);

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
                        .map(sample -> new DeploymentLoad(sample.id(), sample.draw(seconds, random.split())))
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
                "demo-replay.conf",
                List.of(new DeploymentLoad(REPLAY, ArrivalSchedule.of(loaded.trace(), speed, seconds))));
    }

    public long requests() {
        return loads.stream().mapToLong(load -> load.schedule().size()).sum();
    }
}

package io.swell.bench.cost;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.quality.workload.PoissonArrivals;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.FleetCost;
import io.swell.simulator.cost.OtherFleets;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.trace.ServiceLaw;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Simulates the load tests of a first trial, with the README's settings and with an HPA, and prints a Markdown table. */
public final class FirstHour implements Bench {

    private static final int SECONDS = 3_600;
    private static final double CALL_SECONDS = 0.2;
    private static final ServiceLaw CALLS = ServiceLaw.parse("lognormal:mean=200ms,cv=0.7");
    private static final int STALL_AT = 600;
    private static final int STALL_SECONDS = 30;

    /** Of the database that stalls: over twice what the load needs. */
    private static final int CONNECTIONS = 60;

    private static final int USUAL_POOL = 10;

    /** What Swell advises for the highest load, which keeps 32 connections busy. */
    private static final int ADVISED_POOL = 49;

    /** The floor is what the last load needs at the HPA's target. */
    private static final double HPA_TARGET = 0.7;

    /**
     * @param name for {@code --only}
     * @param nodes that the work fills, by the second
     * @param overAt the second from which the load is as low as at its end; 0 if it does not fall for good
     */
    private record Shape(String name, String title, IntToDoubleFunction nodes, int overAt) {

        boolean stalls() {
            return name.equals("stall");
        }
    }

    /**
     * @param name for {@code --only}
     * @param cores of a node
     * @param computes seconds of a call
     * @param backend a node's connection pool, if that fills before its CPU
     */
    private record Application(
            String name, String title, boolean isServer, int cores, double computes, Backend backend) {

        /** A larger pool gets the load of the usual one. */
        double callsPerNode() {
            return Math.min(
                    cores / computes,
                    (backend.isLocal() ? USUAL_POOL : backend.capacity()) / (CALL_SECONDS - computes));
        }
    }

    /** @param minutesToFloor empty if the load does not fall; infinite if the nodes stay */
    private record Result(long peak, int starts, double nodeMinutes, OptionalDouble minutesToFloor, double late) {

        static Result of(Shape shape, List<Double> nodes, int starts, double nodeSeconds, double late) {
            double floor = Math.ceil(shape.nodes().applyAsDouble(SECONDS) / HPA_TARGET);
            int steps = nodes.size();
            while (steps > 0 && nodes.get(steps - 1) < floor + 0.5) {
                steps--;
            }
            double backAt = steps == nodes.size() ? Double.POSITIVE_INFINITY : (double) steps * SECONDS / nodes.size();
            return new Result(
                    (long) Math.ceil(Collections.max(nodes)),
                    starts,
                    nodeSeconds / 60,
                    shape.overAt() == 0
                            ? OptionalDouble.empty()
                            : OptionalDouble.of(Math.max(0, backAt - shape.overAt()) / 60),
                    late);
        }

        List<String> cells() {
            String back = minutesToFloor.stream()
                    .mapToObj(minutes -> Double.isFinite(minutes) ? String.valueOf(Math.round(minutes)) : "never")
                    .findAny()
                    .orElse("-");
            return List.of(
                    String.valueOf(peak),
                    String.valueOf(starts),
                    String.valueOf(Math.round(nodeMinutes)),
                    back,
                    String.format(Locale.ROOT, "%.1f", 100 * late));
        }

        Map<String, Object> figures() {
            Map<String, Object> figures = new TreeMap<>(
                    Map.of("peakNodes", peak, "launchedNodes", starts, "nodeMinutes", nodeMinutes, "late", late));
            minutesToFloor.ifPresent(minutes -> figures.put("minutesToFloor", minutes));
            return figures;
        }
    }

    private static final List<Shape> SHAPES = List.of(
            new Shape("flat", "flat at 1.6", at -> 1.6, 0),
            new Shape("step", "a step from 1.2 to 3.2", at -> at < 600 ? 1.2 : 3.2, 0),
            new Shape("ramp", "a ramp to 3.2 in 20 min", hill(300, 1_500, 1_500, 2_100), 2_100),
            new Shape("wave", "a wave to 3.2 for 8 min", hill(600, 660, 1_080, 1_140), 1_140),
            new Shape("spike", "a spike to 3.2 for 20 s", hill(599, 600, 619, 620), 620),
            new Shape("bursts", "four bursts to 2.4 for 1 min", at -> at % 900 / 60 == 7 ? 2.4 : 0.5, 0),
            new Shape("stall", "1.6, and a stall of 30 s", at -> 1.6, STALL_AT + STALL_SECONDS));

    private static final List<Application> APPLICATIONS = List.of(
            new Application("service", "service", false, 4, 0.04, Backend.UNLIMITED),
            new Application("web", "web", true, 2, 0.04, Backend.UNLIMITED),
            new Application(
                    "pool",
                    "web, pool",
                    true,
                    2,
                    0.005,
                    new Backend(USUAL_POOL, Double.POSITIVE_INFINITY, Backend.Scope.NODE)),
            new Application(
                    "sized",
                    "web, sized pool",
                    true,
                    2,
                    0.005,
                    new Backend(ADVISED_POOL, Double.POSITIVE_INFINITY, Backend.Scope.NODE)));

    /** From 0.3 nodes to 3.2 and back, in straight lines between these seconds. */
    private static IntToDoubleFunction hill(double rises, double isUp, double falls, double isDown) {
        return at ->
                0.3 + 2.9 * Math.clamp(Math.min((at - rises) / (isUp - rises), (isDown - at) / (isDown - falls)), 0, 1);
    }

    @Override
    public String question() {
        return "how many nodes does a load test get in the first hour, beside an HPA? [--only NAMES]";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        List<String> unknown = Costs.names(call);
        List<Shape> shapes = Costs.chosen(SHAPES, Shape::name, unknown);
        List<Application> applications = Costs.chosen(APPLICATIONS, Application::name, unknown);
        BenchFailure.unless(
                unknown.isEmpty(),
                "--only must name loads or applications, such as wave,web; was: " + String.join(",", unknown));
        BenchReport report = new BenchReport("first-hour")
                .line("Swell (HPA at 70 %)\n")
                .line(
                        "| load, in nodes | application | peak nodes | node starts | node-minutes | minutes back to the floor | % late |")
                .line("| --- | --- | --: | --: | --: | --: | --: |");
        for (Shape shape : shapes) {
            for (Application application : applications) {
                if (!shape.stalls() || !application.backend().isLocal()) { // a simulation has only one backend
                    play(shape, application, report);
                }
            }
        }
        return report;
    }

    private static void play(Shape shape, Application application, BenchReport report) {
        SwellSettings settings = SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                        swell.node-pools.general { resources.cpu = %d, max-nodes = 200, start-time = 60s }
                        swell.deployments.shop { server = %b, max-ongoing-requests = auto, autoscaling { max-replicas = 500, slo.wait = 500ms } }
                        """.formatted(application.cores(), application.isServer()))
                        .withFallback(ConfigFactory.defaultReference()));
        DeploymentConfig shop = settings.deployments().getFirst();
        Trace trace = draw(shape, application);
        Conditions conditions = Conditions.of(
                        shop,
                        settings,
                        trace,
                        Costs.REPLICA_START,
                        shop.autoscaling().sloWait().orElseThrow())
                .withBackend(shape.stalls() ? Backend.of(CONNECTIONS) : application.backend())
                .withWarmUp(Costs.WARM_UP)
                .withHandles(ClusterSimulation.USUAL_CALLERS);
        double replicas = shape.nodes().applyAsDouble(0) * application.cores() / conditions.cpu();
        List<ClusterSimulation.Load> loads = List.of(new ClusterSimulation.Load(
                shop, trace, conditions.withWarmReplicas((int) Math.ceil(replicas / HPA_TARGET))));

        ClusterOutcome own = ClusterSimulation.run(settings, loads, 0.3, share -> {});
        FleetCost other = new OtherFleets(loads, settings.nodePools(), SECONDS, Optional.empty()).usualKubernetes();
        Result swell = Result.of(
                shape,
                own.nodes(),
                own.launched(),
                requireNonNull(own.pools().get("general")).paid().nodeSeconds(),
                own.deployments().getFirst().violationRate());
        Result hpa = Result.of(
                shape,
                other.nodes(),
                other.launched(),
                other.bill().nodeSeconds(),
                other.total().share());

        StringJoiner row =
                new StringJoiner(" | ", "| ", " |").add(shape.title()).add(application.title());
        for (int i = 0; i < swell.cells().size(); i++) {
            String cell = swell.cells().get(i);
            row.add(cell.equals("-") ? cell : cell + " (" + hpa.cells().get(i) + ")");
        }
        report.line(row.toString())
                .variant(shape.name() + ", " + application.name())
                .putAll(Map.of("swell", swell.figures(), "hpa", hpa.figures()));
    }

    /** A stall begins with calls that hold all connections of the database until it ends. */
    private static Trace draw(Shape shape, Application application) {
        double[] rates = IntStream.range(0, SECONDS)
                .mapToDouble(shape.nodes())
                .map(nodes -> nodes * application.callsPerNode())
                .toArray();
        Trace usual = PoissonArrivals.draw(rates, CALLS, new SplittableRandom(1));
        Trace.Builder calls = new Trace.Builder();
        int stalled = shape.stalls() ? CONNECTIONS : 0;
        for (int i = 0; i < usual.size(); i++) {
            boolean hangs = usual.arrival(i) >= STALL_AT && stalled-- > 0;
            calls.add(usual.arrival(i), hangs ? STALL_SECONDS : usual.service(i));
        }
        return calls.build().lasting(SECONDS).computing(i -> usual.service(i) * application.computes() / CALL_SECONDS);
    }
}

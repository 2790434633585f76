package io.swell.bench.cost;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.CostComparison;
import io.swell.simulator.cost.FleetCost;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Simulates public loads with the README's settings, as {@code swell simulate --node-start} does, and prints Markdown tables. */
public final class Costs implements Bench {

    /** @param rate mean of all its services together, per second */
    private record Load(String title, String file, double rate, boolean inSteps) {}

    /** The mean seconds for which a call computes and waits. */
    private record Code(String name, double computes, double waits) {}

    /** @param fleets in the order of {@link #FLEETS} */
    private record Row(Load load, Code code, List<FleetCost> fleets) {}

    private static final List<Load> LOADS = List.of(
            new Load("World Cup", "flash", 30, false),
            new Load("daily rhythm", "daily", 30, false),
            new Load("daily rhythm at 30 %", "daily", 9, false),
            new Load("daily rhythm at 15 %", "daily", 4.5, false),
            new Load("office hours", "office", 30, true),
            new Load("43 services", "many", 30, false),
            new Load("Twitter", "twitter", 30, false));

    private static final List<Code> CODES =
            List.of(new Code("waiting", 0.2, 10), new Code("mixed", 0.4, 1.6), new Code("computing", 0.4, 0));

    private static final List<String> FLEETS =
            List.of("Swell", "smallest fixed fleet", "HPA at 70 %", "Kubernetes, tuned", "HPA, pods in 2 s");

    private static final Duration REPLICA_START = Duration.ofSeconds(2);
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    /** Of log-normal times whose standard deviation is 0.7 of their mean. */
    private static final double SIGMA = Math.sqrt(Math.log(1.49));

    @Override
    public String question() {
        return "what does Swell cost on public loads, beside a fixed fleet and Kubernetes? --data DIR [--days N]";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        Path data = call.file("--data")
                .orElseThrow(() ->
                        new BenchFailure("--data must name the folder of the loads; see docs/pools/cost.md#the-loads"));
        int days = call.number("--days", 1);
        BenchFailure.unless(days >= 1, "--days must be at least 1, was: " + days);
        List<Row> rows = new ArrayList<>();
        for (Code code : CODES) {
            for (Load load : LOADS) {
                if (call.includes(code.name()) || call.includes(load.file())) {
                    Map<String, RateTable> services = RateTable.read(data.resolve("open/" + load.file() + ".csv.gz"));
                    services.replaceAll((name, rates) -> rates.firstDays(days));
                    Row row = new Row(load, code, play(load, code, services));
                    System.err.println(line(row));
                    rows.add(row);
                }
            }
        }
        BenchFailure.unless(!rows.isEmpty(), "--only must name a kind of code, or the file of a load");
        return report(rows);
    }

    private static List<FleetCost> play(Load load, Code code, Map<String, RateTable> services) {
        double factor = load.rate()
                / services.values().stream().mapToDouble(RateTable::meanRate).sum();
        SwellSettings settings = settings(services.keySet());
        SplittableRandom random = new SplittableRandom(1);
        List<ClusterSimulation.Load> played = new ArrayList<>();
        for (DeploymentConfig config : settings.deployments()) {
            RateTable rates = Objects.requireNonNull(services.get(config.id().name()));
            Trace.Builder calls = new Trace.Builder();
            rates.draw(
                    factor,
                    load.inSteps(),
                    random,
                    at -> calls.add(
                            at,
                            (code.computes() + code.waits())
                                    * Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2)));
            Trace trace = calls.size() == 0
                    ? Trace.idle()
                    : calls.build().lasting(rates.seconds()).computing(code.computes());
            played.add(new ClusterSimulation.Load(config, trace, conditions(config, trace)));
        }
        ClusterOutcome outcome = ClusterSimulation.run(settings, played, 0.3, share -> {});
        CostComparison costs = CostComparison.of(
                outcome,
                played,
                settings.nodePools(),
                new CostComparison.Choice(true, true, Optional.empty()),
                share -> {});
        List<FleetCost> fleets = new ArrayList<>(List.of(costs.swell()));
        fleets.addAll(costs.others());
        fleets.add(CostComparison.usualKubernetes(
                played, settings.nodePools(), outcome.seconds(), Optional.of(REPLICA_START)));
        return fleets;
    }

    /** The README's, with bounds that do not limit. */
    private static SwellSettings settings(Collection<String> services) {
        String text =
                """
                swell.node-pools.general { resources.cpu = 4, max-nodes = 500, start-time = 60s }
                swell.deployment-defaults { max-ongoing-requests = auto, autoscaling { max-replicas = 1000, slo.wait = 500ms } }
                """
                        + services.stream()
                                .map(name -> "swell.deployments." + name + ".autoscaling {}\n")
                                .collect(Collectors.joining());
        return SwellSettings.fromConfig(ConfigFactory.parseString(text).withFallback(ConfigFactory.defaultReference()));
    }

    private static Conditions conditions(DeploymentConfig config, Trace trace) {
        int slots = Conditions.slots(config, trace);
        return new Conditions(
                        slots,
                        REPLICA_START,
                        config.autoscaling().sloWait().orElseThrow(),
                        config.autoscaling().minReplicas(),
                        config.autoscaling().maxReplicas(),
                        trace.size() == 0 ? 0 : Conditions.warmReplicas(trace, slots))
                .withWarmUp(WARM_UP);
    }

    private static BenchReport report(List<Row> rows) {
        BenchReport report = new BenchReport("cost")
                .line("Node-hours (late requests)\n")
                .line(line("code | load", FLEETS::get))
                .line(line("--- | ---", fleet -> "--:"));
        for (Row row : rows) {
            report.line(line(row));
            Map<String, Object> figures =
                    report.variant(row.code().name() + ", " + row.load().title());
            for (int i = 0; i < FLEETS.size(); i++) {
                FleetCost fleet = row.fleets().get(i);
                figures.put(
                        FLEETS.get(i),
                        Map.of(
                                "setting",
                                fleet.setting(),
                                "nodeHours",
                                hours(fleet),
                                "late",
                                fleet.total().share(),
                                "deploymentsThatMiss",
                                fleet.brokenPromises()));
            }
        }
        return report.line("")
                .line(line("over all " + rows.size(), FLEETS::get))
                .line(line("---", fleet -> "---"))
                .line(line("Swell's node time", fleet -> fleet == 0 ? "" : relativeCost(rows, fleet)))
                .line(line("late requests", fleet -> late(rows, fleet)));
    }

    private static String relativeCost(List<Row> rows, int fleet) {
        double[] ratios = rows.stream()
                .mapToDouble(
                        row -> hours(row.fleets().get(0)) / hours(row.fleets().get(fleet)))
                .sorted()
                .toArray();
        return change(ratios[0]) + " to " + change(ratios[ratios.length - 1]) + "; median "
                + change(ratios[ratios.length / 2]);
    }

    private static String change(double ratio) {
        long percent = Math.round(100 * Math.abs(ratio - 1));
        return percent == 0 ? "the same" : percent + (ratio < 1 ? " % less" : " % more");
    }

    private static String late(List<Row> rows, int fleet) {
        DoubleSummaryStatistics percent = rows.stream()
                .mapToDouble(row -> 100 * row.fleets().get(fleet).total().share())
                .summaryStatistics();
        long missed = rows.stream()
                .filter(row -> !row.fleets().get(fleet).total().keepsPromise())
                .count();
        return String.format(
                Locale.ROOT, "%.1f to %.1f %%; above 1 %% in %d", percent.getMin(), percent.getMax(), missed);
    }

    private static String line(Row row) {
        return line(row.code().name() + " | " + row.load().title(), i -> {
            FleetCost fleet = row.fleets().get(i);
            return String.format(
                    Locale.ROOT,
                    "%,.0f (%.2f %%)",
                    hours(fleet),
                    100 * fleet.total().share());
        });
    }

    private static String line(String head, IntFunction<String> ofFleet) {
        return IntStream.range(0, FLEETS.size())
                .mapToObj(ofFleet)
                .collect(Collectors.joining(" | ", "| " + head + " | ", " |"));
    }

    private static double hours(FleetCost fleet) {
        return fleet.bill().nodeSeconds() / 3_600;
    }
}

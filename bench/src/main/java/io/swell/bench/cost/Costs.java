package io.swell.bench.cost;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.NodePoolConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Routing;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.CostComparison;
import io.swell.simulator.cost.FleetCost;
import io.swell.simulator.cost.OtherFleets;
import io.swell.simulator.swell.ClusterSimulation;
import io.swell.simulator.swell.FedHpa;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Simulates public loads with the README's settings, as {@code swell simulate --node-start} does, and prints Markdown tables. */
public final class Costs implements Bench {

    /**
     * @param name for {@code --only}
     * @param rate mean of all its services together, per second
     * @param replicas the fewest of each service
     */
    private record Load(String name, String title, String file, double rate, int replicas) {

        /** Whether a rate holds for its whole window, since the load does change suddenly. */
        boolean isInSteps() {
            return file.equals("office");
        }
    }

    /**
     * The mean seconds for which a call computes and waits.
     *
     * @param calls so many times the load's rate
     * @param cores of a node
     * @param loads on which it is played, since more calls take longer to simulate; empty for all
     */
    private record Code(String name, double computes, double waits, int calls, int cores, List<String> loads) {

        boolean isPlayedOn(Load load) {
            return loads.isEmpty() || loads.contains(load.name());
        }

        boolean isServer() {
            return name.startsWith("web");
        }

        /** At 70 % load, a server's warm-up then takes as much CPU time as the measured one. */
        Duration warmUp() {
            return isServer() ? Duration.ofMinutes(1).dividedBy(cores) : WARM_UP;
        }

        String group() {
            if (isServer()) {
                return "of web applications";
            }
            return computes >= 0.1 ? "with heavy calls" : "with light calls";
        }
    }

    /** A column of the table, and its name for {@code --only}. */
    private enum Fleet {
        SWELL("swell", "Swell"),
        FED("fed", "HPA, fed by Swell"),
        SLOW_START("slow-start", "the same with slow start"),
        FIXED("fixed", "smallest fixed fleet"),
        HPA("hpa", "HPA at 70 %"),
        LEAST_REQUEST("least-request", "HPA, least request"),
        TUNED("tuned", "Kubernetes, tuned"),
        QUICK_PODS("quick-pods", "HPA, pods in 2 s");

        final String key;
        final String title;

        Fleet(String key, String title) {
            this.key = key;
            this.title = title;
        }

        boolean runs(Code code) {
            return code.isServer() || (this != FED && this != SLOW_START);
        }
    }

    private record Row(Load load, Code code, Map<Fleet, FleetCost> fleets) {

        FleetCost of(Fleet fleet) {
            return Objects.requireNonNull(fleets.get(fleet));
        }
    }

    private static final List<Load> LOADS = List.of(
            new Load("flash", "World Cup", "flash", 30, 1),
            new Load("daily", "daily rhythm", "daily", 30, 1),
            new Load("daily-30", "daily rhythm at 30 %", "daily", 9, 1),
            new Load("daily-15", "daily rhythm at 15 %", "daily", 4.5, 1),
            new Load("daily-15-two", "the same, two replicas", "daily", 4.5, 2),
            new Load("twitter", "Twitter", "twitter", 30, 1),
            new Load("office", "office hours", "office", 30, 1),
            new Load("many", "43 services", "many", 30, 1),
            new Load("many-two", "the same, two replicas each", "many", 30, 2));

    private static final List<Code> CODES = List.of(
            new Code("waiting", 0.2, 10, 1, 4, List.of()),
            new Code("mixed", 0.4, 1.6, 1, 4, List.of()),
            new Code("short", 0.1, 0.4, 4, 4, List.of("daily", "many")),
            new Code("computing", 0.4, 0, 1, 4, List.of()),
            new Code("service-40", 0.04, 0.16, 3, 2, List.of("daily", "many")),
            new Code("service-10", 0.01, 0.04, 4, 1, List.of("daily")),
            new Code("web-40", 0.04, 0.16, 3, 2, List.of("flash", "daily")),
            new Code("web-10", 0.01, 0.04, 4, 1, List.of("daily")));

    static final Duration REPLICA_START = Duration.ofSeconds(2);
    static final Duration WARM_UP = Duration.ofSeconds(30);

    /** Of log-normal times whose standard deviation is 0.7 of their mean. */
    private static final double SIGMA = Math.sqrt(Math.log(1.49));

    @Override
    public String question() {
        return "what does Swell cost on public loads, beside a fixed fleet and Kubernetes? --data DIR [--days N] [--callers N] [--only NAMES]";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        Path data = call.file("--data")
                .orElseThrow(() -> new BenchFailure(
                        "--data must name the folder of the loads; see docs/reference/performance.md#cost"));
        int days = call.number("--days", 1);
        BenchFailure.unless(days >= 1, "--days must be at least 1, was: " + days);
        int callers = call.number("--callers", ClusterSimulation.USUAL_CALLERS);
        BenchFailure.unless(callers >= 1 && callers <= 1_000, "--callers must be from 1 to 1000, was: " + callers);
        List<String> unknown = names(call);
        List<Code> codes = chosen(CODES, Code::name, unknown);
        List<Load> loads = chosen(LOADS, Load::name, unknown);
        List<Fleet> fleets = chosen(List.of(Fleet.values()), fleet -> fleet.key, unknown);
        BenchFailure.unless(
                unknown.isEmpty(),
                "--only must name kinds of code, loads or fleets, such as mixed,many,swell; was: "
                        + String.join(",", unknown));
        List<Row> rows = new ArrayList<>();
        for (Code code : codes) {
            for (Load load : loads.stream().filter(code::isPlayedOn).toList()) {
                Map<String, RateTable> services = RateTable.read(data.resolve("open/" + load.file() + ".csv.gz"));
                services.replaceAll((name, rates) -> rates.firstDays(days));
                SwellSettings settings = settings(services.keySet(), load.replicas(), code);
                Row row = new Row(
                        load,
                        code,
                        play(
                                settings,
                                draw(settings, load, code, services, callers),
                                fleets.stream()
                                        .filter(fleet -> fleet.runs(code))
                                        .toList()));
                System.err.println(line(row));
                rows.add(row);
            }
        }
        BenchFailure.unless(!rows.isEmpty(), "that code is not played on those loads; all code is played on daily");
        return report(rows);
    }

    /** Those of {@code --only}, in a list that may be changed. */
    static List<String> names(BenchMain.Call call) {
        String only = call.options().get("--only");
        return new ArrayList<>(only == null ? List.of() : List.of(only.split(",", -1)));
    }

    /** Those whose names it removes from the list, or all if the list names none. */
    static <T> List<T> chosen(List<T> all, Function<T, String> name, List<String> names) {
        List<T> named =
                all.stream().filter(each -> names.contains(name.apply(each))).toList();
        names.removeAll(named.stream().map(name).toList());
        return named.isEmpty() ? all : named;
    }

    private static List<ClusterSimulation.Load> draw(
            SwellSettings settings, Load load, Code code, Map<String, RateTable> services, int callers) {
        double factor = code.calls()
                * load.rate()
                / services.values().stream().mapToDouble(RateTable::meanRate).sum();
        SplittableRandom random = new SplittableRandom(1);
        List<ClusterSimulation.Load> played = new ArrayList<>();
        for (DeploymentConfig config : settings.deployments()) {
            RateTable rates = Objects.requireNonNull(services.get(config.id().name()));
            Trace.Builder calls = new Trace.Builder();
            rates.draw(
                    factor,
                    load.isInSteps(),
                    random,
                    at -> calls.add(
                            at,
                            (code.computes() + code.waits())
                                    * Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2)));
            Trace trace = calls.size() == 0
                    ? Trace.idle()
                    : calls.build().lasting(rates.seconds()).computing(code.computes());
            played.add(new ClusterSimulation.Load(
                    config,
                    trace,
                    Conditions.of(
                                    config,
                                    settings,
                                    trace,
                                    REPLICA_START,
                                    config.autoscaling().sloWait().orElseThrow())
                            .withWarmUp(code.warmUp())
                            .withHandles(callers)));
        }
        return played;
    }

    private static Map<Fleet, FleetCost> play(
            SwellSettings settings, List<ClusterSimulation.Load> loads, List<Fleet> fleets) {
        List<NodePoolConfig> pools = settings.nodePools();
        double seconds = ClusterSimulation.seconds(loads);
        OtherFleets others = new OtherFleets(loads, pools, seconds, Optional.empty());
        Map<Fleet, FleetCost> costs = new EnumMap<>(Fleet.class);
        for (Fleet fleet : fleets) {
            costs.put(
                    fleet,
                    switch (fleet) {
                        case SWELL ->
                            CostComparison.of(
                                            ClusterSimulation.run(settings, loads, 0.3, share -> {}),
                                            loads,
                                            pools,
                                            new CostComparison.Choice(false, false, Optional.empty()),
                                            share -> {})
                                    .swell();
                        case FED -> fed(settings, loads);
                        case SLOW_START -> fed(settings, behind(Routing.SLOW_START, loads));
                        case FIXED -> others.fixed();
                        case HPA -> others.usualKubernetes();
                        case LEAST_REQUEST ->
                            new OtherFleets(behind(Routing.LEAST_BUSY, loads), pools, seconds, Optional.empty())
                                    .kubernetesWithMesh();
                        case TUNED -> others.tunedKubernetes(share -> {});
                        case QUICK_PODS ->
                            new OtherFleets(loads, pools, seconds, Optional.of(REPLICA_START)).usualKubernetes();
                    });
        }
        return costs;
    }

    private static FleetCost fed(SwellSettings settings, List<ClusterSimulation.Load> loads) {
        return CostComparison.ofFedHpa(FedHpa.run(settings, loads, 0.3, share -> {}), loads);
    }

    private static List<ClusterSimulation.Load> behind(Routing balancer, List<ClusterSimulation.Load> loads) {
        return loads.stream()
                .map(load -> new ClusterSimulation.Load(
                        load.deployment(),
                        load.trace(),
                        load.conditions()
                                .withCallers(load.conditions().callers().withBalancer(balancer))))
                .toList();
    }

    /** The README's, with bounds that do not limit. */
    private static SwellSettings settings(Collection<String> services, int replicas, Code code) {
        String text = """
                swell.node-pools.general { resources.cpu = %d, max-nodes = 500, start-time = 60s }
                swell.deployment-defaults { max-ongoing-requests = auto, autoscaling { max-replicas = 1000, slo.wait = 500ms } }
                swell.deployment-defaults.autoscaling.min-replicas = %d
                """.formatted(code.cores(), replicas)
                + services.stream()
                        .map(name ->
                                "swell.deployments." + name + " { server = " + code.isServer() + ", autoscaling {} }\n")
                        .collect(Collectors.joining());
        return SwellSettings.fromConfig(ConfigFactory.parseString(text).withFallback(ConfigFactory.defaultReference()));
    }

    private static BenchReport report(List<Row> rows) {
        BenchReport report = new BenchReport("cost").line("Node-hours (late requests, node starts)");
        rows.stream()
                .collect(Collectors.groupingBy(row -> row.code().group(), LinkedHashMap::new, Collectors.toList()))
                .forEach((title, group) -> tabulate(title, group, report));
        for (Row row : rows) {
            Map<String, Object> figures =
                    report.variant(row.code().name() + ", " + row.load().name());
            row.fleets().forEach((fleet, cost) -> figures.put(fleet.title, figures(cost)));
        }
        return report;
    }

    private static Map<String, Object> figures(FleetCost cost) {
        return Map.of(
                "setting", cost.setting(),
                "nodeHours", hours(cost),
                "late", cost.total().share(),
                "deploymentsThatMiss", cost.brokenPromises(),
                "launchedNodes", cost.launched(),
                "nodes", cost.nodes());
    }

    private static void tabulate(String title, List<Row> rows, BenchReport report) {
        Collection<Fleet> fleets = rows.getFirst().fleets().keySet();
        report.line("")
                .line(line("code | load", fleets, fleet -> fleet.title))
                .line(line("--- | ---", fleets, fleet -> "--:"));
        rows.forEach(row -> report.line(line(row)));
        report.line("")
                .line(line("over the " + rows.size() + " " + title, fleets, fleet -> fleet.title))
                .line(line("---", fleets, fleet -> "---"));
        for (Fleet own : List.of(Fleet.SWELL, Fleet.FED)) {
            if (fleets.contains(own)) {
                report.line(line(
                        "node time of " + own.title,
                        fleets,
                        fleet -> fleet == own ? "" : relativeCost(rows, own, fleet)));
            }
        }
        report.line(line("late requests", fleets, fleet -> late(rows, fleet)))
                .line(line("node starts", fleets, fleet -> starts(rows, fleet)))
                .line(line("services that miss their own goal", fleets, fleet -> missing(rows, fleet)));
    }

    private static String starts(List<Row> rows, Fleet fleet) {
        return String.valueOf(
                rows.stream().mapToInt(row -> row.of(fleet).launched()).sum());
    }

    private static String missing(List<Row> rows, Fleet fleet) {
        long served = rows.stream()
                .flatMap(row -> row.of(fleet).deployments().values().stream())
                .filter(service -> service.requests() > 0)
                .count();
        return rows.stream().mapToInt(row -> row.of(fleet).brokenPromises()).sum() + " of " + served;
    }

    private static String relativeCost(List<Row> rows, Fleet own, Fleet fleet) {
        double[] ratios = rows.stream()
                .mapToDouble(row -> hours(row.of(own)) / hours(row.of(fleet)))
                .sorted()
                .toArray();
        return change(ratios[0]) + " to " + change(ratios[ratios.length - 1]) + "; median "
                + change((ratios[(ratios.length - 1) / 2] + ratios[ratios.length / 2]) / 2);
    }

    private static String change(double ratio) {
        long percent = Math.round(100 * Math.abs(ratio - 1));
        return percent == 0 ? "the same" : percent + (ratio < 1 ? " % less" : " % more");
    }

    private static String late(List<Row> rows, Fleet fleet) {
        DoubleSummaryStatistics percent = rows.stream()
                .mapToDouble(row -> 100 * row.of(fleet).total().share())
                .summaryStatistics();
        long missed = rows.stream()
                .filter(row -> !row.of(fleet).total().keepsPromise())
                .count();
        return String.format(
                Locale.ROOT, "%.1f to %.1f %%; above 1 %% in %d", percent.getMin(), percent.getMax(), missed);
    }

    private static String line(Row row) {
        return line(row.code().name() + " | " + row.load().title(), row.fleets().keySet(), column -> {
            FleetCost fleet = row.of(column);
            return String.format(
                    Locale.ROOT,
                    "%,.0f (%.2f %%, %d)",
                    hours(fleet),
                    100 * fleet.total().share(),
                    fleet.launched());
        });
    }

    private static String line(String head, Collection<Fleet> fleets, Function<Fleet, String> cell) {
        return fleets.stream().map(cell).collect(Collectors.joining(" | ", "| " + head + " | ", " |"));
    }

    private static double hours(FleetCost fleet) {
        return fleet.bill().nodeSeconds() / 3_600;
    }
}

package io.swell.bench.quality;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain.Call;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.quality.workload.PoissonArrivals;
import io.swell.bench.quality.workload.PublicLoads;
import io.swell.bench.quality.workload.Workload;
import io.swell.cli.text.TextTable;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Backend;
import io.swell.simulator.Conditions;
import io.swell.simulator.Outcome;
import io.swell.simulator.Trace;
import io.swell.simulator.Witness;
import io.swell.simulator.swell.SwellPolicy;
import io.swell.simulator.trace.ServiceLaw;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Simulates healthy loads, which must get no diagnosis, and loads behind a bottleneck, with and without stopping at it. */
public final class Bottlenecks implements Bench {

    private static final List<String> POLICIES = List.of("adaptive", "ongoing-requests");
    private static final ServiceLaw SERVICES = ServiceLaw.parse("lognormal:mean=300ms,cv=1");
    private static final int SECONDS = 900;
    private static final int LIFTED_AT = 400;

    @Override
    public String question() {
        return "are bottlenecks found, and only they? What does stop-at-bottleneck save? --first N draws other loads";
    }

    @Override
    public BenchReport run(Call call) {
        PublicLoads recorded = QualityRun.recorded(call);
        BenchReport report = new BenchReport(call.name());
        recorded.missing().forEach(name -> report.line("SKIPPED: " + name + ": the recording is missing"));
        int first = call.number("--first", 1);
        int seeds = call.quick() ? 10 : 100;

        Map<String, List<Setting>> healthy = new LinkedHashMap<>();
        healthy.put(
                "real loads",
                recorded.present().stream()
                        .flatMap(load -> seeded(load, first, call.quick() ? 1 : 4).stream())
                        .toList());
        healthy.put(
                "drawn loads",
                new DrawnMatrix(recorded.present()).of(first, 4 * seeds).settings());
        healthy.put("5 times heavier at once", seeded(open(_ -> 40, t -> t < 200 ? 1 : 5), first, seeds));
        healthy.put("5 times heavier slowly", seeded(open(_ -> 40, t -> 1 + Math.min(4, t / 120)), first, seeds));
        healthy.put("100 callers", seeded(callers(100, 100_000), first, seeds / 5));
        healthy(healthy, report);
        limited(first, seeds / 5, report);
        return report;
    }

    private static void healthy(Map<String, List<Setting>> loads, BenchReport report) {
        TextTable table = new TextTable(
                "healthy load", ">runs", ">diagnosed", ">with stop: diagnosed", ">changed", ">late, % more");
        loads.forEach((name, settings) -> {
            List<Pair> runs = POLICIES.stream()
                    .flatMap(policy -> pairs(settings, policy, Backend.UNLIMITED).stream())
                    .toList();
            long diagnosed = count(runs, run -> run.plain.wasDiagnosed());
            table.row(
                    name,
                    runs.size(),
                    diagnosed,
                    count(runs, run -> run.stopping.wasDiagnosed()),
                    count(runs, run -> !run.plain.outcome.events().equals(run.stopping.outcome.events())),
                    number(100
                            * mean(
                                    runs,
                                    run -> run.stopping.outcome.violationRate() - run.plain.outcome.violationRate())));
            if (!runs.isEmpty()) {
                report.must(Must.atMost("diagnosed of " + name, "%", 1, 100.0 * (double) diagnosed / runs.size()));
            }
        });
        report.table(table).line("");
    }

    private static void limited(int first, int seeds, BenchReport report) {
        record Case(String name, Workload load, Backend backend) {}
        TextTable table = new TextTable(
                "bottleneck",
                "policy",
                ">runs",
                ">named",
                ">after s",
                ">replicas",
                ">with stop",
                ">answers %",
                ">worst %",
                ">follows in s");
        for (Case each : List.of(
                new Case("8 at a time, 100 callers", callers(100, 24_000), Backend.of(8)),
                new Case("30 at a time, 130 a second", open(t -> t < 60 ? 50 : 130, _ -> 1), Backend.of(30)),
                new Case("30 at a time, a slow rise", open(t -> Math.min(130, 50 + t / 4), _ -> 1), Backend.of(30)),
                new Case("8 at a time, then no limit", callers(100, 100_000), new Backend(8, LIFTED_AT)))) {
            for (String policy : POLICIES) {
                List<Pair> runs = pairs(seeded(each.load, first, seeds), policy, each.backend);
                List<Pair> named =
                        runs.stream().filter(run -> run.plain.wasDiagnosed()).toList();
                boolean isLifted = each.backend.untilSeconds() == LIFTED_AT;
                table.row(
                        each.name,
                        policy,
                        runs.size(),
                        named.size(),
                        named.isEmpty() ? "-" : number(mean(named, run -> run.plain.diagnosedAt)),
                        number(mean(runs, run -> run.plain.replicas())),
                        number(mean(runs, run -> run.stopping.replicas())),
                        number(mean(runs, Pair::answers)),
                        number(runs.stream().mapToDouble(Pair::answers).min().orElseThrow()),
                        isLifted
                                ? number(runs.stream()
                                        .mapToDouble(run -> run.stopping.followsIn())
                                        .max()
                                        .orElseThrow())
                                : "-");
            }
        }
        report.table(table);
    }

    /** Requests at a rate per second, whose service times are multiplied; both by the time in seconds. */
    private static Workload open(DoubleUnaryOperator rate, DoubleUnaryOperator weight) {
        return new Workload("open", true, random -> {
            Trace drawn = PoissonArrivals.draw(
                    IntStream.range(0, SECONDS).mapToDouble(rate::applyAsDouble).toArray(), SERVICES, random);
            Trace.Builder weighted = new Trace.Builder();
            for (int i = 0; i < drawn.size(); i++) {
                weighted.add(drawn.arrival(i), drawn.service(i) * weight.applyAsDouble(drawn.arrival(i)));
            }
            return weighted.build();
        });
    }

    private static Workload callers(int callers, int requests) {
        return new Workload("callers", true, random -> {
            Trace.Builder trace = new Trace.Builder();
            IntStream.range(0, requests).forEach(_ -> trace.add(5, SERVICES.draw(random)));
            return trace.build().fromCallers(callers);
        });
    }

    private static List<Setting> seeded(Workload load, int first, int seeds) {
        return IntStream.range(first, first + seeds)
                .mapToObj(seed -> new Setting(load, seed, seed % 2 == 0 ? 2 : 10, 5, List.of(0.5)))
                .toList();
    }

    private static List<Pair> pairs(List<Setting> settings, String policy, Backend backend) {
        List<Pair> pairs = new ArrayList<>();
        for (Setting setting : settings) {
            Trace trace = setting.workload().trace(setting.seed());
            Conditions usual = setting.conditions(trace, setting.slos().getFirst());
            Conditions conditions = setting.workload().name().equals("callers") ? usual.withWarmReplicas(1) : usual;
            pairs.add(new Pair(
                    new Run(policy, false, trace, conditions.withBackend(backend)),
                    new Run(policy, true, trace, conditions.withBackend(backend))));
        }
        return pairs;
    }

    private static long count(List<Pair> runs, Predicate<Pair> holds) {
        return runs.stream().filter(holds).count();
    }

    private static double mean(List<Pair> runs, ToDoubleFunction<Pair> value) {
        return runs.stream().mapToDouble(value).average().orElse(0);
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 1 ? "%.2f" : "%.1f", value);
    }

    /** The same requests without and with {@code stop-at-bottleneck}. */
    private record Pair(Run plain, Run stopping) {

        /** Answers per second with it, in percent of those without. */
        double answers() {
            return 100 * plain.endedAt / stopping.endedAt;
        }
    }

    private static final class Run implements Witness {

        private static final int REPLICAS_FOR_THE_CALLERS = 20;

        private final Outcome outcome;
        private double diagnosedAt = Double.POSITIVE_INFINITY;
        private double endedAt;

        Run(String policy, boolean stops, Trace trace, Conditions conditions) {
            String configuration = """
                    swell.deployments.it {
                      max-ongoing-requests = %d
                      autoscaling { max-replicas = %d, policy = %s, slo.wait = %dms, stop-at-bottleneck = %b }
                    }
                    """.formatted(
                            conditions.slots(),
                            conditions.maxReplicas(),
                            policy,
                            conditions.slo().toMillis(),
                            stops);
            SwellSettings settings = SwellSettings.fromConfig(
                    ConfigFactory.parseString(configuration).withFallback(ConfigFactory.defaultReference()));
            outcome = new SwellPolicy(
                            policy,
                            settings.deployments().getFirst(),
                            settings.controller(),
                            settings.metricsPusher(),
                            0.3)
                    .play(trace, conditions, this);
        }

        @Override
        public void diagnosed(double now, boolean hasBottleneck) {
            diagnosedAt = Math.min(diagnosedAt, now);
        }

        @Override
        public void ended(double now, double[] waits) {
            endedAt = now;
        }

        boolean wasDiagnosed() {
            return Double.isFinite(diagnosedAt);
        }

        double replicas() {
            return outcome.replicaSeconds() / endedAt;
        }

        double followsIn() {
            return outcome.events().stream()
                    .filter(change -> change.at() > LIFTED_AT && change.to() >= REPLICAS_FOR_THE_CALLERS)
                    .mapToDouble(change -> change.at() - LIFTED_AT)
                    .findFirst()
                    .orElse(Double.POSITIVE_INFINITY);
        }
    }
}

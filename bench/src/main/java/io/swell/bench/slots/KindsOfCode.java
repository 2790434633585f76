package io.swell.bench.slots;

import com.typesafe.config.ConfigFactory;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import io.swell.shared.config.DeploymentConfig;
import io.swell.shared.config.SwellSettings;
import io.swell.simulator.Conditions;
import io.swell.simulator.Trace;
import io.swell.simulator.cost.FleetCost;
import io.swell.simulator.cost.OtherFleets;
import io.swell.simulator.swell.ClusterOutcome;
import io.swell.simulator.swell.ClusterSimulation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.zip.GZIPInputStream;

/** Simulates a day, compressed to six hours, for each {@link KindOfCode} on nodes of four CPUs that start in a minute. */
public final class KindsOfCode implements Bench {

    /** @param delayed percent of the calls that took 500 ms longer than on an idle node */
    private record Result(double nodeHours, double delayed, int starts) {
        String text() {
            return String.format(Locale.ROOT, "%.1f / %.2f / %d", nodeHours, delayed, starts);
        }
    }

    @Override
    public String question() {
        return "what do measured slots cost and delay in simulated days, beside fixed ones and an HPA?";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        BenchReport report = new BenchReport(call.name()).line("node-hours / % delayed / node starts");
        DoubleUnaryOperator day = call.file("--shared")
                .map(KindsOfCode::recordedDay)
                .orElse(share -> 1 - 0.7 * Math.cos(2 * Math.PI * share));
        TextTable table = new TextTable("code", ">5 slots", ">by hand", ">HPA", ">auto");
        for (KindOfCode kind : KindOfCode.ALL) {
            if (!call.includes(kind.name())) {
                continue;
            }
            Trace trace = kind.draw(day, call.number("--first", 1));
            Result auto = swell(kind, trace, "auto");
            if (call.quick()) {
                table.row(kind.name(), "", "", "", auto.text());
                continue;
            }
            Result five = swell(kind, trace, "5");
            Result byHand = swell(kind, trace, Integer.toString(kind.byHand()));
            Result hpa = hpa(kind, trace);
            table.row(kind.name(), five.text(), byHand.text(), hpa.text(), auto.text());
            report.variant(kind.name()).putAll(Map.of("five", five, "byHand", byHand, "hpa", hpa, "auto", auto));
            goals(kind, auto, five, byHand, hpa).forEach(report::must);
        }
        return report.table(table);
    }

    private static List<Must> goals(KindOfCode kind, Result auto, Result five, Result byHand, Result hpa) {
        String name = kind.name();
        return switch (name) {
            case "waiting", "llm", "hiccups", "slowdown" ->
                List.of(cost(name, auto, "5 slots", five, 1), cost(name, auto, "the HPA", hpa, 1.15));
            case "pool", "lock" ->
                List.of(
                        cost(name, auto, "5 slots", five, 1.15),
                        Must.atMost(name + ": delayed", "%", five.delayed() + 1, auto.delayed()));
            default ->
                List.of(
                        cost(name, auto, "by hand", byHand, 1.3),
                        Must.atMost(name + ": delayed", "%", 1, auto.delayed()));
        };
    }

    private static Must cost(String kind, Result auto, String name, Result other, double most) {
        return Must.atMost(kind + ": cost relative to " + name, "", most, auto.nodeHours() / other.nodeHours());
    }

    private static Result swell(KindOfCode kind, Trace trace, String slots) {
        SwellSettings settings = settings(slots);
        ClusterOutcome outcome = ClusterSimulation.run(settings, load(kind, trace, settings), 0.3, share -> {});
        return new Result(
                Objects.requireNonNull(outcome.pools().get("general")).paid().nodeSeconds() / 3_600,
                100 * outcome.deployments().get(0).violationRate(),
                outcome.launched());
    }

    private static Result hpa(KindOfCode kind, Trace trace) {
        SwellSettings settings = settings("auto");
        FleetCost cost = new OtherFleets(
                        load(kind, trace, settings), settings.nodePools(), KindOfCode.SECONDS, Optional.empty())
                .usualKubernetes();
        return new Result(cost.bill().nodeSeconds() / 3_600, 100 * cost.total().share(), cost.launched());
    }

    private static SwellSettings settings(String slots) {
        return SwellSettings.fromConfig(
                ConfigFactory.parseString("""
                swell.node-pools.general { resources.cpu = 4, min-nodes = 1, max-nodes = 100, start-time = 60s }
                swell.deployments.it { max-ongoing-requests = %s, autoscaling { max-replicas = 400, slo.wait = 500ms } }
                """.formatted(slots)).withFallback(ConfigFactory.defaultReference()));
    }

    /** It begins with enough replicas, so that it does not measure the first start. */
    private static List<ClusterSimulation.Load> load(KindOfCode kind, Trace trace, SwellSettings settings) {
        DeploymentConfig config = settings.deployments().get(0);
        int slots = Conditions.slots(config, trace);
        int warm = Conditions.warmReplicas(trace, Math.min(slots, kind.byHand()));
        Conditions conditions = new Conditions(slots, Duration.ofSeconds(2), Duration.ofMillis(500), 1, 400, warm);
        return List.of(new ClusterSimulation.Load(config, trace, conditions.withBackend(kind.backend())));
    }

    /** The first day of a table of rates, from 4 o'clock on. */
    private static DoubleUnaryOperator recordedDay(Path shared) {
        Path file = shared.resolve("money/data/open/daily.csv.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            double[] rates = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .filter(row -> Double.parseDouble(row[1]) <= 86_400)
                    .mapToDouble(row -> Double.parseDouble(row[2]))
                    .toArray();
            double mean = Arrays.stream(rates).average().orElseThrow();
            return share -> {
                double place = (share + 4 / 24.0) % 1 * (rates.length - 1);
                int row = (int) place;
                return (rates[row] + (rates[row + 1] - rates[row]) * (place - row)) / mean;
            };
        } catch (IOException e) {
            throw new BenchFailure("cannot read " + file, e);
        }
    }
}

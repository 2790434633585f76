package io.swell.bench.reports;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.OnOff;
import io.swell.bench.OnOff.Block;
import io.swell.bench.Rig;
import io.swell.bench.Rig.Measured;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.sender.Way;
import io.swell.shared.protocol.TimedReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares Swell's reports with simpler ways to report the same load. The size is that of the problem statement: 1,500
 * deployments, each with a handle in each of 10 processes.
 *
 * <p>A round measures with 1 %, 10 % and all of the deployments changing. For each share it measures Swell, then the
 * simpler ways, then an off block: the CPU time without any reports. The simpler ways report to another JVM, so
 * meanwhile the controller's look-back windows settle. Each measurement of Swell thus has an off block before and after
 * it, and is compared with both; see {@link OnOff}. A round ends with another measurement of Swell with 1 % changing:
 * that cost is the smallest, so noise affects it most.
 */
public final class FanIn implements Bench {

    private static final long INTERVAL_MICROS = 1_000_000;
    private static final double[] CHANGING = {0.01, 0.1, 1.0};
    private static final int ROUNDS = 3;
    private static final int WARMING_TURNS = 5;
    private static final int FIRST_EXTRA = 5_000;
    private static final int FEW_ROWS = 15;

    /** Several intervals: long enough for the controller to assign each process its time within the interval. */
    private static final Duration SWELL_SETTLES = Duration.ofSeconds(3);

    private static final Duration NAIVE_SETTLES = Duration.ofSeconds(1);
    /** Lets the look-back windows settle where no simpler way to report is measured after Swell. */
    private static final Duration WINDOWS_SETTLE = Duration.ofSeconds(6);

    /** The load of the warm-up raised targets, which fall after {@code downscale-delay}. */
    private static final Duration DOWNSCALES_END = Duration.ofSeconds(20);

    private static final Duration OFF_SETTLES = Duration.ofMillis(1_500);

    /** Seconds for which each kind of block is measured: the smaller the cost, the longer. */
    private record Lengths(int off, int swell, int naive) {}

    private final OnOff onOff = new OnOff();
    private final Samples senderIdleMicrosPerSecond = new Samples();

    @Override
    public String question() {
        return "what does one report per process save over one per handle? 15,000 handles, 10 processes, every 1 s";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        List<FanInCase> cases = cases();
        Lengths lengths = call.quick() ? new Lengths(4, 4, 2) : new Lengths(5, 8, 2);
        try (Rig rig = new Rig(configuration(), 1_024, 1_024)) {
            rig.site.admitHosts(0, FanInCase.PROCESSES, true);
            rig.site.create(0, FanInCase.PROCESSES, FanInCase.HANDLES, FanInCase.HANDLES);
            warmUp(rig, call.quick());
            Rig.sleep(DOWNSCALES_END);
            off(rig, lengths);
            for (int round = 0; round < (call.quick() ? 1 : ROUNDS); round++) {
                for (double changing : CHANGING) {
                    for (FanInCase one : cases) {
                        if (one.changing == changing) {
                            measure(rig, one, lengths);
                        }
                    }
                    off(rig, lengths);
                }
                measure(rig, cases.getFirst(), lengths); // the smallest cost, see above
                Rig.sleep(WINDOWS_SETTLE);
                off(rig, lengths);
            }
        }
        return new FanInReport(cases, onOff, senderIdleMicrosPerSecond.median()).report();
    }

    /**
     * By share of changing deployments, the smallest first. For each share Swell comes first, then the simpler ways,
     * the most expensive first.
     */
    private static List<FanInCase> cases() {
        List<FanInCase> cases = new ArrayList<>();
        for (double changing : CHANGING) {
            cases.add(new FanInCase(Way.SWELL, changing));
            cases.add(new FanInCase(Way.PER_HANDLE, changing));

            cases.add(new FanInCase(Way.GROUPED_COLUMNAR, changing));
        }
        return cases;
    }

    /**
     * The long {@code report-expiry} keeps processes that the bench pauses from counting as missing. The controller
     * decides twice a second until a {@code look-back-period} after the last change; that must end before an off block,
     * or the cost of decisions would be subtracted.
     */
    private static String configuration() {
        return BenchNode.QUIET + TimedReports.CONFIGURATION + "swell.controller.report-expiry = 1h\n"
                + "swell.deployment-defaults.autoscaling { min-replicas = 0, max-replicas = 10,"
                + " target-ongoing-requests = 50, look-back-period = 6s, downscale-delay = 60s }\n"
                + BenchNode.deployments(FanInCase.HANDLES);
    }

    /**
     * Runs each way to report faster than it is measured, so that the JVMs compile its code. At ten messages a second
     * that takes hours, and the figures would say nothing about the days after.
     *
     * <p>First, the controller gets thousands of small and large reports a second from extra processes, which then
     * leave. Next, the measured processes send five hundred a second, in turns with the measured pace and with pauses.
     * These turns are necessary: code that runs only at that pace or in a pause makes the JVM discard compiled code,
     * which would again take hours to compile. With two turns a report costs a fifth more than with eight.
     */
    private static void warmUp(Rig rig, boolean quick) {
        warmUpByDraining(rig, FIRST_EXTRA, FEW_ROWS, quick);
        warmUpByDraining(rig, FIRST_EXTRA + FanInCase.PROCESSES, FanInCase.HANDLES, quick);
        for (int turn = 0; turn < (quick ? 1 : WARMING_TURNS); turn++) {
            for (double changing : CHANGING) {
                rig.site.drive(Way.SWELL.label(), changing, INTERVAL_MICROS / 50);
                Rig.sleep(Duration.ofMillis(2_500));
                rig.site.drive(Way.SWELL.label(), changing, INTERVAL_MICROS);
                Rig.sleep(Duration.ofMillis(1_500));
            }
            rig.pause();
            Rig.sleep(Duration.ofSeconds(1));
        }
        for (Way way : Way.values()) {
            if (way != Way.SWELL) {
                rig.site.drive(way.label(), 1, way == Way.PER_HANDLE ? INTERVAL_MICROS : INTERVAL_MICROS / 10);
                rig.awaitCompiled(Duration.ofSeconds(4));
                rig.pause();
            }
        }
    }

    private static void warmUpByDraining(Rig rig, int first, int rows, boolean quick) {
        rig.site.admit(first, FanInCase.PROCESSES);
        rig.sender.ask(
                "drain", Map.of("first", first, "count", FanInCase.PROCESSES, "rows", rows, "firstDeployment", 0));
        Rig.sleep(Duration.ofSeconds(quick ? 4 : 8));
        rig.sender.ask("undrain");
        Rig.sleep(Duration.ofMillis(500));
        rig.controller.ask("gone", Map.of("first", first, "count", FanInCase.PROCESSES));
    }

    private void off(Rig rig, Lengths lengths) {
        Rig.sleep(OFF_SETTLES);
        Measured nothing = rig.measure(Duration.ofSeconds(lengths.off()));
        BenchFailure.unless(nothing.messages() == 0, "messages were sent while reporting was off: " + nothing);
        onOff.addOff(Block.ofController(nothing));
        senderIdleMicrosPerSecond.add(nothing.perSecond(nothing.senderMicros()));
    }

    private void measure(Rig rig, FanInCase one, Lengths lengths) {
        rig.idle.ask("taken", Map.of("forget", true));
        rig.site.drive(one.way.label(), one.changing, INTERVAL_MICROS);
        Rig.sleep(one.isSwell() ? SWELL_SETTLES : NAIVE_SETTLES);
        rig.idle.ask("taken", Map.of("forget", false));
        rig.controller.ask("ages");
        Measured measured = rig.measure(Duration.ofSeconds(one.isSwell() ? lengths.swell() : lengths.naive()));
        JsonNode taken = rig.idle.ask("taken", Map.of("forget", false));
        JsonNode ages = rig.controller.ask("ages");
        rig.pause();
        JsonNode look = rig.sender.ask("look");
        requireSane(rig, one, measured, look);
        double bytesPerMessage =
                look.get("lastBytes").asDouble() / look.get("lastMessages").asDouble();
        one.add(measured, onOff.offs() - 1, one.isSwell() ? ages : taken, bytesPerMessage);
    }

    private static void requireSane(Rig rig, FanInCase one, Measured measured, JsonNode look) {
        BenchFailure.unless(measured.lost() == 0, "reports were not acknowledged in time: " + measured);
        if (one.isSwell()) {
            rig.site.requireEqualTotals();
            return;
        }
        long sent = look.get("ongoing").asLong();
        long held = rig.idle.ask("taken").get("ongoing").asLong();
        BenchFailure.unless(
                held == sent,
                one.way.label() + " at " + one.changing + ": ongoing requests at the sink must be " + sent + ", was: "
                        + held);
        rig.idle.requireCleanLog();
        rig.sender.requireCleanLog();
    }
}

package io.swell.bench.reports;

import io.swell.bench.Bench;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.OnOff;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.sender.Way;
import io.swell.cli.text.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how messages and the controller's CPU time grow with the number of processes and of handles per process. The
 * handles of a process belong to different deployments or all to one.
 */
public final class Curve implements Bench {

    static final int[] PROCESSES = {10, 50, 200};
    static final int[] HANDLES = {1, 10, 100, 1_000};

    private static final int MOST_DEPLOYMENTS = 1_000;

    /** Most handles for which one message per handle is measured: a core cannot receive more messages per second. */
    private static final int MOST_NAIVE_HANDLES = 10_000;

    @Override
    public String question() {
        return "how do messages and CPU time grow? 10 to 200 processes with 1 to 1,000 handles each,"
                + " of many deployments or one; --svg FILE";
    }

    @Override
    public BenchReport run(BenchMain.Call call) {
        List<List<LoadCase>> groups = groups();
        try (Rig rig = new Rig(LoadCases.configuration(MOST_DEPLOYMENTS), 1_536, 2_048)) {
            LoadCases cases = new LoadCases(rig);
            cases.warmUp(
                    new LoadCase(Way.SWELL, 10, MOST_DEPLOYMENTS, MOST_DEPLOYMENTS),
                    call.quick() ? 4 : 15,
                    call.quick() ? 4 : 8);
            cases.off(Duration.ofSeconds(call.quick() ? 2 : 5));
            for (List<LoadCase> group : groups) {
                for (LoadCase one : group) {
                    cases.measure(one, Duration.ofSeconds(call.quick() ? 2 : one.isSwell() ? 5 : 3));
                }
                cases.off(Duration.ofSeconds(call.quick() ? 2 : 5));
            }
            return report(cases, groups.stream().flatMap(List::stream).toList());
        }
    }

    /** Groups of cases. CPU time without any reports is measured between them. */
    private static List<List<LoadCase>> groups() {
        List<List<LoadCase>> groups = new ArrayList<>();
        for (int processes : PROCESSES) {
            List<LoadCase> own = new ArrayList<>();
            List<LoadCase> shared = new ArrayList<>();
            List<LoadCase> naive = new ArrayList<>();
            for (int handles : HANDLES) {
                own.add(new LoadCase(Way.SWELL, processes, handles, handles));
                if (handles > 1) {
                    shared.add(new LoadCase(Way.SWELL, processes, handles, 1));
                }
                if (processes * handles <= MOST_NAIVE_HANDLES) {
                    naive.add(new LoadCase(Way.PER_HANDLE, processes, handles, handles));
                }
            }
            groups.addAll(List.of(own, shared, naive));
        }
        return groups;
    }

    private static BenchReport report(LoadCases cases, List<LoadCase> all) {
        BenchReport report = new BenchReport("curve");
        method(report, cases.onOff);
        TextTable table = new TextTable(
                "way", ">processes", ">handles/process", ">messages/s", ">entries/s", ">controller CPU µs/s");
        Samples rates = new Samples();
        for (LoadCase one : all) {
            table.row(
                    one.name(),
                    one.processes,
                    one.handles,
                    Math.round(one.messagesPerSecond.median()),
                    Math.round(one.entriesPerSecond.median()),
                    one.microsPerSecond(cases.onOff).text("%.0f"));
            one.json(report.variant(one.name()), cases.onOff, cases.senderIdleMicrosPerSecond());
            if (one.isSwell()) {
                rates.add(one.messagesPerSecond.median() / one.processes);
            }
        }
        report.table(table);
        report.must(Must.atMost("messages per process and interval, swell, maximum", "", 1.05, rates.max()));
        return report.picture(new CurvePicture(all, cases.onOff).svg());
    }

    private static void method(BenchReport report, OnOff onOff) {
        report.line(
                "One sender JVM emulates the processes. All handles change and are reported once per interval of 1 s.");
        report.line(
                "swell: each process reports to a real controller JVM, on its own timer and the pusher's schedule.");
        report.line("per-handle: each handle sends a message to a sink actor in an identical JVM. Controller CPU: the");
        report.line(
                "receiver's JVM without its compiler, compared with an idle JVM and with blocks without reports. The");
        report.line("noise of this method is " + onOff.noise().text("%.0f") + " µs/s. Medians of rounds [range].");
        report.line("");
    }
}

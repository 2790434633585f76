package io.swell.bench.truth;

import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.jvm.BenchFailure;
import io.swell.cli.text.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The rows of listeners that meet an incident. They run in {@code bench/listeners}, which has the brokers and their libraries. */
final class ListenerIncidents {

    private static final List<String> BROKERS = List.of("rabbit", "kafka", "sqs");
    private static final List<String> COLUMNS =
            List.of("row", ">by the clock", ">late", "status", ">lost", ">lost without Swell", ">replicas", "wrong");

    private ListenerIncidents() {}

    static List<String> brokers(BenchMain.Call call) {
        return BROKERS.stream()
                .filter(broker -> call.includes("incidents") || call.includes(broker))
                .toList();
    }

    /** Adds their table to the report, and returns the number of rows in which Swell is wrong. */
    static long run(List<String> brokers, BenchReport report) {
        List<String[]> rows =
                brokers.stream().flatMap(broker -> play(broker).stream()).toList();
        TextTable table = new TextTable(COLUMNS.toArray(String[]::new));
        for (String[] cells : rows) {
            table.row((Object[]) cells);
            for (int i = 1; i < cells.length; i++) {
                report.variant(cells[0]).put(COLUMNS.get(i).replace(">", ""), cells[i]);
            }
        }
        if (!rows.isEmpty()) {
            report.table(table);
        }
        return rows.stream().filter(cells -> !cells[cells.length - 1].isEmpty()).count();
    }

    private static List<String[]> play(String broker) {
        try {
            Path log = Files.createTempFile("swell-truth-" + broker, ".log");
            System.err.println("log: " + log);
            new ProcessBuilder(
                            Path.of(System.getProperty("bench.root"), "bench", "listeners", "run")
                                    .toString(),
                            "incidents",
                            broker)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start()
                    .onExit()
                    .join();
            List<String> lines = Files.readAllLines(log);
            BenchFailure.unless(
                    lines.contains("met") || lines.contains("MISSED"), "the incidents could not be played; see " + log);
            return lines.stream()
                    .filter(line -> line.startsWith("row\t"))
                    .map(line -> line.substring("row\t".length()).split("\t", -1))
                    .toList();
        } catch (IOException e) {
            throw new BenchFailure(e.toString(), e);
        }
    }
}

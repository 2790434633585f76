package io.swell.bench.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.management.UnixOperatingSystemMXBean;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.jvm.ChildCommands;
import io.swell.cli.text.TextTable;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds nodes whose heap, threads or open files keep growing. It compares the lowest sample of the second third of the run with that of
 * the last third. The first third loads classes and fills pools, and the lowest sample leaves out what the load of a moment needs.
 */
final class Growth {

    /**
     * Shown, but not judged. A stall fills Tomcat's bounded pool, which then uses its threads in turn. So their number follows the
     * requests of the quietest minute since, and says nothing about leaks.
     */
    private static final String OF_TOMCAT = "Tomcat's threads";

    private static final List<String> RESOURCES = List.of("heap KiB", "threads", OF_TOMCAT, "open files");
    private static final double MOST_PERCENT = 10;

    private final Map<String, List<JsonNode>> samples = new TreeMap<>();

    static Map<String, Long> ofThisJvm() {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        long ofTomcat = threads.stream()
                .filter(thread -> thread.getName().matches("http-nio-.*-exec-\\d+"))
                .count();
        return Map.of(
                "heap KiB",
                ChildCommands.liveHeap(1) / 1_024,
                "threads",
                threads.size() - ofTomcat,
                OF_TOMCAT,
                ofTomcat,
                "open files",
                system.getOpenFileDescriptorCount());
    }

    synchronized void add(Map<String, JsonNode> byNode) {
        byNode.forEach((node, usage) ->
                samples.computeIfAbsent(node, first -> new ArrayList<>()).add(usage));
    }

    synchronized void report(BenchReport report) {
        TextTable table = new TextTable("node", "", ">first third", ">second", ">last");
        for (String resource : RESOURCES) {
            double most = 0;
            for (Map.Entry<String, List<JsonNode>> node : samples.entrySet()) {
                long second = lowest(node.getValue(), 1, resource);
                long last = lowest(node.getValue(), 2, resource);
                table.row(node.getKey(), resource, lowest(node.getValue(), 0, resource), second, last);
                most = Math.max(most, 100.0 * (last - second) / second);
            }
            if (!resource.equals(OF_TOMCAT)) {
                report.must(Must.atMost("growth of " + resource, "%", MOST_PERCENT, most));
            }
        }
        report.line("").table(table);
    }

    private static long lowest(List<JsonNode> all, int third, String resource) {
        return all.subList(all.size() * third / 3, all.size() * (third + 1) / 3).stream()
                .mapToLong(sample -> sample.get(resource).asLong())
                .min()
                .orElseThrow();
    }
}

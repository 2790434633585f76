package io.swell.bench.soak;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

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
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds nodes whose heap, threads or open files keep growing. It compares the lowest sample of the second third of the run with that of
 * the last third. The first third loads classes and fills pools, and the lowest sample leaves out what the load of a moment needs.
 */
final class Growth {

    /**
     * Shown, but not judged. Tomcat and the soak's own load take a thread for each running request, and keep it for a minute or more. So
     * their number follows the requests of the quietest minute, and says nothing about leaks.
     */
    private static final String OF_REQUESTS = "request threads";

    private static final Pattern REQUEST_THREAD =
            Pattern.compile("http-nio-.*-exec-\\d+|HttpClient-\\d+-Worker-\\d+|" + SoakLoad.THREAD_NAME);

    /** The other threads, counted by their names without numbers. */
    private static final String KINDS = "kinds of threads";

    private static final List<String> RESOURCES = List.of("heap KiB", "threads", OF_REQUESTS, "open files");
    private static final double MOST_PERCENT = 10;

    private final Map<String, List<JsonNode>> samples = new TreeMap<>();

    static Map<String, Object> ofThisJvm() {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        List<String> all = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .toList();
        List<String> others =
                all.stream().filter(REQUEST_THREAD.asMatchPredicate().negate()).toList();
        return Map.of(
                "heap KiB",
                ChildCommands.liveHeap(1) / 1_024,
                "threads",
                others.size(),
                OF_REQUESTS,
                all.size() - others.size(),
                KINDS,
                others.stream().collect(groupingBy(name -> name.replaceAll("\\d+", "N"), counting())),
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
                Function<JsonNode, JsonNode> count = sample -> sample.get(resource);
                long second = lowest(node.getValue(), 1, count);
                long last = lowest(node.getValue(), 2, count);
                table.row(node.getKey(), resource, lowest(node.getValue(), 0, count), second, last);
                most = Math.max(most, 100.0 * (last - second) / second);
            }
            if (!resource.equals(OF_REQUESTS)) {
                report.must(Must.atMost("growth of " + resource, "%", MOST_PERCENT, most));
            }
        }
        samples.forEach((node, all) -> addGrownKinds(table, node, all));
        report.line("").table(table);
    }

    /** Names the threads that have become more, so that a miss can be explained without another hour. */
    private static void addGrownKinds(TextTable table, String node, List<JsonNode> all) {
        all.get(all.size() - 1).get(KINDS).fieldNames().forEachRemaining(kind -> {
            Function<JsonNode, JsonNode> count = sample -> sample.get(KINDS).path(kind);
            long second = lowest(all, 1, count);
            long last = lowest(all, 2, count);
            if (last > second) {
                table.row(node, "threads named " + kind, lowest(all, 0, count), second, last);
            }
        });
    }

    private static long lowest(List<JsonNode> all, int third, Function<JsonNode, JsonNode> count) {
        return all.subList(all.size() * third / 3, all.size() * (third + 1) / 3).stream()
                .mapToLong(sample -> count.apply(sample).asLong())
                .min()
                .orElseThrow();
    }
}

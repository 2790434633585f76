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
import java.time.Duration;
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
final class GrowthCheck {

    /**
     * Shown, but not judged. Tomcat and the soak's own load take a thread for each running request, and keep it for a minute or more. So
     * their number follows the requests of the quietest minute, and says nothing about leaks.
     */
    private static final String OF_REQUESTS = "request threads";

    private static final Pattern REQUEST_THREAD =
            Pattern.compile("http-nio-.*-exec-\\d+|HttpClient-\\d+-Worker-\\d+|" + SoakLoad.THREAD_NAME);

    /** These follow the replicas that a node happens to have, and their calls. They are judged at rest, when they must have ended. */
    private static final String OF_REPLICAS = "replica threads";

    private static final Pattern REPLICA_THREAD = Pattern.compile(".*user-code-dispatcher.*|swell-spare-thread");

    /** Threads counted by their names without numbers. Each deployment's threads have a name of their own. */
    private static final String KINDS = "kinds of threads";

    private static final String KINDS_OF_REPLICAS = "kinds of replica threads";

    /** A replica's thread ends after a minute without work. */
    static final Duration REST = Duration.ofSeconds(75);

    /** Enough for two replicas that start or stop meanwhile. Each takes a thread, and another stands by in case that one blocks. */
    private static final int MOST_AT_REST = 4;

    private static final List<String> RESOURCES =
            List.of("heap KiB", "threads", OF_REQUESTS, OF_REPLICAS, "open files");
    private static final double MOST_PERCENT = 10;

    private final Map<String, List<JsonNode>> samples = new TreeMap<>();

    static Map<String, Object> ofThisJvm() {
        var system = (UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        List<String> all = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .toList();
        List<String> ofReplicas =
                all.stream().filter(REPLICA_THREAD.asMatchPredicate()).toList();
        List<String> others = all.stream()
                .filter(REQUEST_THREAD
                        .asMatchPredicate()
                        .or(REPLICA_THREAD.asMatchPredicate())
                        .negate())
                .toList();
        return Map.of(
                "heap KiB",
                ChildCommands.liveHeap(1) / 1_024,
                "threads",
                others.size(),
                OF_REQUESTS,
                all.size() - ofReplicas.size() - others.size(),
                OF_REPLICAS,
                ofReplicas.size(),
                KINDS,
                byKind(others),
                KINDS_OF_REPLICAS,
                byKind(ofReplicas),
                "open files",
                system.getOpenFileDescriptorCount());
    }

    private static Map<String, Long> byKind(List<String> threads) {
        return threads.stream().collect(groupingBy(name -> name.replaceAll("\\d+", "N"), counting()));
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
            if (!resource.equals(OF_REQUESTS) && !resource.equals(OF_REPLICAS)) {
                report.must(Must.atMost("growth of " + resource, "%", MOST_PERCENT, most)
                        .promised());
            }
        }
        samples.forEach((node, all) -> addGrownKinds(table, node, all));
        report.line("").table(table);
    }

    /** @param byNode after the time {@link #REST} without load */
    synchronized void reportRest(BenchReport report, Map<String, JsonNode> byNode) {
        TextTable table = new TextTable("node", "replica threads", ">at rest");
        long most = 0;
        for (Map.Entry<String, JsonNode> node : new TreeMap<>(byNode).entrySet()) {
            for (Map.Entry<String, JsonNode> kind :
                    node.getValue().get(KINDS_OF_REPLICAS).properties()) {
                table.row(node.getKey(), kind.getKey(), kind.getValue().asLong());
                most = Math.max(most, kind.getValue().asLong());
            }
        }
        report.line("")
                .table(table)
                .must(Must.atLeast("threads of replicas that were seen under load", "", 1, mostReplicaThreads())
                        .promised())
                .must(Must.atMost("threads of a deployment at rest", "", MOST_AT_REST, (double) most)
                        .promised());
    }

    /** None if these threads have other names by now. The count at rest would then pass with any leak. */
    private int mostReplicaThreads() {
        return samples.values().stream()
                .flatMap(List::stream)
                .mapToInt(sample -> sample.get(OF_REPLICAS).asInt())
                .max()
                .orElse(0);
    }

    /** Names the threads that have become more, so that a miss can be explained without another hour. */
    private static void addGrownKinds(TextTable table, String node, List<JsonNode> all) {
        all.getLast().get(KINDS).fieldNames().forEachRemaining(kind -> {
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

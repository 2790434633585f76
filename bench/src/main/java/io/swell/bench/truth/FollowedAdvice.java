package io.swell.bench.truth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.swell.bench.Rig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Does what Swell advises, and asks the callers' clock whether that has brought what Swell predicted. */
record FollowedAdvice(ShopBuild build, WayIn way, String database, Path logs) {

    private static final double ALLOWED_PERCENT = 1;

    /** The HPA decides this often, by a number that is as old, and holds each for a minute. */
    private static final Duration HPA_STEP = Duration.ofSeconds(15);

    private static final int HPA_WINDOW_STEPS = 4;

    /** @param mistake empty if Swell is right */
    record Row(String name, double percentLate, String advice, String result, String mistake) {}

    private ShopPods shop() throws IOException {
        return new ShopPods(build, way, database, Files.createTempDirectory(logs, "advice"));
    }

    Row cure(String name, Ailment ailment) throws IOException {
        List<JsonNode> seen = new ArrayList<>();
        double late;
        JsonNode cure;
        try (ShopPods shop = shop()) {
            shop.start(ailment == Ailment.UNEVEN ? 2 : 1, ShopPods.HEAP_MIB, Map.of());
            ailment.prepare(shop);
            shop.stick();
            CompletableFuture<List<Long>> delays = shop.send(ailment.peak());
            while (!delays.isDone()) {
                shop.status().at("/remedies/cures").forEach(seen::add);
                Rig.sleep(Duration.ofSeconds(2));
            }
            late = ShopPods.percentLate(delays.join());
            cure = seen.stream()
                    .filter(each -> each.path("cause").asText().equals(ailment.cause)
                            && !each.path("nodesHelp").asBoolean())
                    .reduce(MissingNode.getInstance(), (earlier, later) -> later);
            if (ailment.isCurable() && ailment != Ailment.UNEVEN) {
                shop.send(ailment.calm()).join(); // a value must outlast the peak
                cure = shop.status().at("/remedies/cures/0");
            }
        }
        System.err.println(name + ": "
                + (cure.isMissingNode()
                        ? Set.copyOf(seen)
                        : cure.path("sentence").asText()));
        String cause = cure.path("cause").asText();
        if (!cause.equals(ailment.cause)
                || ailment.isCurable() != (cure.path("nodes").asInt() > 0)) {
            return new Row(name, late, cause, "", "advice");
        }
        if (ailment.isCurable()) {
            return repeat(name, ailment, late, cure);
        }
        boolean enlarges = seen.stream().anyMatch(each -> !each.path("settings").isEmpty());
        return new Row(name, late, cause, enlarges ? "a larger pool" : "no larger pool", enlarges ? "advice" : "");
    }

    private Row repeat(String name, Ailment ailment, double lateBefore, JsonNode cure) throws IOException {
        Map<String, Object> settings = new LinkedHashMap<>();
        cure.path("settings")
                .properties()
                .forEach(each -> settings.put(each.getKey(), each.getValue().asText()));
        int predicted = cure.path("nodes").asInt();
        String advice = (settings.isEmpty() ? "least requests" : settings) + " on " + predicted;
        Object heap = settings.remove("-Xmx");
        int heapMib = heap == null
                ? ShopPods.HEAP_MIB
                : Integer.parseInt(heap.toString().replace("m", ""));
        for (int nodes = predicted; ; nodes++) {
            try (ShopPods shop = shop()) {
                shop.start(nodes, heapMib, settings);
                ailment.prepare(shop);
                double late = ShopPods.percentLate(shop.send(ailment.peak()).join());
                if (late <= ALLOWED_PERCENT || nodes > predicted) {
                    return new Row(
                            name,
                            lateBefore,
                            advice,
                            String.format(Locale.ROOT, "%.1f %% late on %d", late, nodes),
                            late <= ALLOWED_PERCENT ? "" : "goal");
                }
            }
        }
    }

    /** Lets the nodes follow Swell's gauge while the load rises to what fills two, and compares the verdict's sides. */
    Row verdict(String name) throws IOException {
        try (ShopPods shop = shop()) {
            shop.start(1, ShopPods.HEAP_MIB, Map.of());
            Ailment.SMALL_POOL.prepare(shop);
            CompletableFuture<List<Long>> delays = shop.send(IntStream.range(0, 10)
                    .mapToObj(step -> new Trouble.Requests("query", 200, 200, 4, 20 * step, 420))
                    .toList());
            followGauge(shop, delays);
            JsonNode verdict = shop.status().at("/server/verdict");
            System.err.println(name + ": " + verdict.path("sentence").asText() + " " + verdict.path("totals"));
            ToDoubleFunction<String> total =
                    key -> verdict.path("totals").path(key).asDouble();
            double ran = total.applyAsDouble("ranNodeSeconds");
            double estimated = total.applyAsDouble("hpaNodeSeconds");
            double late = ShopPods.percentLate(delays.join());
            double estimatedLate = 100 * total.applyAsDouble("hpaLate") / total.applyAsDouble("requests");
            boolean agrees = Math.abs(estimated - ran) <= ran / 10 && Math.abs(estimatedLate - late) <= 2;
            return new Row(
                    name,
                    late,
                    String.format(Locale.ROOT, "%.0f node-seconds, %.1f %% late", estimated, estimatedLate),
                    String.format(Locale.ROOT, "%.0f node-seconds", ran),
                    agrees ? "" : "verdict");
        }
    }

    private static void followGauge(ShopPods shop, CompletableFuture<?> load) throws IOException {
        Deque<Integer> window = new ArrayDeque<>();
        CompletableFuture<Void> started = CompletableFuture.completedFuture(null);
        for (int nodes = 1; !load.isDone(); ) {
            window.add(shop.wantedNodes());
            if (window.size() > HPA_WINDOW_STEPS) {
                window.remove();
            }
            Rig.sleep(HPA_STEP);
            for (; nodes < window.getLast(); nodes++) {
                started = shop.addNode(started);
            }
            for (; nodes > Collections.max(window) && started.isDone(); nodes--) {
                shop.removeNode();
            }
        }
        started.join();
    }
}

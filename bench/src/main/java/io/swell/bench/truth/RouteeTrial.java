package io.swell.bench.truth;

import static io.swell.bench.truth.RouteeLoad.JUDGED_SECONDS;
import static io.swell.bench.truth.RouteeLoad.LEAD_SECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.Rig;
import io.swell.bench.truth.RouteeCluster.Counters;
import io.swell.bench.truth.RouteeCluster.Deployment;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays each load against {@code auto} and each fixed number. Every such pair has a new deployment. */
final class RouteeTrial {

    /** Takes the slow first calls of the JVMs, which would add replicas to whichever deployment gets them. */
    private static final Deployment WARM_UP = new Deployment("warm-up", PlainActors.REPLIES_LATER, "200");

    private record Play(RouteeLoad load, String setting) {

        Deployment deployment() {
            return new Deployment(load.name().replace('/', '-') + "-" + setting, load.routee(), setting);
        }
    }

    private final RouteeCluster cluster;
    private final Path logs;
    private final Map<Play, RouteeRow.Run> runs = new HashMap<>();

    private RouteeTrial(RouteeCluster cluster, Path logs) {
        this.cluster = cluster;
        this.logs = logs;
    }

    static List<RouteeRow> run(List<RouteeLoad> loads) throws IOException {
        List<Play> plays = loads.stream().flatMap(RouteeTrial::plays).toList();
        List<Deployment> deployments = Stream.concat(
                        Stream.of(WARM_UP), plays.stream().map(Play::deployment))
                .toList();
        Path logs = Files.createTempDirectory("swell-routees");
        try (RouteeCluster cluster = new RouteeCluster(deployments, logs)) {
            System.err.println("logs and timelines: " + logs + "\nlive page: " + cluster.page());
            cluster.awaitReplicas();
            cluster.load(WARM_UP, 100, RouteeLoad.draw(new Random(1), 200, 0, 4).toList());
            Rig.sleep(Duration.ofSeconds(5));
            RouteeTrial trial = new RouteeTrial(cluster, logs);
            for (List<Play> round : rounds(plays)) {
                trial.play(round);
            }
            return loads.stream().map(trial::row).toList();
        }
    }

    /** With {@code auto} first. */
    private static Stream<Play> plays(RouteeLoad load) {
        return Stream.concat(
                        Stream.of(RouteeRow.AUTO),
                        load.routee().fixedSlots.stream().map(String::valueOf))
                .map(setting -> new Play(load, setting));
    }

    private RouteeRow row(RouteeLoad load) {
        List<RouteeRow.Run> all = plays(load).map(runs::get).toList();
        return new RouteeRow(load.name(), all.getFirst(), all.subList(1, all.size()));
    }

    /** A round has all plays of one actor that waits, and one of an actor that computes. All at once would fill a CPU by their messages. */
    private static List<List<Play>> rounds(List<Play> plays) {
        Map<PlainActors, List<Play>> byActor = plays.stream()
                .collect(Collectors.groupingBy(each -> each.load().routee(), TreeMap::new, Collectors.toList()));
        List<Play> computing = byActor.getOrDefault(PlainActors.COMPUTES, List.of());
        byActor.remove(PlainActors.COMPUTES);
        List<List<Play>> waiting = List.copyOf(byActor.values());
        return IntStream.range(0, Math.max(waiting.size(), computing.size()))
                .mapToObj(round -> Stream.concat(
                                waiting.stream().skip(round).limit(1).flatMap(List::stream),
                                computing.stream().skip(round).limit(1))
                        .toList())
                .toList();
    }

    private void play(List<Play> round) throws IOException {
        System.err.printf(
                Locale.ROOT,
                "%s: judged in %d s, which is when a step comes; load average %.1f%n",
                round.size() == 1 ? round.getFirst().deployment().name() : round.size() + " deployments",
                LEAD_SECONDS,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        round.forEach(each -> cluster.load(
                each.deployment(), each.load().demand().millis(), each.load().arrivals()));
        long began = System.nanoTime();
        List<Map<String, JsonNode>> seconds = new ArrayList<>();
        watch(seconds, began, LEAD_SECONDS);
        Counters before = cluster.counters();
        Map<Play, Integer> endedBefore = new HashMap<>();
        round.forEach(
                each -> endedBefore.put(each, cluster.waits(each.deployment()).size()));
        watch(seconds, began, LEAD_SECONDS + JUDGED_SECONDS);
        for (Play each : round) {
            int calls = each.load().arrivals().size();
            while (cluster.waits(each.deployment()).size() < calls) { // each ends by its timeout
                watch(seconds, began, seconds.size() + 1);
            }
        }
        Rig.sleep(Duration.ofSeconds(2)); // for the last reports
        Counters after = cluster.counters();
        for (Play each : round) {
            Deployment deployment = each.deployment();
            RouteeTimeline timeline = new RouteeTimeline(
                    seconds.stream().map(all -> all.get(deployment.name())).toList());
            Files.write(logs.resolve(deployment.name() + ".txt"), timeline.lines());
            // Swell counts a call when it ends, so the clock does too.
            List<Integer> waits = cluster.waits(deployment).stream()
                    .skip(endedBefore.getOrDefault(each, 0))
                    .toList();
            double percent = 100.0 / waits.size();
            runs.put(
                    each,
                    new RouteeRow.Run(
                            each.setting(),
                            percent
                                    * (double) waits.stream()
                                            .filter(wait -> wait > RouteeCluster.GOAL_MILLIS)
                                            .count(),
                            percent * Collections.frequency(waits, RouteeNode.FAILED),
                            percent * (after.of(Truth.LATE, deployment) - before.of(Truth.LATE, deployment)),
                            percent
                                    * (after.of(Truth.UNEXPLAINED, deployment)
                                            - before.of(Truth.UNEXPLAINED, deployment)),
                            timeline.replicaSeconds(),
                            timeline.advice()));
            if (each.setting().equals(RouteeRow.AUTO) && each.load().shape() == RouteeLoad.Shape.STEP) {
                System.err.println(deployment.name() + ":\n  " + String.join("\n  ", timeline.excerpt()));
            }
        }
    }

    /** Adds the statuses at the end of each second. */
    private void watch(List<Map<String, JsonNode>> seconds, long beganNanos, int untilSecond) {
        while (seconds.size() < untilSecond) {
            Duration left = Duration.ofSeconds(seconds.size() + 1L).minusNanos(System.nanoTime() - beganNanos);
            Rig.sleep(left.isNegative() ? Duration.ZERO : left);
            seconds.add(cluster.statuses());
        }
    }
}

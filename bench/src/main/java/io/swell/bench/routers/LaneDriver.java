package io.swell.bench.routers;

import io.swell.bench.Rig;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.jvm.BenchFailure;
import io.swell.bench.jvm.ChildJvm;
import io.swell.bench.routers.LaneCallers.ClosedLoad;
import io.swell.bench.routers.LaneCallers.OpenLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Puts load on the lanes of a cluster of {@link LaneNode}s, and reads their figures. */
final class LaneDriver {

    /**
     * A saturated node must not count as failed. Behind its proxy, a killed node seems only silent, and is removed after the default time of
     * Akka's resolver. The CPUs let the replicas of all lanes fit.
     */
    private static final String SETTINGS =
            """
            akka.actor.serializers.lanes = "%s"
            akka.actor.serialization-bindings { "%s" = lanes }
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 3s
            swell.cluster.remove-after.silent = 20s
            akka.remote.artery.advanced.outbound-message-queue-size = 32768
            sleeping { type = PinnedDispatcher, executor = thread-pool-executor }
            swell { management.enabled = false, replica-host.resources.cpu = 1000 }
            """.formatted(LaneMessage.Binary.class.getName(), LaneMessage.class.getName());

    private static final Duration TRIP = Duration.ofMillis(5);

    private final List<ChildJvm> jvms;
    private final Map<RouterLane, List<ChildJvm>> callers = new HashMap<>();

    /**
     * Returns when all actors run.
     *
     * @param delays of the messages to each node
     * @param routers of a lane; a single one is on the first node, and more are spread over all
     */
    LaneDriver(BenchCluster cluster, List<Duration> delays, List<RouterLane> lanes, ToIntFunction<RouterLane> routers) {
        String settings = SETTINGS + lanes.stream().map(RouterLane::settings).collect(Collectors.joining());
        for (int node = 0; node < delays.size(); node++) {
            cluster.start(
                            "node" + node,
                            (node == 0 ? "controller, " : "") + "handle, replica",
                            settings,
                            delays.get(node))
                    .ask("host", Map.of("node", node, "lanes", lanes));
        }
        jvms = new ArrayList<>(cluster.jvms());
        for (RouterLane lane : lanes) {
            int count = routers.applyAsInt(lane);
            List<ChildJvm> own = count == 1 ? List.of(jvms.getFirst()) : List.copyOf(jvms);
            own.forEach(jvm -> jvm.ask("open", Map.of("lane", lane.name(), "routers", count / own.size())));
            callers.put(lane, own);
        }
        lanes.forEach(lane ->
                Rig.await("the actors of " + lane.name(), () -> actors(lane) >= (lane.scales() ? 1 : lane.actors())));
        // A group router drops messages until the receptionist has told it of an actor.
        // A surge must be the first load that Swell sees, since it would learn a wrong pace from this message.
        List<RouterLane> asked = lanes.stream()
                .filter(lane -> !lane.scales() || lane.kind() != RouterLane.Kind.SCALING_UP_TO_POOL)
                .toList();
        Rig.await("an answer in each lane", () -> {
            asked.forEach(lane -> begin(lane, new ClosedLoad(1, 0, 0, 1)));
            return awaitReplies(asked, 0, 2);
        });
    }

    /** For one node, or three that are a round trip apart. */
    static List<Duration> delays(int nodes) {
        return Collections.nCopies(nodes, nodes == 1 ? Duration.ZERO : TRIP.dividedBy(2));
    }

    static String place(int nodes) {
        return nodes == 1 ? "one node" : "three nodes, " + TRIP.toMillis() + " ms apart";
    }

    /** For sleeping actors. The light compiler leaves the CPU to the load. */
    static BenchCluster lightCluster() {
        return new BenchCluster(LaneNode.class, 384, List.of("-XX:TieredStopAtLevel=1"));
    }

    /** Lanes with the same seed get the same messages at the same times. */
    void begin(RouterLane lane, OpenLoad load) {
        List<ChildJvm> own = callersOf(lane);
        for (int node = 0; node < own.size(); node++) {
            own.get(node)
                    .ask(
                            "send",
                            Map.of(
                                    "lane",
                                    lane.name(),
                                    "load",
                                    load.at(load.perSecond() / own.size()),
                                    "seed",
                                    10 * lane.seed() + node));
        }
    }

    void begin(RouterLane lane, ClosedLoad load) {
        callersOf(lane).forEach(jvm -> jvm.ask("saturate", Map.of("lane", lane.name(), "load", load)));
    }

    /** It ends after so many elements, or after that time. */
    void beginStream(RouterLane lane, int elements, double seconds) {
        callersOf(lane)
                .forEach(jvm ->
                        jvm.ask("stream", Map.of("lane", lane.name(), "elements", elements, "seconds", seconds)));
    }

    /** Waits for the length of a load, and then for its replies. Returns whether all have come. */
    boolean awaitReplies(List<RouterLane> lanes, double loadSeconds, double furtherSeconds) {
        Rig.sleep(Duration.ofMillis((long) (1e3 * loadSeconds)));
        long endedNanos = System.nanoTime();
        for (RouterLane lane : lanes) {
            while (unanswered(lane) > 0) {
                if (System.nanoTime() - endedNanos > 1e9 * furtherSeconds) {
                    return false;
                }
                Rig.sleep(Duration.ofMillis(20));
            }
        }
        return true;
    }

    void requireReplies(List<RouterLane> lanes, double loadSeconds) {
        if (!awaitReplies(lanes, loadSeconds, 60)) {
            throw new BenchFailure("replies are missing in "
                    + lanes.stream()
                            .filter(lane -> unanswered(lane) > 0)
                            .map(RouterLane::name)
                            .toList());
        }
    }

    /** In the latest load. */
    long sent(RouterLane lane) {
        return sum(callersOf(lane), "callers", lane, "sent");
    }

    long unanswered(RouterLane lane) {
        return sum(callersOf(lane), "callers", lane, "open");
    }

    /** Of the latest closed load. */
    double perSecond(RouterLane lane) {
        return sent(lane) / seconds(lane);
    }

    /** From the start of the latest closed load until its last reply. */
    double seconds(RouterLane lane) {
        return sum(callersOf(lane), "callers", lane, "nanos") / 1e9;
    }

    /** Since the start. */
    long handled(RouterLane lane) {
        return sum(jvms, "actors", lane, "handled");
    }

    long actors(RouterLane lane) {
        return sum(jvms, "actors", lane, "actors");
    }

    /** As in {@code 3+3+3}. */
    String actorsByNode(RouterLane lane) {
        return jvms.stream()
                .map(jvm -> Long.toString(sum(List.of(jvm), "actors", lane, "actors")))
                .collect(Collectors.joining("+"));
    }

    /** Of the latest open loads of these lanes together. */
    LaneWaits waits(List<RouterLane> lanes) {
        List<Double> millis = new ArrayList<>();
        for (RouterLane lane : lanes) {
            for (ChildJvm jvm : callersOf(lane)) {
                jvm.ask("waits", Map.of("lane", lane.name()))
                        .path("nanos")
                        .forEach(each -> millis.add(each.asDouble() / 1e6));
            }
        }
        return LaneWaits.of(millis);
    }

    void killLastNode() {
        jvms.remove(jvms.size() - 1).kill();
    }

    void requireCleanLogs() {
        jvms.forEach(ChildJvm::requireCleanLog);
    }

    private List<ChildJvm> callersOf(RouterLane lane) {
        return Objects.requireNonNull(callers.get(lane));
    }

    private static long sum(List<ChildJvm> asked, String command, RouterLane lane, String figure) {
        return asked.stream()
                .mapToLong(jvm -> jvm.ask(command, Map.of("lane", lane.name()))
                        .path(figure)
                        .asLong())
                .sum();
    }
}

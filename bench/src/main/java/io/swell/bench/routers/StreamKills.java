package io.swell.bench.routers;

import com.fasterxml.jackson.databind.JsonNode;
import io.swell.bench.BenchMain;
import io.swell.bench.BenchReport;
import io.swell.bench.Must;
import io.swell.bench.Rig;
import io.swell.bench.Samples;
import io.swell.bench.jvm.BenchCluster;
import io.swell.bench.jvm.ChildJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Drawn runs of an ordered, idempotent stream with keys. In each, the actors are scaled up and down and a node is killed, in any order. A
 * stream with work pulling runs beside it, in the same JVMs and with the shipped settings for lost nodes.
 */
final class StreamKills {

    private static final int RUNS = 20;

    private static final String SETTINGS =
            """
            akka.actor.serializers.lanes = "%s"
            akka.actor.serialization-bindings { "%s" = lanes }
            sleeping { type = PinnedDispatcher, executor = thread-pool-executor }
            swell { management.enabled = false, replica-host.resources { cpu = 1000, place = 4 } }
            swell.deployments.%s { idempotent = true, resources.place = 1, autoscaling { max-replicas = 8, slo.wait = 10s } }
            """.formatted(LaneMessage.Binary.class.getName(), LaneMessage.class.getName(), StreamKillNode.DEPLOYMENT);

    private StreamKills() {}

    static void run(BenchMain.Call call, BenchReport report) {
        int first = call.number("--first", 1);
        int runs = call.number("--count", call.quick() ? 1 : RUNS);
        Samples ofSwell = new Samples();
        Samples ofPulling = new Samples();
        long missing = 0;
        long early = 0;
        long repeated = 0;
        try (BenchCluster cluster = new BenchCluster(StreamKillNode.class, 256, List.of("-XX:TieredStopAtLevel=1"))) {
            ChildJvm sender = cluster.start("sender", "controller, handle, replica", SETTINGS, Duration.ZERO);
            for (int seed = first; seed < first + runs; seed++) {
                ChildJvm worker = cluster.start("worker" + seed, "handle, replica", SETTINGS, Duration.ZERO);
                JsonNode result = play(sender, worker, seed);
                System.out.println("run " + seed + ": " + result);
                ofSwell.add(result.path("swell").path("standstill").asDouble());
                ofPulling.add(result.path("pulling").path("standstill").asDouble());
                missing += result.path("swell").path("missing").asLong();
                early += result.path("early").asLong();
                repeated +=
                        result.path("swell").path("standstill").asDouble() > StreamKillNode.NOTICEABLE_SECONDS ? 1 : 0;
            }
        }
        RouterTable table =
                new RouterTable(report, runs + " streams with a killed node", "median standstill, s", "longest, s");
        table.add("stream-kill", RouterKind.SWELL, ofSwell.median(), ofSwell.max());
        table.add("stream-kill", RouterKind.PULLING_4, ofPulling.median(), ofPulling.max());
        table.end();
        report.must(Must.never("a killed node: missing results", missing))
                .must(Must.never("a killed node: keys out of order", early))
                .must(Must.atLeast("a killed node: runs in which it had messages", "", runs / 2.0, (double) repeated))
                .must(Must.atMost("a killed node: longest standstill", "s", ofPulling.median() / 3, ofSwell.max())
                        .promised());
    }

    private static JsonNode play(ChildJvm sender, ChildJvm worker, int seed) {
        Random random = new Random(seed);
        worker.ask("begun");
        Rig.await(
                "six actors",
                () -> sender.ask("scale", Map.of("actors", 6)).path("running").asInt() == 6);
        sender.ask("begin", Map.of("keys", 2 + random.nextInt(40)));
        Rig.await("work for both kinds of actor", () -> {
            JsonNode begun = worker.ask("begun");
            return begun.path("swell").asInt() > 0 && begun.path("pulling").asInt() > 0;
        });
        List<Runnable> events = new ArrayList<>(List.of(
                () -> sender.ask("scale", Map.of("actors", 8)),
                () -> sender.ask("scale", Map.of("actors", 5)),
                worker::kill));
        Collections.shuffle(events, random);
        for (Runnable event : events) {
            Rig.sleep(Duration.ofMillis(random.nextInt(1_500)));
            event.run();
        }
        Rig.sleep(Duration.ofSeconds(2));
        sender.ask("end");
        Rig.await(
                "the ends of both streams",
                () -> sender.ask("results").path("haveEnded").asBoolean());
        return sender.ask("results");
    }
}

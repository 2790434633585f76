package io.swell.bench.idle;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.bench.jvm.BenchNode;
import io.swell.bench.jvm.ChildCommands;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A node of {@link IdleActorsBench}. All deployments have the same blocking actor, which knows nothing of Swell and has no stop message. */
public final class IdleNode {

    /** Its reply is the actor's id. */
    public record Job(ActorRef<String> replyTo) {}

    static final String SETTINGS = "swell.deployment-defaults.autoscaling { max-replicas = 10, slo.wait = 500ms }\n";

    /** Of ten. */
    static final int ENOUGH_ACTORS = 9;

    static final String NEIGHBOUR = "neighbour";

    private static final int JOB_MILLIS = 1_000;

    /** Small enough to leave no gaps in the collector's regions. */
    private static final int CHUNK_KIB = 16;

    private IdleNode() {}

    /** Without arguments, a process of the pool. Otherwise a node that takes commands, with those of {@link BenchNode#config}. */
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            start(ConfigFactory.load(), new JvmCensus());
            return;
        }
        ChildCommands commands = new ChildCommands();
        System.setOut(System.err);
        JvmCensus census = new JvmCensus();
        Config config = BenchNode.config(
                Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), arguments[2], arguments[3]);
        Swell swell = start(config, census);
        RoutedJobs jobs = new RoutedJobs(swell);
        commands.on("send", it -> {
                    jobs.send(it.path("deployment").asText(), it.path("jobs").asInt());
                    return Map.of();
                })
                .on("replies", _ -> Map.of("unanswered", jobs.awaitReplies()))
                .on("actors", _ -> Map.of("alive", census.alive()))
                .on("details", _ -> Map.of("lines", details(swell)))
                .serve();
    }

    /** What the status says about each deployment. */
    private static List<String> details(Swell swell) {
        return swell.status(Duration.ofSeconds(30)).toCompletableFuture().join().deployments().stream()
                .map(it -> it.deployment().name() + " " + it.reason() + "; " + it.detail())
                .toList();
    }

    /** A deployment that has no actor until its first message, and then loads a model of this size. */
    static String neighbour(int mebibytes) {
        return """
                bench.model-mebibytes.%1$s = %2$d
                swell.deployments.%1$s {
                  resources { cpu = 0.1, memory = %3$dMiB }
                  autoscaling { min-replicas = 0, initial-replicas = 0, max-replicas = 1 }
                }
                """.formatted(NEIGHBOUR, mebibytes, mebibytes + 10);
    }

    static Swell start(Config config, JvmCensus census) {
        NodeBuilder node = Swell.node(config);
        for (String name : config.getObject("swell.deployments").keySet()) {
            String key = "bench.model-mebibytes." + name;
            int mebibytes = config.hasPath(key) ? config.getInt(key) : 0;
            node.actor(name, Job.class, () -> worker(mebibytes, census));
        }
        Swell swell = node.start();
        swell.system().systemActorOf(census.reporter(), JvmCensus.NAME, Props.empty());
        return swell;
    }

    private static Behavior<Job> worker(int mebibytes, JvmCensus census) {
        return Behaviors.setup(context -> {
            byte[][] model = new byte[mebibytes * 1024 / CHUNK_KIB][CHUNK_KIB * 1024];
            String id = UUID.randomUUID().toString();
            census.started();
            return Behaviors.receive(Job.class)
                    .onMessage(Job.class, job -> {
                        Thread.sleep(JOB_MILLIS);
                        job.replyTo().tell(id + " with " + model.length + " chunks");
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, signal -> {
                        census.stopped();
                        return Behaviors.same();
                    })
                    .build();
        });
    }
}

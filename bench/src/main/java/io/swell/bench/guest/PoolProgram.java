package io.swell.bench.guest;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.pattern.Patterns;
import akka.routing.FromConfig;
import com.typesafe.config.ConfigFactory;
import io.swell.bench.jvm.BenchNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** A program with pools from its configuration. With Swell, only the settings differ, by the lines of the manual. */
final class PoolProgram implements AutoCloseable {

    private static final int ACTORS = 4;
    private static final long WORK_NANOS = 100_000;
    private static final Duration PATIENCE = Duration.ofSeconds(100);

    private final ActorSystem system;
    private final List<ActorRef> pools;

    /** Computes briefly, and answers. */
    static final class Worker extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(Integer.class, number -> {
                        long beganNanos = System.nanoTime();
                        while (System.nanoTime() - beganNanos < WORK_NANOS) {
                            Thread.onSpinWait();
                        }
                        getSender().tell(number, getSelf());
                    })
                    .build();
        }
    }

    /** Returns when each pool has answered once. */
    PoolProgram(boolean hasSwell, int count) {
        system = ActorSystem.create("guest", ConfigFactory.load(ConfigFactory.parseString(settings(hasSwell, count))));
        pools = IntStream.range(0, count)
                .mapToObj(pool -> system.actorOf(
                        FromConfig.getInstance().props(Props.create(Worker.class, Worker::new)), "pool-" + pool))
                .toList();
        ask(count, 0);
    }

    private static String settings(boolean hasSwell, int count) {
        StringBuilder text = new StringBuilder();
        if (hasSwell) {
            text.append("include classpath(\"swell-node.conf\")\n")
                    .append("akka.remote.artery.canonical.port = " + BenchNode.freePort() + "\n");
        }
        for (int pool = 0; pool < count; pool++) {
            text.append("akka.actor.deployment.\"/pool-%d\" { router = %s, nr-of-instances = %d }\n"
                    .formatted(pool, hasSwell ? "swell" : "round-robin-pool", ACTORS));
            if (hasSwell) {
                text.append("swell.deployments.pool-%d.autoscaling { max-replicas = %d, slo.wait = 500ms }\n"
                        .formatted(pool, 2 * ACTORS));
            }
        }
        return text.toString();
    }

    /** Asks the pools in turn, and waits for all answers. */
    void ask(int messages, long gapNanos) {
        List<CompletableFuture<Object>> answers = new ArrayList<>();
        long beganNanos = System.nanoTime();
        for (int number = 0; number < messages; number++) {
            LockSupport.parkNanos(beganNanos + number * gapNanos - System.nanoTime());
            answers.add(Patterns.ask(pools.get(number % pools.size()), number, PATIENCE)
                    .toCompletableFuture());
        }
        answers.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}

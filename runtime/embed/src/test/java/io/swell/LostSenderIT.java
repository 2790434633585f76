package io.swell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.RouterOptions;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM without actors sends a backlog of one-way messages with keys, and ends while most of them wait. */
class LostSenderIT {

    record Job(int number, int customer, ActorRef<String> replyTo) {}

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int JOBS = 300;
    private static final int KEYS = 7;
    private static final int ACTORS = 3;

    /** Until the sender ends, each job needs a permit. */
    private final Semaphore permits = new Semaphore(0);

    private final Map<Integer, Queue<Integer>> doneByKey = new ConcurrentHashMap<>();
    private final int seed = FreePorts.one();

    private final Swell workers = node(seed, seed, "controller, replica, handle")
            .actor(
                    "jobs",
                    Job.class,
                    () -> Behaviors.<Job>receiveMessage(job -> {
                        permits.acquire();
                        doneByKey
                                .computeIfAbsent(job.customer(), _ -> new ConcurrentLinkedQueue<>())
                                .add(job.number());
                        return Behaviors.same();
                    }))
            .start();

    private static NodeBuilder node(int port, int seed, String roles) {
        return Swell.node(ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
                swell.cluster.state-folder = null
                swell.replica-host.resources.cpu = 100
                swell.deployments.jobs { max-ongoing-requests = 1, autoscaling { min-replicas = %4$d, max-replicas = %4$d } }
                """.formatted(port, seed, roles, ACTORS)));
    }

    public static void main(String[] arguments) throws IOException {
        Swell swell = node(0, Integer.parseInt(arguments[0]), "handle").start();
        RouterOptions byKey = RouterOptions.defaults().withOrderKey(Job.class, Job::customer);
        ActorRef<Job> router =
                swell.system().systemActorOf(swell.router("jobs", Job.class, byKey), "jobs", Props.empty());
        IntStream.range(0, JOBS)
                .mapToObj(
                        number -> new Job(number, number % KEYS, swell.system().ignoreRef()))
                .forEach(router::tell);
        var _ = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    }

    @AfterEach
    void stop() {
        permits.release(2 * JOBS);
        workers.close();
    }

    private List<Integer> done() {
        return doneByKey.values().stream().flatMap(Queue::stream).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachJobRunsOnceAndInTheOrderOfItsKey(boolean isKilled) {
        try (ForkedJvm sender =
                ForkedJvm.of(LostSenderIT.class, Integer.toString(seed)).start("sender")) {
            await().atMost(PATIENCE).until(() -> permits.getQueueLength() == ACTORS);
            // So slowly that no copy is dropped ahead, and for long enough that all are made.
            for (int jobs = 1; jobs <= 10; jobs++) {
                int expected = jobs;
                permits.release();
                await().pollDelay(Duration.ofMillis(700))
                        .atMost(PATIENCE)
                        .until(() -> done().size() == expected && permits.getQueueLength() == ACTORS);
            }

            if (isKilled) {
                sender.kill();
            } else {
                sender.terminate();
                sender.awaitLine("waiting messages", PATIENCE);
            }
            permits.release(2 * JOBS);

            await().atMost(PATIENCE).until(() -> done().size() >= JOBS);
            sender.awaitExit(PATIENCE);
        }

        await().during(Duration.ofSeconds(3)).atMost(PATIENCE).until(() -> done().size() == JOBS);
        assertThat(done()).doesNotHaveDuplicates();
        assertThat(doneByKey.values())
                .allSatisfy(ofKey -> assertThat(List.copyOf(ofKey)).isSorted());
    }
}

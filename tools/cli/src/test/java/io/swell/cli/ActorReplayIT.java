package io.swell.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.shared.text.Json;
import io.swell.testsupport.ForkedJvm;
import io.swell.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One JVM overloads the actors of another. Recordings and the last hour then replay as the caller has seen it. */
class ActorReplayIT {

    private static final List<String> ACTORS = List.of("blocks", "stashes");
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int WORK_MILLIS = 200;
    private static final int GOAL_MILLIS = 500;
    private static final int SECONDS = 95;
    private static final String SETTINGS = """
            swell.deployments.blocks.autoscaling { max-replicas = 10, slo.wait = 500ms }
            swell.deployments.stashes.autoscaling { max-replicas = 10, slo.wait = 500ms }
            """;

    interface Command {}

    record Job(ActorRef<Integer> replyTo) implements Command {}

    record Finished() implements Command {}

    public static final class Host {

        public static void main(String[] arguments) {
            Swell.node(ConfigFactory.parseString(arguments[0]))
                    .actor(
                            "blocks",
                            Job.class,
                            () -> Behaviors.<Job>receiveMessage(job -> {
                                Thread.sleep(WORK_MILLIS);
                                job.replyTo().tell(1);
                                return Behaviors.same();
                            }))
                    .actor("stashes", Job.class, () -> Behaviors.<Command>withStash(10_000, Host::idle))
                    .start();
        }

        private static Behavior<Command> idle(StashBuffer<Command> stash) {
            return Behaviors.receive((context, job) -> {
                context.scheduleOnce(Duration.ofMillis(WORK_MILLIS), context.getSelf(), new Finished());
                return Behaviors.receiveMessage(next -> {
                    if (next instanceof Job) {
                        stash.stash(next);
                        return Behaviors.same();
                    }
                    ((Job) job).replyTo().tell(1);
                    return stash.unstashAll(idle(stash));
                });
            });
        }
    }

    @TempDir
    private Path folder;

    private final int seedPort = FreePorts.one();
    private final int managementPort = FreePorts.one();
    private final String url = "http://127.0.0.1:" + managementPort;
    private final SoftAssertions softly = new SoftAssertions();

    /** By actor: whether each message was late, by the caller's clock. */
    private final Map<String, List<CompletableFuture<Boolean>>> sent = new HashMap<>();

    @Test
    void overloadedActorsReplayWithinTwoReplicasAndTenPoints() throws Exception {
        Path config = Files.writeString(folder.resolve("actors.conf"), SETTINGS);
        String ofHost = settings("host.rec", seedPort, "controller, replica")
                + "swell.management { enabled = true, port = " + managementPort + " }";
        try (ForkedJvm host = ForkedJvm.of(Host.class, ofHost).start("host")) {
            try (Swell caller = Swell.node(ConfigFactory.parseString(settings("caller.rec", 0, "handle")))
                    .start()) {
                overload(caller);
                for (String name : ACTORS) {
                    checkAdvice(name, "the last hour", CommandRun.of("advise --json", name, "--url", url));
                }
                checkWhatIf();
            }
            host.terminate();
            host.awaitExit(PATIENCE);
        }
        Path first = folder.resolve("host.rec");
        Path second = folder.resolve("caller.rec");
        for (String name : ACTORS) {
            checkAdvice(
                    name,
                    "its recording",
                    CommandRun.of(
                            "advise --json --cold-start 200ms",
                            name,
                            "--config",
                            config,
                            "--replay",
                            first,
                            "--replay",
                            second));
            Path file = folder.resolve(name + ".json");
            CommandRun run = CommandRun.of(
                    "simulate --cold-start 200ms --slo 500ms --deployment",
                    name,
                    "--config",
                    config,
                    "--json",
                    file,
                    "--trace",
                    first,
                    second);
            System.out.println(run.output());
            JsonNode outcome = Json.MAPPER.readTree(file.toFile()).get(0);
            softly.assertThat(outcome.get("peakReplicas").asInt()).isCloseTo(10, within(2));
            softly.assertThat(outcome.get("violationRate").asDouble()).isCloseTo(late(name), within(0.1));
        }
        softly.assertAll();
    }

    private String settings(String recording, int port, String roles) {
        return SETTINGS + """
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
                akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%s"], roles = [%s] }
                akka.coordinated-shutdown.exit-jvm = off
                swell.replica-host.resources.cpu = 20 # a replay leaves out full nodes
                swell.recorder.file = "%s"
                """.formatted(port, seedPort, roles, folder.resolve(recording));
    }

    /** Ten actors can take 50 messages a second. */
    private static int rateAt(double second) {
        return second < 15 ? 2 : second < 35 ? 60 : 20;
    }

    private void overload(Swell caller) {
        Map<String, ActorRef<Job>> routers = new HashMap<>();
        ACTORS.forEach(name ->
                routers.put(name, caller.system().systemActorOf(caller.router(name, Job.class), name, Props.empty())));
        routers.values().forEach(router -> isLate(router, caller).join());
        routers.forEach((name, router) -> sent.put(
                name,
                Stream.iterate(0.0, second -> second < SECONDS, second -> second + 1.0 / rateAt(second))
                        .map(second -> new CompletableFuture<ActorRef<Job>>()
                                .completeOnTimeout(router, (long) (1e3 * second), TimeUnit.MILLISECONDS)
                                .thenCompose(due -> isLate(due, caller)))
                        .toList()));
        assertThat(ACTORS).as("overloaded").allMatch(name -> late(name) > 0.3);
    }

    private static CompletableFuture<Boolean> isLate(ActorRef<Job> router, Swell caller) {
        long sentNanos = System.nanoTime();
        return AskPattern.<Job, Integer>ask(
                        router, Job::new, PATIENCE, caller.system().scheduler())
                .thenApply(reply -> (System.nanoTime() - sentNanos) / 1e6 > WORK_MILLIS + GOAL_MILLIS)
                .toCompletableFuture();
    }

    private double late(String name) {
        return sent.getOrDefault(name, List.of()).stream()
                .mapToInt(each -> each.join() ? 1 : 0)
                .average()
                .orElseThrow();
    }

    /** The page asks the same route. */
    private void checkWhatIf() throws IOException {
        Path more = Files.writeString(
                folder.resolve("more.conf"), SETTINGS.replace("max-replicas = 10", "max-replicas = 20"));
        String answer = CommandRun.of("apply --dry-run --replay last-hour --url", url, more)
                .output();
        System.out.println(answer);
        softly.assertThat(answer).contains("replayed");
    }

    private void checkAdvice(String name, String source, CommandRun run) throws IOException {
        JsonNode advice = Json.MAPPER.readTree(run.output());
        double seconds = advice.at("/present/seconds").asDouble();
        double ran = advice.at("/present/ranReplicaSeconds").asDouble() / seconds;
        double replayed = advice.at("/present/configured/replicaSeconds").asDouble() / seconds;
        double late = advice.at("/present/configured/late").asDouble();
        System.out.printf(
                Locale.ROOT,
                "%s ran %.1f replicas with %.1f %% late; %s replays as %.1f and %.1f %%. %s %s%n",
                name,
                ran,
                100 * late(name),
                source,
                replayed,
                100 * late,
                advice.at("/present/trust/sentence").asText(),
                advice.at("/suggestions/0/changes"));
        softly.assertThat(replayed).as("%s by %s", name, source).isCloseTo(ran, within(2.0));
        softly.assertThat(late).as("%s by %s", name, source).isCloseTo(late(name), within(0.1));
    }
}

package io.swell.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSelection;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.shared.protocol.ClusterStatus.DeploymentStatus;
import io.swell.stories.Message.Ask;
import io.swell.testsupport.DelayingProxy;
import io.swell.testsupport.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Two real nodes in this JVM, on which stories play at the same time. Both run actors. */
final class Stage implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The stories begin one after another within this time, so that their first messages do not wait for a CPU. */
    private static final Duration STARTS = Duration.ofSeconds(10);

    /** The actors only sleep, so a node has room and threads for all stories. No node crashes, and none needs to drain. */
    private static final String SETTINGS = """
            akka.remote.artery { bind.port = %d, canonical.port = %d }
            akka.cluster { seed-nodes = ["akka://swell@127.0.0.1:%d"], roles = [%s] }
            stage.other-replier = "akka://swell@127.0.0.1:%d/system/replier"
            akka.actor.serialization-bindings { "io.swell.stories.Message" = jackson-cbor }
            akka.actor.default-blocking-io-dispatcher.thread-pool-executor { fixed-pool-size = 500, keep-alive-time = 1m }
            akka.remote.default-remote-dispatcher.fork-join-executor.parallelism-min = 3
            akka.remote.artery.advanced.outbound-message-queue-size = 30000
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 60s
            akka.coordinated-shutdown { run-by-actor-system-terminate = off, exit-jvm = off }
            swell.cluster.state-folder = null
            # A new controller removes no actor for this time, and each stage has a new one.
            swell.deployment-defaults.autoscaling.look-back-period = 3s
            swell.replica-host { resources.cpu = 1000 }
            """;

    private final List<Play> plays;
    private final List<Swell> nodes = new ArrayList<>();
    private final List<DelayingProxy> proxies = new ArrayList<>();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Map<Logger, Level> silenced = new HashMap<>();
    private final Queue<Double> delays = new ConcurrentLinkedQueue<>();
    private final Duration roundTrip;

    private Stage(List<Story> stories, Duration roundTrip) {
        this.roundTrip = roundTrip;
        plays = stories.stream().map(Play::new).toList();
    }

    /**
     * Plays the stories, or only those that {@code -Dstory} names, which then print their timelines. A single one prints its log too.
     * {@code -Dstories.round-trip} puts so many milliseconds between the nodes.
     *
     * @param grace how long the last messages may wait
     */
    static List<Outcome> play(List<Story> stories, Duration grace) {
        List<Integer> only = named();
        try (Stage stage = new Stage(
                stories.stream()
                        .filter(it -> only.isEmpty() || only.contains(it.number()))
                        .toList(),
                Duration.ofMillis(Long.getLong("stories.round-trip", 0)))) {
            assertThat(stage.plays).as("stories to play").isNotEmpty();
            if (only.size() != 1) {
                stage.silenceLogs();
            }
            stage.startNodes();
            List<Outcome> outcomes = stage.run(grace);
            if (!only.isEmpty()) {
                outcomes.forEach(outcome -> System.out.println(outcome.timeline() + outcome));
            }
            return outcomes;
        }
    }

    /** The numbers in {@code -Dstory=3,17}. */
    static List<Integer> named() {
        return Stream.of(System.getProperty("story", "").split(",", -1))
                .map(String::strip)
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .distinct()
                .toList();
    }

    /** Call it before waits are judged. A cold JVM would make the first stories late, on both sides. */
    static void warmUp() {
        Story.Load brief = new Story.Load(160, 8, 0.1, Story.Sizes.EVEN, 4, 1);
        try (Stage stage = new Stage(
                IntStream.range(0, 12)
                        .mapToObj(number -> StoryDraw.plain(0, number).with(brief))
                        .toList(),
                Duration.ZERO)) {
            stage.silenceLogs();
            stage.startNodes();
            stage.run(Duration.ZERO);
        }
    }

    /** The troubles would print thousands of stack traces. */
    private void silenceLogs() {
        for (String name : List.of("akka", "io.swell")) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            silenced.put(logger, logger.getLevel());
            logger.setLevel(Level.OFF);
        }
    }

    private void startNodes() {
        List<Integer> bound = FreePorts.several(2);
        List<Integer> ports = bound;
        if (!roundTrip.isZero()) {
            bound.forEach(port -> proxies.add(new DelayingProxy(port, roundTrip.dividedBy(2))));
            ports = proxies.stream().map(DelayingProxy::port).toList();
        }
        String deployments = plays.stream().map(Play::settings).collect(Collectors.joining());
        for (int i = 0; i < 2; i++) {
            String roles = i == 0 ? "controller, handle, replica" : "replica";
            NodeBuilder node = Swell.node(ConfigFactory.parseString(
                    SETTINGS.formatted(bound.get(i), ports.get(i), ports.get(0), roles, ports.get(1 - i))
                            + ClassicClerk.MAILBOXES
                            + deployments));
            plays.forEach(play -> play.register(node));
            nodes.add((i == 0 ? node.metrics(meters) : node).start());
            nodes.get(i).system().systemActorOf(replier(), "replier", Props.empty());
        }
    }

    private static Behavior<Ask> replier() {
        return Behaviors.receiveMessage(ask -> {
            ask.replyTo().tell(ask.number());
            return Behaviors.same();
        });
    }

    private List<Outcome> run(Duration grace) {
        Swell home = nodes.get(0);
        plays.forEach(play -> play.prepare(nodes, clock));
        await().atMost(PATIENCE)
                .until(this::statuses, all -> plays.stream().allMatch(play -> play.isReady(all, home.system())));
        Future<?> probes = startProbes(home.system());
        Map<Play, Future<?>> starts = new HashMap<>();
        for (Play play : plays) {
            long delay = STARTS.toMillis() * starts.size() / plays.size();
            starts.put(play, clock.schedule(() -> play.start(clock, home), delay, TimeUnit.MILLISECONDS));
        }
        await().forever()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    List<DeploymentStatus> all = statuses();
                    List<Play> begun = starts.entrySet().stream()
                            .filter(start -> start.getValue().isDone())
                            .map(Map.Entry::getKey)
                            .toList();
                    begun.forEach(play -> play.note(all, meters));
                    return begun.size() == plays.size() && plays.stream().allMatch(play -> play.isOver(grace));
                });
        probes.cancel(false);
        System.out.printf("played %d stories; %s%n", plays.size(), new Delays(List.copyOf(delays)));
        List<Outcome> outcomes =
                plays.stream().map(play -> play.outcome(meters)).toList();
        plays.forEach(Play::windUp);
        await().forever()
                .dontCatchUncaughtExceptions()
                .until(() -> plays.stream().allMatch(Play::isFinal));
        return outcomes;
    }

    static ActorSelection otherReplier(ActorSystem<?> node) {
        return node.classicSystem().actorSelection(node.settings().config().getString("stage.other-replier"));
    }

    private Future<?> startProbes(ActorSystem<?> home) {
        long period = Delays.EVERY.toNanos();
        AtomicLong nextDue = new AtomicLong(System.nanoTime());
        return clock.scheduleAtFixedRate(() -> probe(home, nextDue.getAndAdd(period)), 0, period, TimeUnit.NANOSECONDS);
    }

    private void probe(ActorSystem<?> home, long dueNanos) {
        otherReplier(home).resolveOne(PATIENCE).thenRun(() -> {
            double seconds = (System.nanoTime() - dueNanos - roundTrip.toNanos()) / 1e9;
            delays.add(seconds);
            plays.forEach(play -> play.noteDelay(seconds));
        });
    }

    /** Empty while the controller does not answer. */
    private List<DeploymentStatus> statuses() {
        return nodes.get(0)
                .status(Duration.ofSeconds(5))
                .thenApply(it -> it.deployments())
                .exceptionally(silent -> List.of())
                .toCompletableFuture()
                .join();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        plays.forEach(Play::end);
        try {
            List<ActorSystem<?>> systems =
                    nodes.stream().<ActorSystem<?>>map(Swell::system).toList();
            systems.forEach(ActorSystem::terminate);
            // A deadlocked actor keeps its system from ending, which must not hide the outcomes that show it.
            systems.forEach(system -> system.getWhenTerminated()
                    .thenApply(done -> true)
                    .toCompletableFuture()
                    .completeOnTimeout(false, 3, TimeUnit.SECONDS)
                    .join());
        } finally {
            proxies.forEach(DelayingProxy::close);
            silenced.forEach(Logger::setLevel);
        }
    }
}

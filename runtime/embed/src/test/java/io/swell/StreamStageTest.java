package io.swell;

import static io.swell.PoolNodes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.japi.Pair;
import akka.pattern.StatusReply;
import akka.stream.ActorAttributes;
import akka.stream.KillSwitches;
import akka.stream.Supervision;
import akka.stream.UniqueKillSwitch;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import io.swell.handle.RequestFailure;
import io.swell.handle.StreamStage;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams on the actors' node, and on one that only sends. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StreamStageTest {

    record Job(int number, ActorRef<Integer> replyTo) {}

    record Check(int number, ActorRef<StatusReply<Integer>> replyTo) {}

    private static final int THROWS = -1;
    private static final int IS_IGNORED = -2;
    private static final int BLOCKS = -3;
    private static final int KEYS = 10;

    private static final String SETTINGS = """
            swell.cluster.state-folder = null
            swell.replica-host.resources.cpu = 100
            swell.handle.request-timeout = 1s
            swell.deployment-defaults.autoscaling { max-replicas = 1, slo.wait = 10s }
            swell.deployments {
              single {}, deaf {}, checks {}, held {}, hot.autoscaling { min-replicas = 1, max-replicas = 8, slo.wait = 50ms }
              several.autoscaling { min-replicas = 4, max-replicas = 4 }
              growing.autoscaling.max-replicas = 8
            }
            """;

    @AutoClose
    private final PoolNodes cluster = new PoolNodes();

    private final Queue<Integer> begun = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Integer> latestOfKey = new ConcurrentHashMap<>();
    private final Queue<Integer> early = new ConcurrentLinkedQueue<>();
    private final Set<ActorRef<?>> used = ConcurrentHashMap.newKeySet();
    private volatile CountDownLatch gate = new CountDownLatch(0);
    private volatile int millis;

    private final ActorSystem near = cluster.start(SETTINGS);
    private final ActorSystem far;

    StreamStageTest() {
        NodeBuilder node = Swell.node(near)
                .actor(
                        "checks",
                        Check.class,
                        () -> Behaviors.<Check>receiveMessage(check -> {
                            check.replyTo()
                                    .tell(
                                            check.number() % 10 == 3
                                                    ? StatusReply.error("no " + check.number())
                                                    : StatusReply.success(check.number()));
                            return Behaviors.same();
                        }));
        List.of("single", "held", "hot", "several", "growing")
                .forEach(name -> node.actor(name, Job.class, this::worker));
        node.actor("deaf", Integer.class, () -> Behaviors.<Integer>receiveMessage(_ -> Behaviors.same()))
                .start();
        far = cluster.startUp(SETTINGS + "akka.cluster.roles = [handle]");
    }

    @BeforeEach
    void reset() {
        List.of(begun, early, used).forEach(Collection::clear);
        latestOfKey.clear();
        millis = 0;
    }

    private Behavior<Job> worker() {
        return Behaviors.receive((context, job) -> {
            begun.add(job.number());
            used.add(context.getSelf());
            if (job.number() >= KEYS && latestOfKey.getOrDefault(job.number() % KEYS, -1) != job.number() - KEYS) {
                early.add(job.number());
            }
            switch (job.number()) {
                case THROWS -> throw new IllegalArgumentException("a bad job");
                case IS_IGNORED -> {
                    return Behaviors.same();
                }
                case BLOCKS -> gate.await();
                default -> Thread.sleep(millis * (1L + job.number() % 3));
            }
            latestOfKey.put(job.number() % KEYS, job.number());
            job.replyTo().tell(job.number());
            return Behaviors.same();
        });
    }

    private static StreamStage<Integer, Integer> stage(ActorSystem node, String deployment) {
        return Swell.get(node).stage(deployment, Job.class, Job::new);
    }

    private static <O> CompletableFuture<List<O>> run(
            List<Integer> numbers, Flow<Integer, O, ?> flow, ActorSystem node) {
        return Source.from(numbers).via(flow).runWith(Sink.seq(), node).toCompletableFuture();
    }

    private static List<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void emitsEachReplyInTheOrderOfTheElements(boolean isFar) {
        ActorSystem node = isFar ? far : near;

        assertThat(run(upTo(5_000), stage(node, "several").ordered(), node))
                .succeedsWithin(PATIENCE)
                .isEqualTo(upTo(5_000));
        assertThat(run(List.of(), stage(node, "several").ordered(), node))
                .succeedsWithin(PATIENCE)
                .isEqualTo(List.of());
    }

    @Test
    void withoutOrderASlowElementHoldsUpNoOther() {
        gate = new CountDownLatch(100);
        millis = 2;
        List<Integer> numbers =
                IntStream.range(-1, 100).map(it -> it < 0 ? BLOCKS : it).boxed().toList();

        CompletableFuture<List<Integer>> results = run(
                numbers,
                stage(near, "several").unordered().map(it -> {
                    gate.countDown();
                    return it;
                }),
                near);

        assertThat(results).succeedsWithin(PATIENCE);
        assertThat(results.join()).containsExactlyInAnyOrderElementsOf(numbers).endsWith(BLOCKS);
    }

    @Test
    void eachReplyKeepsItsContext() {
        millis = 1;

        var results = Source.from(upTo(100))
                .asSourceWithContext(number -> "offset " + number)
                .via(stage(far, "several").withContext())
                .runWith(Sink.seq(), far)
                .toCompletableFuture();

        assertThat(results)
                .succeedsWithin(PATIENCE)
                .isEqualTo(upTo(100).stream()
                        .map(it -> Pair.create(it, "offset " + it))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheOrderOfEachKeyOnSeveralActors(boolean isFar) {
        ActorSystem node = isFar ? far : near;
        millis = 1;

        assertThat(run(
                        upTo(600),
                        stage(node, "several").withOrderKey(it -> it % KEYS).unordered(),
                        node))
                .succeedsWithin(PATIENCE);

        assertThat(early).isEmpty();
        assertThat(used).hasSizeGreaterThan(1);
    }

    @Test
    void oneHotKeyStartsNoFurtherActor() {
        millis = 10;

        assertThat(run(
                        upTo(200),
                        stage(near, "hot")
                                .withOrderKey(_ -> "hot")
                                .withTotal(200)
                                .ordered(),
                        near))
                .succeedsWithin(PATIENCE);

        assertThat(begun).containsExactlyElementsOf(upTo(200));
        assertThat(PoolNodes.status(near, "hot").target()).isOne();
    }

    @Test
    void aSaturatedStreamGetsActorsThoughNoMessageWaitsLong() {
        millis = 10;
        UniqueKillSwitch end = Source.repeat(1)
                .viaMat(KillSwitches.single(), Keep.right())
                .via(stage(near, "growing").ordered())
                .to(Sink.ignore())
                .run(near);

        await().atMost(PATIENCE).until(() -> used.size() == 8);
        end.shutdown();
        await().atMost(PATIENCE).until(() -> PoolNodes.status(near, "growing").queued() == 0);
    }

    @Test
    void takesFewElementsAheadAndWithdrawsThemAtItsEnd() {
        gate = new CountDownLatch(1);
        AtomicInteger taken = new AtomicInteger();
        UniqueKillSwitch end = Source.repeat(BLOCKS)
                .map(it -> taken.incrementAndGet() > 0 ? it : 0)
                .via(stage(near, "held").withTotal(1_000_000).ordered())
                .viaMat(KillSwitches.single(), Keep.right())
                .to(Sink.ignore())
                .run(near);
        await().atMost(PATIENCE)
                .until(() -> !begun.isEmpty() && PoolNodes.status(near, "held").queued() > 900_000);

        end.shutdown();
        await().atMost(PATIENCE).until(() -> PoolNodes.status(near, "held").queued() == 0);
        gate.countDown();

        assertThat(run(List.of(7), stage(near, "held").ordered(), near)).succeedsWithin(PATIENCE);
        assertThat(taken).hasValueLessThan(100);
        assertThat(begun).containsExactly(BLOCKS, 7);
    }

    @Test
    void anElementWithoutAReplyFailsTheStreamWithItsCause() {
        assertThat(run(List.of(1, THROWS), stage(near, "single").ordered(), near))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(RequestFailure.class)
                .withMessageContaining("a bad job");
        assertThat(run(List.of(1), stage(near, "missing").ordered(), near))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("no deployment has this name");
        assertThat(run(
                        List.of(IS_IGNORED),
                        stage(near, "single")
                                .withTimeout(Duration.ofMillis(200))
                                .ordered(),
                        near))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(TimeoutException.class)
                .withMessage("no reply of deployment single within 200 ms");
    }

    @Test
    void aMessageThatHasEndedWithoutItsReplyTimesOut() {
        StreamStage<Integer, Integer> stage = Swell.get(near).stage("deaf", Integer.class, (number, _) -> number);

        assertThat(run(List.of(1), stage.ordered(), near))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(TimeoutException.class)
                .withMessageContaining("request-timeout");
    }

    @Test
    void anErrorFailsItsElementWhichTheSupervisionMayDrop() {
        StreamStage<Integer, Integer> checks = Swell.get(far).stageWithStatus("checks", Check.class, Check::new);

        assertThat(run(upTo(30), checks.ordered(), far))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .withMessageMatching("no \\d*3");
        assertThat(run(
                        upTo(30),
                        checks.ordered()
                                .withAttributes(
                                        ActorAttributes.withSupervisionStrategy(Supervision.getResumingDecider())),
                        far))
                .succeedsWithin(PATIENCE)
                .isEqualTo(upTo(30).stream().filter(it -> it % 10 != 3).toList());
    }
}

package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.SourceRef;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import akka.stream.javadsl.StreamRefs;
import com.typesafe.config.ConfigFactory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.swell.handle.RequestFailure;
import io.swell.node.metrics.NodeMetrics;
import io.swell.replica.KeyedCache;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.service.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes: {@code near} runs the replicas, {@code far} only calls. Their connection holds 64 messages. */
class ServiceStreamsTest {

    record Token(int place) {}

    record Tokens(SourceRef<Token> tokens) {}

    static final class Censored extends Exception {
        private static final long serialVersionUID = 1L;
    }

    interface Writer {
        Source<Token, NotUsed> write(int count);

        Source<Token, NotUsed> failAfter(int count, boolean isDeclared) throws Censored;

        Source<Token, NotUsed> endless();

        Flow.Publisher<byte[]> blobs(int bytes);

        Tokens byRef(int count);
    }

    private static final AtomicInteger WRITTEN = new AtomicInteger();
    private static final Semaphore CANCELLED = new Semaphore(0);

    record Author(ReplicaContext replica) implements Writer {
        @Override
        public Source<Token, NotUsed> write(int count) {
            return Source.from(tokens(count));
        }

        @Override
        public Source<Token, NotUsed> failAfter(int count, boolean isDeclared) {
            return write(count + 1).map(token -> {
                if (token.place() == count) {
                    throw isDeclared ? new Censored() : new IllegalStateException("out of ink");
                }
                return token;
            });
        }

        @Override
        public Source<Token, NotUsed> endless() {
            WRITTEN.set(0);
            return Source.repeat(0)
                    .map(any -> new Token(WRITTEN.getAndIncrement()))
                    .watchTermination((none, end) -> {
                        end.whenComplete((done, failure) -> CANCELLED.release());
                        return none;
                    });
        }

        @Override
        public Flow.Publisher<byte[]> blobs(int bytes) {
            return Source.from(List.of(new byte[1], new byte[bytes], new byte[2]))
                    .runWith(
                            JavaFlowSupport.Sink.asPublisher(akka.stream.javadsl.AsPublisher.WITHOUT_FANOUT),
                            replica.system());
        }

        @Override
        public Tokens byRef(int count) {
            return new Tokens(write(count).runWith(StreamRefs.sourceRef(), replica.system()));
        }
    }

    interface Shelf {
        String replicaOf(@Key String tenant);
    }

    interface Unkeyable {
        void find(@Key byte[] tenant, @Key String other);
    }

    record Counter() implements RequestHandler<Token, Source<Token, NotUsed>> {
        @Override
        public CompletionStage<Source<Token, NotUsed>> handle(Token last, RequestContext context) {
            return CompletableFuture.completedFuture(Source.from(tokens(last.place())));
        }
    }

    private static final List<ActorSystem<Void>> SYSTEMS = new ArrayList<>();
    private static final CompletableFuture<Runnable> CRASH = new CompletableFuture<>();
    private static Swell near;
    private static Swell far;

    @BeforeAll
    static void startNodes() {
        near = Swell.node(system(""))
                .service("one-slot", Writer.class, Author::new)
                .service("counted", Writer.class, Author::new)
                .service("many-slots", Writer.class, Author::new)
                .service("doomed", Writer.class, replica -> {
                    var helper = replica.spawn(Behaviors.<String>receiveMessage(any -> Behaviors.stopped()), "helper");
                    CRASH.complete(() -> helper.tell("stop"));
                    return new Author(replica);
                })
                .service("shelf", Shelf.class, replica -> {
                    KeyedCache<String, String> cache = KeyedCache.of(
                            replica, 100, tenant -> replica.replica().suffix());
                    return tenant -> {
                        try (var lease = cache.get(tenant)) {
                            return lease.value();
                        }
                    };
                })
                .handler("counter", replica -> new Counter())
                .start();
        far = Swell.node(system("akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }"
                        .formatted(SYSTEMS.get(0).address())))
                .start();
    }

    private static ActorSystem<Void> system(String more) {
        String config = """
                include "swell-node.conf"
                akka.remote.artery { canonical.port = 0, advanced.outbound-message-queue-size = 64 }
                swell.cluster.private-network = true
                akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
                akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
                swell.replica-host.resources { cpu = 100, memory = 1TiB }
                swell.deployments {
                  one-slot { max-ongoing-requests = 1, replicas = 1 }
                  many-slots { max-ongoing-requests = 100, replicas = 1 }
                  counted { max-ongoing-requests = 1, replicas = 1 }
                  doomed.replicas = 1
                  counter.replicas = 1
                  shelf.replicas = 3
                }
                """;
        SYSTEMS.add(ActorSystem.create(
                Behaviors.empty(), "streams", ConfigFactory.load(ConfigFactory.parseString(config + more))));
        return SYSTEMS.get(SYSTEMS.size() - 1);
    }

    @AfterAll
    static void stopNodes() {
        SYSTEMS.forEach(ActorSystem::terminate);
        SYSTEMS.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    static Stream<Writer> writers() {
        return Stream.of(near, far).map(node -> node.client("one-slot", Writer.class));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void elementsArriveInOrder(Writer writer) {
        assertThat(read(writer.write(3_000)).join()).isEqualTo(tokens(3_000));
        assertThat(read(writer.write(0)).join()).isEmpty();
        assertThat(read(JavaFlowSupport.Source.fromPublisher(writer.blobs(400_000)))
                        .join())
                .extracting(blob -> blob.length)
                .containsExactly(1, 400_000, 2);
    }

    @ParameterizedTest
    @MethodSource("writers")
    void anErrorFollowsTheElementsBeforeIt(Writer writer) throws Exception {
        List<Token> seen = new CopyOnWriteArrayList<>();
        assertThatThrownBy(writer.failAfter(5, true)
                        .runForeach(seen::add, SYSTEMS.get(1))
                        .toCompletableFuture()::join)
                .hasCauseInstanceOf(Censored.class);
        assertThat(seen).isEqualTo(tokens(5));
        assertThatThrownBy(read(writer.failAfter(5, false))::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("out of ink");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aSlowReaderHoldsBackThePublisherAndKeepsTheSlotUntilItCancels(Writer writer) throws Exception {
        CANCELLED.drainPermits();
        SinkQueueWithCancel<Token> reader = writer.endless().runWith(Sink.queue(), SYSTEMS.get(1));
        reader.pull().toCompletableFuture().join();
        CompletableFuture<List<Token>> next = read(writer.write(1));
        for (int place = 1; place < 2_000; place++) {
            assertThat(reader.pull().toCompletableFuture().join()).contains(new Token(place));
            assertThat(WRITTEN.get()).isLessThan(place + 600);
        }
        assertThat(next).isNotDone();

        reader.cancel();

        assertThat(CANCELLED.tryAcquire(60, SECONDS)).isTrue();
        assertThat(next.join()).hasSize(1);
    }

    @Test
    void aStreamFailsWhenItsReplicaEnds() {
        Source<Token, NotUsed> doomed = far.client("doomed", Writer.class)
                .write(1_000_000)
                .map(token -> {
                    if (token.place() == 0) {
                        CRASH.join().run();
                    }
                    return token;
                });

        assertThatThrownBy(read(doomed)::join)
                .cause()
                .isInstanceOfSatisfying(
                        RequestFailure.class, it -> assertThat(it.kind()).isEqualTo(RequestFailure.Kind.REPLICA_LOST));
    }

    @Test
    void moreStreamsThanTheConnectionHoldsArriveWhole() {
        Writer writer = far.client("many-slots", Writer.class);

        assertThat(IntStream.range(0, 100)
                        .mapToObj(any -> read(writer.write(50)))
                        .toList())
                .allSatisfy(stream -> assertThat(stream.join()).isEqualTo(tokens(50)));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aSourceRefCarriesRecords(Writer writer) {
        assertThat(read(writer.byRef(300).tokens().getSource()).join()).isEqualTo(tokens(300));
    }

    @Test
    void aHandleReadsTheStreamOfAHandler() {
        for (Swell node : List.of(near, far)) {
            Flow.Publisher<Token> stream = node.handle("counter", Token.class, Token.class).stream(new Token(40));

            assertThat(read(JavaFlowSupport.Source.fromPublisher(stream)).join())
                    .isEqualTo(tokens(40));
        }
    }

    @Test
    void callsWithTheSameKeyMeetAtOneReplicaFromAllProcesses() {
        List<List<String>> answers = new ArrayList<>();
        for (Swell node : List.of(near, far)) {
            Shelf shelf = node.client("shelf", Shelf.class);
            while (IntStream.range(0, 30)
                            .mapToObj(key -> shelf.replicaOf("early-" + key + Math.random()))
                            .distinct()
                            .count()
                    < 3) {
                Thread.onSpinWait(); // until this process knows all replicas
            }
            answers.add(IntStream.range(0, 20)
                    .mapToObj(key -> shelf.replicaOf("tenant-" + key))
                    .toList());
        }

        assertThat(answers.get(0)).isEqualTo(answers.get(1));
    }

    @Test
    void anErrorInAStreamIsCountedUnlessItIsAnAnswer() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMetrics.get(SYSTEMS.get(1)).add(registry);
        Writer writer = far.client("counted", Writer.class);

        assertThatThrownBy(() -> read(writer.failAfter(5, true)).join()).hasCauseInstanceOf(Censored.class);
        assertThatThrownBy(() -> read(writer.failAfter(5, false)).join()).hasMessageContaining("out of ink");
        read(writer.write(1)).join(); // gets the only slot when the failed stream has ended

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(registry.get("swell.stream.failures")
                                .tags("deployment", "counted", "reason", "handler_failed")
                                .counter()
                                .count())
                        .isOne());
    }

    @Test
    void theNodeOfAReplicaCountsTheHitsOfItsCache() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        NodeMetrics.get(SYSTEMS.get(0)).add(registry);
        Shelf shelf = far.client("shelf", Shelf.class);

        IntStream.range(0, 10).forEach(any -> shelf.replicaOf("counted"));

        double hits = registry.get("swell.keys")
                .tags("deployment", "shelf", "reason", "hit")
                .counter()
                .count();
        double misses = registry.get("swell.keys")
                .tags("deployment", "shelf", "reason", "miss")
                .counter()
                .count();
        assertThat(misses).isBetween(1.0, 3.0);
        assertThat(hits + misses).isEqualTo(10);
    }

    @Test
    void keysWithoutATextOfTheirOwnAreRefused() {
        assertThatThrownBy(() -> far.client("shelf", Unkeyable.class))
                .hasMessageContaining("more than one @Key")
                .hasMessageContaining("needs a toString()");
    }

    private static <T> CompletableFuture<List<T>> read(Source<T, ?> source) {
        return source.runWith(Sink.seq(), SYSTEMS.get(1)).toCompletableFuture().orTimeout(60, SECONDS);
    }

    private static List<Token> tokens(int count) {
        return IntStream.range(0, count).mapToObj(Token::new).toList();
    }
}

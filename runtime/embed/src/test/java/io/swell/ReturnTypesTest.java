package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.swell.handle.CallOptions;
import io.swell.replica.Batcher;
import io.swell.replica.Emitter;
import io.swell.replica.KeyedCache;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Streams that blocking code writes and reads, Reactor's types, and the threads that they all need. */
@Timeout(120)
class ReturnTypesTest {

    record Token(int place) {}

    static final class Censored extends Exception {
        private static final long serialVersionUID = 1L;
    }

    interface Writer {
        Stream<Token> pulled(int count) throws Censored;

        Stream<Token> emitted(int count, String end) throws Censored;

        Flow.Publisher<Token> published(int count);

        Stream<Token> endless(boolean isEmitted);

        Stream<Token> slowToStop();

        Stream<Token> silent();

        Stream<Token> relayed();

        Stream<Boolean> hasTime();

        Flow.Publisher<Token> submitted();

        Flux<Token> flux(int count);

        Mono<Token> mono(String what) throws Censored;

        CompletableFuture<String> ping();
    }

    private static final AtomicInteger WRITTEN = new AtomicInteger();
    private static final Semaphore BEGUN = new Semaphore(0);
    private static final Semaphore CLOSED = new Semaphore(0);
    private static final Semaphore MAY_GO_ON = new Semaphore(0);

    record Author(ReplicaContext replica) implements Writer {
        @Override
        public Stream<Token> pulled(int count) throws Censored {
            if (count < 0) {
                throw new Censored();
            }
            return tokens(count).stream().onClose(CLOSED::release);
        }

        @Override
        public Stream<Token> emitted(int count, String end) {
            return Emitter.stream(out -> {
                tokens(count).forEach(out::emit);
                switch (end) {
                    case "declared" -> throw new Censored();
                    case "defect" -> throw new IllegalStateException("out of ink");
                    case "swallowed" ->
                        CompletableFuture.completedFuture((Token) null)
                                .thenAccept(out::emit)
                                .exceptionally(ignored -> null)
                                .join();
                    default -> {}
                }
            });
        }

        @Override
        public Flow.Publisher<Token> published(int count) {
            return Emitter.publisher(out -> tokens(count).forEach(out::emit));
        }

        @Override
        public Stream<Token> endless(boolean isEmitted) {
            Stream<Token> tokens = isEmitted
                    ? Emitter.stream(out -> {
                        while (true) {
                            out.emit(new Token(WRITTEN.getAndIncrement()));
                        }
                    })
                    : Stream.of(0).flatMap(any -> Stream.generate(() -> new Token(WRITTEN.getAndIncrement())));
            return tokens.onClose(CLOSED::release);
        }

        @Override
        public Stream<Token> slowToStop() {
            return Emitter.stream(out -> {
                RequestContext.current().orElseThrow().onAbandoned(CLOSED::release);
                out.emit(new Token(0));
                MAY_GO_ON.acquire();
            });
        }

        @Override
        public Stream<Token> silent() {
            return Emitter.stream(out -> {
                Semaphore cancelled = new Semaphore(0);
                RequestContext.current().orElseThrow().onAbandoned(cancelled::release);
                out.emit(new Token(0));
                cancelled.acquire();
                CLOSED.release();
            });
        }

        @Override
        public Stream<Token> relayed() {
            return Swell.get(replica.system())
                    .client("many-slots", Writer.class)
                    .silent();
        }

        @Override
        public Stream<Boolean> hasTime() {
            return Emitter.stream(out ->
                    out.emit(RequestContext.current().orElseThrow().remaining().compareTo(Duration.ofDays(1)) > 0));
        }

        @Override
        public Flow.Publisher<Token> submitted() {
            SubmissionPublisher<Token> publisher = new SubmissionPublisher<>();
            publisher.submit(new Token(0));
            publisher.close();
            return publisher;
        }

        @Override
        public Flux<Token> flux(int count) {
            return Flux.range(0, count).map(Token::new).doOnCancel(CLOSED::release);
        }

        @Override
        public Mono<Token> mono(String what) {
            BEGUN.release();
            return switch (what) {
                case "empty" -> Mono.empty();
                case "declared" -> Mono.error(new Censored());
                case "never" -> Mono.<Token>never().doOnCancel(CLOSED::release);
                default -> Mono.just(new Token(7));
            };
        }

        @Override
        public CompletableFuture<String> ping() {
            return CompletableFuture.completedFuture("pong");
        }
    }

    record Counter() implements RequestHandler<Token, Stream<Token>> {
        @Override
        public CompletionStage<Stream<Token>> handle(Token last, RequestContext context) {
            return CompletableFuture.completedFuture(tokens(last.place()).stream());
        }
    }

    interface Model {
        int embed(String text);

        String load(String key);
    }

    private static final List<String> LOADED = new CopyOnWriteArrayList<>();

    static final class Embedder implements Model {
        private final Batcher<String, Integer> batches;
        private final KeyedCache<String, String> cache;

        Embedder(ReplicaContext replica) {
            batches = Batcher.of(
                    replica, texts -> texts.stream().map(any -> texts.size()).toList());
            cache = KeyedCache.of(replica, 5, 1, key -> {
                LOADED.add(key);
                if (key.equals("slow")) {
                    MAY_GO_ON.acquire();
                }
                return key;
            });
        }

        @Override
        public int embed(String text) {
            return batches.submit(text).toCompletableFuture().join();
        }

        @Override
        public String load(String key) {
            CompletableFuture<KeyedCache.Lease<String>> waiting =
                    cache.getAsync(key).toCompletableFuture();
            BEGUN.release();
            try (var lease = waiting.join()) {
                return lease.value();
            } finally {
                CLOSED.release();
            }
        }
    }

    private static NearAndFar nodes;

    @BeforeAll
    static void startNodes() {
        nodes = new NearAndFar(
                """
                swell.deployments {
                  one-slot.max-ongoing-requests = 1
                  many-slots.max-ongoing-requests = 100
                  counter {}
                  model { max-ongoing-requests = 12, batch { max-size = 12, max-wait = 1h } }
                }
                """,
                node -> node.service("one-slot", Writer.class, Author::new)
                        .service("many-slots", Writer.class, Author::new)
                        .service("model", Model.class, Embedder::new)
                        .handler("counter", replica -> new Counter()),
                node -> node);
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    /** The only slot is free when all that the test before has begun is over. */
    @BeforeEach
    void reset() {
        nodes.near.client("one-slot", Writer.class).ping().join();
        WRITTEN.set(0);
        Stream.of(BEGUN, CLOSED, MAY_GO_ON).forEach(Semaphore::drainPermits);
    }

    static Stream<Writer> writers() {
        return nodes.both().map(node -> node.client("one-slot", Writer.class));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void streamsArriveWholeAndAreClosed(Writer writer) throws Exception {
        for (int count : new int[] {0, 1, 700}) {
            assertThat(writer.pulled(count).toList()).isEqualTo(tokens(count));
            assertThat(CLOSED.tryAcquire()).isTrue();
            assertThat(writer.emitted(count, "").toList()).isEqualTo(tokens(count));
            assertThat(Clients.read(writer.published(count)).toList()).isEqualTo(tokens(count));
            assertThat(writer.flux(count).collectList().block()).isEqualTo(tokens(count));
        }
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aMethodThatReturnsAStreamThrowsAsAnyOther(Writer writer) {
        assertThatThrownBy(() -> writer.pulled(-1)).isInstanceOf(Censored.class);
    }

    @ParameterizedTest
    @MethodSource("writers")
    void theErrorOfAWriterFollowsItsElements(Writer writer) {
        List<Token> seen = new ArrayList<>();

        assertThatThrownBy(() -> writer.emitted(40, "declared").forEach(seen::add))
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(Censored.class);
        assertThatThrownBy(() -> writer.emitted(1, "defect").forEach(seen::add))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("out of ink");
        assertThat(seen).hasSize(41);
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aStreamThatMayLackElementsIsNoSuccess(Writer writer) {
        assertThatThrownBy(() -> writer.emitted(1, "swallowed").forEach(any -> {}))
                .hasMessageContaining("must not be null");
        assertThatThrownBy(() -> Clients.read(writer.submitted()).forEach(any -> {}))
                .isInstanceOf(RuntimeException.class)
                .hasMessageContainingAll("SubmissionPublisher", "Emitter");
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aSlowReaderHoldsBackTheWriterAndClosingStopsIt(Writer writer) throws Exception {
        for (boolean isEmitted : new boolean[] {true, false}) {
            WRITTEN.set(0);
            try (Stream<Token> stream = writer.endless(isEmitted)) {
                Iterator<Token> tokens = stream.iterator();
                for (int place = 0; place < 1_500; place++) {
                    assertThat(tokens.next().place()).isEqualTo(place);
                    assertThat(WRITTEN.get()).isLessThan(place + 600);
                }
            }
            acquire(CLOSED);
        }
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aWriterKeepsItsSlotUntilItHasStopped(Writer writer) throws Exception {
        try (Stream<Token> stream = writer.slowToStop()) {
            assertThat(stream.findFirst()).isPresent();
        }
        acquire(CLOSED);

        Writer impatient = Clients.withOptions(writer, CallOptions.defaults().withTimeout(Duration.ofMillis(200)));
        assertThatThrownBy(impatient.ping()::join).hasMessageContaining("no answer");
        MAY_GO_ON.release();
        assertThat(writer.ping().join()).isEqualTo("pong");
    }

    @Test
    void aStreamThatIsNeverClosedIsCancelledWhenItIsCollected() {
        assertThat(nodes.far.client("one-slot", Writer.class).endless(true).findFirst())
                .isPresent();

        await().atMost(60, SECONDS).until(() -> {
            System.gc();
            return CLOSED.tryAcquire();
        });
    }

    @Test
    void closingWakesTheReaderAndCancelsTheStreamThatIsPassedOn() throws Exception {
        Stream<Token> stream = nodes.far.client("one-slot", Writer.class).relayed();
        CompletableFuture<Void> reader =
                CompletableFuture.runAsync(() -> stream.forEach(any -> BEGUN.release()), ReturnTypesTest::onNewThread);
        acquire(BEGUN);

        stream.close();

        assertThatThrownBy(reader::join).hasCauseInstanceOf(CancellationException.class);
        acquire(CLOSED);
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aWriterHasItsRequestButNoDeadline(Writer writer) {
        assertThat(writer.hasTime().toList()).containsExactly(true);
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aMonoCallsForEachSubscriber(Writer writer) throws Exception {
        Mono<Token> mono = writer.mono("value");
        writer.ping().join();
        assertThat(BEGUN.availablePermits()).isZero();

        assertThat(mono.repeat(1).collectList().block()).containsExactly(new Token(7), new Token(7));
        assertThat(BEGUN.availablePermits()).isEqualTo(2);
        assertThat(writer.mono("empty").blockOptional()).isEmpty();
        assertThat(writer.mono("declared")
                        .onErrorReturn(Censored.class, new Token(-1))
                        .block())
                .isEqualTo(new Token(-1));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void cancellationReachesAMonoAndAFlux(Writer writer) throws Exception {
        Disposable subscription = writer.mono("never").subscribe();
        acquire(BEGUN);
        subscription.dispose();
        acquire(CLOSED);

        assertThat(writer.flux(Integer.MAX_VALUE).take(3).collectList().block()).isEqualTo(tokens(3));
        acquire(CLOSED);
    }

    @Test
    void aHandlerMayAnswerWithAStreamAlsoInJson() {
        assertThat(Clients.read(nodes.far.handle("counter", Token.class, Token.class).stream(new Token(40)))
                        .toList())
                .isEqualTo(tokens(40));
        assertThat(json("counter", "", "{\"place\": 2}")).containsExactly("{\"place\":0}", "{\"place\":1}");
        assertThat(json("one-slot", "flux", "1")).containsExactly("{\"place\":0}");
    }

    @Test
    void moreWritersThanTheDeploymentHasThreadsWaitForTheirReaders() {
        Writer writer = nodes.far.client("many-slots", Writer.class);
        List<Stream<Token>> streams =
                IntStream.range(0, 12).mapToObj(any -> writer.endless(true)).toList();

        assertThat(streams).allSatisfy(stream -> assertThat(stream.findFirst()).isPresent());
        assertThat(writer.ping().join()).isEqualTo("pong");
        streams.forEach(Stream::close);
        CLOSED.acquireUninterruptibly(streams.size());
    }

    @Test
    void moreMethodsThanTheDeploymentHasThreadsWaitForOneBatch() {
        Model model = nodes.far.client("model", Model.class);

        List<CompletableFuture<Integer>> sizes = IntStream.range(0, 12)
                .mapToObj(any -> CompletableFuture.supplyAsync(() -> model.embed("a"), ReturnTypesTest::onNewThread))
                .toList();

        assertThat(sizes.stream().map(CompletableFuture::join)).containsOnly(12);
    }

    @Test
    void aKeyIsNotLoadedIfItsRequestIsCancelledWhileItWaitsForItsTurn() throws Exception {
        JsonClient model = nodes.far.jsonClient("model");
        CompletionStage<JsonClient.Reply> slow = model.call(CallOptions.defaults(), "load", "\"slow\"");
        acquire(BEGUN);
        CompletionStage<JsonClient.Reply> queued = model.call(CallOptions.defaults(), "load", "\"queued\"");
        acquire(BEGUN);

        queued.toCompletableFuture().cancel(false);
        acquire(CLOSED);
        MAY_GO_ON.release();

        assertThat(slow.toCompletableFuture().join()).isEqualTo(new JsonClient.Returned("\"slow\""));
        assertThat(nodes.far.client("model", Model.class).load("next")).isEqualTo("next");
        assertThat(LOADED).containsExactly("slow", "next");
    }

    private static List<String> json(String deployment, String method, String request) {
        JsonClient.Reply reply = nodes.far
                .jsonClient(deployment)
                .call(CallOptions.defaults(), method, request)
                .toCompletableFuture()
                .join();
        return Clients.<String>read(((JsonClient.Streaming) reply).elements()).toList();
    }

    private static void onNewThread(Runnable task) {
        new Thread(task).start();
    }

    private static void acquire(Semaphore event) throws InterruptedException {
        assertThat(event.tryAcquire(60, SECONDS)).isTrue();
    }

    private static List<Token> tokens(int count) {
        return IntStream.range(0, count).mapToObj(Token::new).toList();
    }
}

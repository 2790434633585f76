package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.NotUsed;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.swell.handle.CallOptions;
import io.swell.handle.OutgoingCall;
import io.swell.replica.Emitter;
import io.swell.replica.IncomingRequest;
import io.swell.replica.ReplicaContext;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.TryAgain;
import io.swell.service.Expected;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Interceptors carry a thread-local tenant, and note how calls end. That also shows which exceptions are answers. */
@Timeout(120)
class InterceptorsTest {

    @Expected(status = 403)
    static final class Forbidden extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Forbidden(String message) {
            super(message);
        }
    }

    static final class SoldOut extends Exception {
        private static final long serialVersionUID = 1L;
    }

    @Expected(type = Forbidden.class, status = 403)
    interface Shop {
        String tenant();

        CompletionStage<String> later();

        Mono<String> mono();

        Source<String, NotUsed> source();

        Stream<String> stream(String end);

        Map<String, String> baggage(byte[] padding);

        Map<String, String> nested();

        String declinedOnce();

        @Expected(type = NoSuchElementException.class, status = 404)
        void fail(String how) throws SoldOut, JsonProcessingException, TestAbortedException;
    }

    private static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();
    private static final BlockingQueue<String> CALL_ENDS = new LinkedBlockingQueue<>();
    private static final BlockingQueue<String> REQUEST_ENDS = new LinkedBlockingQueue<>();
    private static final CallOptions WATCHED = CallOptions.defaults().withBaggage("watched", "yes");

    record Clerk(ReplicaContext replica) implements Shop {
        @Override
        public String tenant() {
            return String.valueOf(TENANT.get());
        }

        @Override
        public CompletionStage<String> later() {
            RequestContext request = RequestContext.current().orElseThrow();
            String first = request.within(this::tenant) + " " + tenant();
            return CompletableFuture.supplyAsync(
                    () -> first + " " + request.within(this::tenant) + " " + tenant(),
                    task -> new Thread(task).start());
        }

        @Override
        public Mono<String> mono() {
            return Mono.fromSupplier(this::tenant);
        }

        @Override
        public Source<String, NotUsed> source() {
            return Source.single(tenant());
        }

        @Override
        public Stream<String> stream(String end) {
            return Emitter.stream(out -> {
                do {
                    out.emit(tenant());
                } while (end.equals("never"));
                if (end.equals("defect")) {
                    throw new IllegalStateException("a defect");
                }
            });
        }

        @Override
        public Map<String, String> baggage(byte[] padding) {
            return Map.copyOf(RequestContext.current().orElseThrow().baggage());
        }

        @Override
        public Map<String, String> nested() {
            Shop inner = Swell.get(replica.system()).client("shop", Shop.class);
            return Clients.withOptions(inner, CallOptions.defaults().withBaggage("hop", "2"))
                    .baggage(new byte[0]);
        }

        @Override
        public String declinedOnce() {
            if (DECLINES.getAndSet(false)) {
                throw new TryAgain("still loading");
            }
            return tenant();
        }

        @Override
        public void fail(String how) throws SoldOut, JsonProcessingException {
            switch (how) {
                case "own" -> throw new SoldOut();
                case "expected" -> throw new NoSuchElementException("no such order");
                case "library" -> throw new TestAbortedException("the model is broken");
                default -> throw new JsonParseException(null, "stored data");
            }
        }
    }

    private static final AtomicBoolean DECLINES = new AtomicBoolean();

    record Greeter() implements RequestHandler<String, String> {
        @Override
        public CompletionStage<String> handle(String greeting, RequestContext context) {
            return CompletableFuture.completedFuture(greeting + " " + TENANT.get());
        }
    }

    private static void atCaller(OutgoingCall call) {
        if (call.baggage().containsKey("watched")) {
            call.onEnd(failure -> CALL_ENDS.add(call.method() + " " + nameOf(failure)));
        }
        String tenant = TENANT.get();
        if ("unsent".equals(tenant)) {
            throw new IllegalStateException("refused by the caller's process");
        } else if (tenant != null) {
            call.putBaggage("tenant", tenant);
        }
        call.removeBaggage("private");
    }

    private static void atReplica(IncomingRequest request) throws Exception {
        if (request.baggage().containsKey("watched")) {
            request.onEnd(failure -> REQUEST_ENDS.add(request.method() + " " + nameOf(failure)));
        }
        request.around(() -> {
            TENANT.set(request.baggage().get("tenant"));
            return TENANT::remove;
        });
    }

    /** Runs second, and so within the scope of the first. */
    private static void authorize(IncomingRequest request) {
        if ("banned".equals(TENANT.get())) {
            throw new Forbidden(request.deployment() + "." + request.method() + request.arguments());
        }
    }

    private static String nameOf(@Nullable Throwable failure) {
        return failure == null ? "answered" : failure.getClass().getSimpleName();
    }

    private static NearAndFar nodes;

    @BeforeAll
    static void startNodes() {
        nodes = new NearAndFar(
                "swell.deployments { shop.replicas = 2, greeter {} }",
                node -> node.service("shop", Shop.class, Clerk::new)
                        .handler("greeter", replica -> new Greeter())
                        .interceptRequests(InterceptorsTest::atReplica)
                        .interceptRequests(InterceptorsTest::authorize),
                node -> node.interceptCalls(InterceptorsTest::atCaller));
    }

    @AfterAll
    static void stopNodes() {
        nodes.close();
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    static Stream<Swell> callers() {
        return nodes.both();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void aThreadLocalValueReachesAllCodeOfItsRequestAndNoOther(Swell caller) {
        Shop shop = caller.client("shop", Shop.class);
        TENANT.set("acme");

        assertThat(shop.tenant()).isEqualTo("acme");
        assertThat(shop.later().toCompletableFuture().join()).isEqualTo("acme acme acme null");
        assertThat(shop.stream("").toList()).containsExactly("acme");
        assertThat(caller.handle("greeter", String.class, String.class)
                        .call("Hello")
                        .toCompletableFuture()
                        .join())
                .isEqualTo("Hello acme");

        TENANT.remove();
        assertThat(shop.tenant()).isEqualTo("null");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void aPublisherHasTheValueOfTheThreadThatCalledTheMethod(Swell caller) {
        Shop shop = caller.client("shop", Shop.class);
        TENANT.set("acme");
        Mono<String> mono = shop.mono();
        Source<String, NotUsed> source = shop.source();
        TENANT.set("other");

        assertThat(mono.subscribeOn(Schedulers.single()).repeat(1).collectList().block())
                .containsExactly("acme", "acme");
        assertThat(source.runWith(Sink.head(), caller.system())
                        .toCompletableFuture()
                        .join())
                .isEqualTo("acme");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void baggageTravelsIntoNestedCallsAndRetries(Swell caller) {
        CallOptions options = CallOptions.defaults()
                .withBaggage("hop", "1")
                .withBaggage("private", "x")
                .withBaggage("user", "Zoë\n李");
        Shop shop = Clients.withOptions(caller.client("shop", Shop.class), options);
        TENANT.set("acme");

        assertThat(shop.nested()).isEqualTo(Map.of("tenant", "acme", "hop", "2", "user", "Zoë\n李"));
        DECLINES.set(true);
        assertThat(shop.declinedOnce()).isEqualTo("acme");
        assertThat(DECLINES).isFalse();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void anInterceptorCanRefuseACall(Swell caller) {
        Shop shop = caller.client("shop", Shop.class);

        TENANT.set("banned");
        assertThatThrownBy(() -> shop.stream("")).isInstanceOf(Forbidden.class).hasMessage("shop.stream[]");
        assertThatThrownBy(() -> shop.fail("own")).isInstanceOf(Forbidden.class).hasMessage("shop.fail[own]");
        TENANT.set("unsent");
        assertThatThrownBy(shop::tenant).hasMessage("refused by the caller's process");
        assertThatThrownBy(shop.mono()::block).hasMessage("refused by the caller's process");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void bothSidesLearnOnceHowAStreamHasEnded(Swell caller) throws Exception {
        Shop shop = Clients.withOptions(caller.client("shop", Shop.class), WATCHED);

        assertThat(shop.stream("").toList()).hasSize(1);
        assertEnds("stream answered", "stream answered");

        assertThatThrownBy(() -> shop.stream("defect").forEach(any -> {})).isInstanceOf(IllegalStateException.class);
        assertEnds("stream RequestFailure", "stream IllegalStateException");

        try (Stream<String> endless = shop.stream("never")) {
            assertThat(endless.findFirst()).isPresent();
            assertThat(CALL_ENDS).isEmpty();
            assertThat(REQUEST_ENDS).isEmpty();
        }
        assertEnds("stream CancellationException", "stream CancellationException");

        ((JsonClient.Streaming) json(caller, "stream", "\"never\"")).discard();
        assertEnds("stream CancellationException", "stream CancellationException");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("callers")
    void ownAndExpectedExceptionsAreAnswersAndThoseOfLibrariesAreFailures(Swell caller) throws Exception {
        Shop shop = Clients.withOptions(caller.client("shop", Shop.class), WATCHED);

        assertThatThrownBy(() -> shop.fail("own")).isInstanceOf(SoldOut.class);
        assertEnds("fail answered", "fail answered");
        assertThatThrownBy(() -> shop.fail("expected"))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessage("no such order");
        assertEnds("fail answered", "fail answered");
        assertThatThrownBy(() -> shop.fail("library"))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("the model is broken");
        assertEnds("fail RequestFailure", "fail TestAbortedException");
        assertThatThrownBy(() -> shop.fail("subclass"))
                .isInstanceOf(JsonParseException.class)
                .hasMessageStartingWith("stored data");
        assertEnds("fail RequestFailure", "fail JsonParseException");

        assertThat(json(caller, "fail", "\"expected\""))
                .isEqualTo(new JsonClient.Threw("NoSuchElementException", "no such order", "{}", 404));
        assertEnds("fail answered", "fail answered");
    }

    @Test
    void baggageIsBounded() {
        CallOptions full = CallOptions.defaults().withBaggage("a", "é".repeat(4_095));
        Shop shop = Clients.withOptions(nodes.far.client("shop", Shop.class), full);
        assertThat(shop.baggage(new byte[300_000])).containsOnlyKeys("a");

        TENANT.set("acme");
        assertThatIllegalArgumentException()
                .isThrownBy(shop::tenant)
                .withMessage(
                        "the baggage of a call must have at most 64 entries and 8192 bytes; with tenant it has 2 and 8201");
        assertThatIllegalArgumentException().isThrownBy(() -> full.withBaggage("a b", ""));
        assertThatIllegalArgumentException().isThrownBy(() -> full.withBaggage("a", "\ud800"));
    }

    private static JsonClient.Reply json(Swell caller, String method, String request) {
        return caller.jsonClient("shop")
                .call(WATCHED, method, request)
                .toCompletableFuture()
                .join();
    }

    private static void assertEnds(String atCaller, String atReplica) throws InterruptedException {
        assertThat(Objects.toString(CALL_ENDS.poll(60, SECONDS))).isEqualTo(atCaller);
        assertThat(Objects.toString(REQUEST_ENDS.poll(60, SECONDS))).isEqualTo(atReplica);
    }
}

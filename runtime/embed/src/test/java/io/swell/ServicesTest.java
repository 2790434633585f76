package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.service.Idempotent;
import io.swell.service.ServiceDescription;
import io.swell.service.ServiceMethod;
import io.swell.shared.protocol.JsonCall;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes: {@code near} runs the replicas, {@code far} only calls. */
class ServicesTest {

    record Hit(String title, long id) {}

    record Page<T>(List<T> items) {}

    sealed interface Shape {
        record Circle(int size) implements Shape {}

        record Square(int size) implements Shape {}
    }

    sealed interface Result<T> {
        record Ok<T>(T value) implements Result<T> {}

        record Failed<T>(String why) implements Result<T> {}
    }

    static class UnknownTenant extends Exception {
        private static final long serialVersionUID = 1L;
        final String tenant;

        UnknownTenant(String tenant) {
            super("no tenant " + tenant);
            this.tenant = tenant;
        }

        @Override
        public String getMessage() {
            return "[search] " + super.getMessage();
        }
    }

    interface Store<K, V> {
        Map<K, V> byKey(Set<K> keys);
    }

    interface Search extends Store<Long, Hit> {
        Page<Hit> find(String tenant, int most) throws UnknownTenant, IOException;

        default Page<Hit> find(String tenant) throws UnknownTenant, IOException {
            return find(tenant, 1);
        }

        @Idempotent
        CompletionStage<Result<Long>> count(String tenant) throws UnknownTenant;

        Optional<Result<Shape>> shape(Optional<Shape> given);

        @Nullable
        String same(@Nullable String text);

        String exact(BigDecimal amount, byte small, List<String> more);

        void meet() throws Exception;

        String requestId();

        CompletableFuture<Void> untilCancelled();
    }

    static final Semaphore BEGUN = new Semaphore(0);
    static final Semaphore ABANDONED = new Semaphore(0);
    static final int SLOTS = 4;

    static final class Searcher implements Search {
        private final CyclicBarrier all = new CyclicBarrier(SLOTS);

        @Override
        public Map<Long, Hit> byKey(Set<Long> keys) {
            long key = keys.iterator().next();
            return Map.of(key, new Hit("hit", key));
        }

        @Override
        public Page<Hit> find(String tenant, int most) throws UnknownTenant, IOException {
            return switch (tenant) {
                case "nobody" -> throw new UnknownTenant(tenant);
                case "lost" -> throw new FileNotFoundException("segments_1");
                case "defect" -> throw new IllegalStateException("a defect", new ArithmeticException("its cause"));
                default -> new Page<>(List.of(new Hit(tenant, most)));
            };
        }

        @Override
        public CompletionStage<Result<Long>> count(String tenant) {
            return tenant.equals("nobody")
                    ? CompletableFuture.failedFuture(new UnknownTenant(tenant))
                    : CompletableFuture.completedFuture(new Result.Ok<>(7L));
        }

        @Override
        public Optional<Result<Shape>> shape(Optional<Shape> given) {
            return given.map(Result.Ok::new);
        }

        @Override
        public @Nullable String same(@Nullable String text) {
            return text;
        }

        @Override
        public String exact(BigDecimal amount, byte small, List<String> more) {
            return amount + " " + small + " " + more;
        }

        @Override
        public void meet() throws Exception {
            all.await(30, SECONDS);
        }

        @Override
        public String requestId() {
            return RequestContext.current().orElseThrow().requestId();
        }

        @Override
        public CompletableFuture<Void> untilCancelled() {
            CompletableFuture<Void> end = new CompletableFuture<>();
            RequestContext.current().orElseThrow().onAbandoned(() -> {
                ABANDONED.release();
                end.complete(null);
            });
            BEGUN.release();
            return end;
        }
    }

    public interface Greeter {
        String greet(String name);
    }

    public static final class Polite implements Greeter {
        @Override
        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    record Item(String name) {}

    record Items() implements RequestHandler<String, Page<Item>> {
        @Override
        public CompletionStage<Page<Item>> handle(String name, RequestContext context) {
            return CompletableFuture.completedFuture(new Page<>(List.of(new Item(name))));
        }
    }

    record Label(String text) {}

    record Labels() implements RequestHandler<String, List<Label>> {
        @Override
        public CompletionStage<List<Label>> handle(String text, RequestContext context) {
            return CompletableFuture.completedFuture(List.of(new Label(text)));
        }
    }

    private static final List<ActorSystem<Void>> SYSTEMS = new ArrayList<>();
    private static Swell near;
    private static Swell far;

    @BeforeAll
    static void startNodes() {
        near = Swell.node(system(""))
                .service("search", Search.class, replica -> new Searcher())
                .handler("items", replica -> new Items())
                .handler("raw", replica -> new Labels())
                .start();
        far = Swell.node(system("akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }"
                        .formatted(SYSTEMS.get(0).address())))
                .handler("raw", replica -> new Labels())
                .start();
    }

    private static ActorSystem<Void> system(String more) {
        String config = """
                include "swell-node.conf"
                akka.remote.artery.canonical.port = 0
                swell.cluster.private-network = true
                akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
                akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
                swell.handle.request-timeout = 45s
                swell.replica-host.resources { cpu = 100, memory = 1TiB }
                swell.deployments {
                  search { max-ongoing-requests = %d, autoscaling.max-replicas = 1 }
                  items {}
                  raw {}
                  greeter.handler = "%s"
                }
                """.formatted(SLOTS, Polite.class.getName());
        SYSTEMS.add(ActorSystem.create(
                Behaviors.empty(), "services", ConfigFactory.load(ConfigFactory.parseString(config + more))));
        return SYSTEMS.get(SYSTEMS.size() - 1);
    }

    @AfterAll
    static void stopNodes() {
        SYSTEMS.forEach(ActorSystem::terminate);
        SYSTEMS.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    static Stream<Search> clients() {
        return Stream.of(near, far).map(node -> node.client("search", Search.class));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void valuesKeepTheirDeclaredTypes(Search search) throws Exception {
        assertThat(search.find("acme", 3)).isEqualTo(new Page<>(List.of(new Hit("acme", 3))));
        assertThat(search.byKey(Set.of(5L))).isEqualTo(Map.of(5L, new Hit("hit", 5)));
        assertThat(search.count("acme").toCompletableFuture().join()).isEqualTo(new Result.Ok<>(7L));
        assertThat(search.shape(Optional.of(new Shape.Square(2)))).contains(new Result.Ok<>(new Shape.Square(2)));
        assertThat(search.shape(Optional.empty())).isEmpty();
        assertThat(search.same(null)).isNull();
    }

    @ParameterizedTest
    @MethodSource("clients")
    void aDeclaredExceptionArrivesAsItself(Search search) {
        assertThatThrownBy(() -> search.find("nobody"))
                .isInstanceOfSatisfying(
                        UnknownTenant.class, it -> assertThat(it.tenant).isEqualTo("nobody"))
                .hasMessage("[search] no tenant nobody")
                .hasStackTraceContaining("Searcher.find")
                .hasStackTraceContaining("aDeclaredExceptionArrivesAsItself");
        assertThatThrownBy(() -> search.count("nobody").toCompletableFuture().join())
                .hasCauseExactlyInstanceOf(UnknownTenant.class);
        assertThatThrownBy(() -> search.find("lost"))
                .isInstanceOf(IOException.class)
                .hasMessage("segments_1");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void anUndeclaredExceptionArrivesWithItsClassAndCause(Search search) {
        Throwable failure = catchThrowable(() -> search.find("defect"));

        assertThat(failure)
                .isExactlyInstanceOf(IllegalStateException.class)
                .hasMessage("a defect")
                .hasStackTraceContaining("anUndeclaredExceptionArrivesWithItsClassAndCause")
                .hasStackTraceContaining("Searcher.find");
        assertThat(failure)
                .cause()
                .isExactlyInstanceOf(ArithmeticException.class)
                .hasMessage("its cause");
    }

    @Test
    void blockingMethodsRunInAllSlotsAtOnce() {
        JsonClient client = far.jsonClient("search");

        assertThat(IntStream.range(0, SLOTS)
                        .mapToObj(i -> client.call(CallOptions.defaults(), "meet", ""))
                        .toList())
                .allSatisfy(call ->
                        assertThat(call.toCompletableFuture().join()).isEqualTo(new JsonClient.Returned("null")));
    }

    @ParameterizedTest
    @MethodSource("clients")
    void optionsAndCancellationReachTheMethod(Search search) throws Exception {
        assertThat(Clients.withOptions(search, CallOptions.defaults().withRequestId("order-17"))
                        .requestId())
                .isEqualTo("order-17");

        CompletableFuture<Void> call = Clients.withOptions(
                        search, CallOptions.defaults().withTimeout(Duration.ofMinutes(5)))
                .untilCancelled();
        assertThat(BEGUN.tryAcquire(30, SECONDS)).isTrue();
        call.cancel(false);
        assertThat(ABANDONED.tryAcquire(30, SECONDS)).isTrue();
    }

    interface NewerSearch extends AutoCloseable {
        record Found(String title, long id, @Nullable String snippet) {}

        Page<Found> find(String tenant, long most);

        String suggest(String prefix);

        String requestId(String more);

        @Override
        void close();
    }

    @Test
    void anotherVersionOfTheInterfaceCallsWhatBothHave() {
        for (Swell node : List.of(near, far)) {
            NewerSearch newer = node.client("search", NewerSearch.class);

            assertThat(newer.find("acme", 3).items()).containsExactly(new NewerSearch.Found("acme", 3, null));
            assertThatThrownBy(() -> newer.suggest("a"))
                    .isInstanceOfSatisfying(
                            RequestFailure.class,
                            it -> assertThat(it.isRetryable()).isTrue())
                    .hasMessageContaining("it has no method suggest; its methods are byKey, count");
            assertThatThrownBy(() -> newer.requestId("")).hasMessageContaining("takes 0 arguments, not 1");
            assertThatThrownBy(() -> newer.find("nobody", 1))
                    .isInstanceOf(RequestFailure.class)
                    .hasMessageContaining("UnknownTenant");
            newer.close();
            assertThatThrownBy(() -> newer.find("acme", 3)).hasMessageContaining("closed");
        }
    }

    @Test
    void aHandlerClassMayBeAService() {
        assertThat(far.describe("greeter").orElseThrow().type()).isEqualTo(Greeter.class);
        assertThat(far.client("greeter", Greeter.class).greet("Ada")).isEqualTo("Hello, Ada");
        assertThat(json("greeter", "", "\"Ada\"")).isEqualTo(new JsonClient.Returned("\"Hello, Ada\""));
    }

    @Test
    void servicesAndHandlersSayHowTheyAreCalled() {
        assertThatThrownBy(() -> far.client("items", Greeter.class).greet("Ada"))
                .hasMessageContaining("it has a handler and no methods");
        assertThatThrownBy(() -> far.handle("greeter", String.class, String.class)
                        .call("Ada")
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("call it through Swell.client");
    }

    @Test
    void aHandleTakesAGenericType() {
        assertThat(far.handle("items", String.class, new TypeRef<Page<Item>>() {})
                        .call("a")
                        .toCompletableFuture()
                        .join()
                        .items())
                .containsExactly(new Item("a"));
    }

    @Test
    void aNodeWithoutReplicasKnowsTheTypesOfTheHandlersThatItRegisters() {
        Object labels = far.handle("raw", String.class, List.class)
                .call("a")
                .toCompletableFuture()
                .join();

        assertThat(labels).isEqualTo(List.of(new Label("a")));
    }

    @Test
    void jsonIsReadAndWrittenByTheDeclaredTypes() {
        assertThat(json("search", "find", "[\"acme\", 2]"))
                .isEqualTo(new JsonClient.Returned("{\"items\":[{\"title\":\"acme\",\"id\":2}]}"));
        assertThat(json("search", "shape", "{\"size\": 2, \"@type\": \"Square\"}"))
                .isEqualTo(new JsonClient.Returned("{\"@type\":\"Ok\",\"value\":{\"@type\":\"Square\",\"size\":2}}"));
        assertThat(json("search", "same", "")).isEqualTo(new JsonClient.Returned("null"));
        assertThat(json("search", "find", "[\"nobody\", 1]"))
                .isEqualTo(new JsonClient.Threw(
                        "UnknownTenant",
                        "[search] no tenant nobody",
                        "{\"tenant\":\"nobody\"}",
                        JsonCall.Reply.DEFAULT_STATUS));
        List<String> names = ServiceDescription.of(Search.class).method("exact").orElseThrow().parameters().stream()
                .map(ServiceMethod.Parameter::name)
                .toList();
        assertThat(json(
                        "search",
                        "exact",
                        "{\"%3$s\": [\"]\\\"\"] , \"%1$s\": 0.10000000000000000000010,\"%2$s\":-5}"
                                .formatted(names.toArray())))
                .isEqualTo(new JsonClient.Returned("\"0.10000000000000000000010 -5 []\\\"]\""));
    }

    @Test
    void wrongJsonIsRefusedBeforeTheMethodRuns() {
        assertThat(Stream.of(
                        "[\"acme\"]",
                        "[\"acme\", 1, 2]",
                        "{\"x\": 1}",
                        "7",
                        "[\"acme\", 1",
                        "[\"acme\", 1] 2",
                        "[{}, 1]"))
                .allSatisfy(wrong -> assertThat(json("search", "find", wrong)).isInstanceOf(JsonClient.Refused.class));
        assertThat(json("search", "exact", "[1, 200, []]").toString()).contains("200 does not fit a byte");
        assertThat(Stream.of("suggest", "", "a b", "toString"))
                .allSatisfy(
                        method -> assertThat(json("search", method, "1")).isInstanceOf(JsonClient.UnknownMethod.class));
    }

    private static JsonClient.Reply json(String deployment, String method, String json) {
        try (JsonClient client = far.jsonClient(deployment)) {
            return client.call(CallOptions.defaults(), method, json)
                    .toCompletableFuture()
                    .join();
        }
    }

    interface Open {}

    record Upload(String name, List<InputStream> parts) {}

    interface Unsendable {
        void store(Upload upload);

        Open open(Class<?> type);

        Map<Hit, String> map(Function<String, String> code);
    }

    @Test
    void startNamesEverythingThatCannotBeSent() {
        NodeBuilder node = Swell.node(system("")).service("search", Unsendable.class, replica -> {
            throw new AssertionError();
        });

        assertThatIllegalArgumentException()
                .isThrownBy(node::start)
                .withMessageContainingAll(
                        ".parts[] is a java.io.InputStream",
                        "Unsendable.open: result is a " + Open.class.getName(),
                        "make it sealed",
                        "is a java.lang.Class",
                        "is a java.util.function.Function");
    }

    interface Overloaded {
        void put(String text);

        void put(int number);

        <T> T get(T like);
    }

    @Test
    void anInterfaceNeedsOneMethodPerNameAndNoTypeVariables() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> far.client("search", Overloaded.class))
                .withMessageContainingAll("Overloaded.put is overloaded", "Overloaded.get has a type variable");
    }
}

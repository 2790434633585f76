package io.swell;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.typesafe.config.ConfigFactory;
import io.swell.JsonClient.Refused;
import io.swell.JsonClient.Returned;
import io.swell.JsonClient.Streaming;
import io.swell.JsonClient.Threw;
import io.swell.handle.CallOptions;
import io.swell.handle.RequestFailure;
import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.service.Idempotent;
import io.swell.service.Key;
import io.swell.shared.protocol.JsonCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes: {@code near} runs the replicas, {@code far} only calls and knows no interface. */
class JsonClientTest {

    record Token(int place) {}

    record Tenant(String name) {}

    static final class Censored extends Exception {
        private static final long serialVersionUID = 1L;
        final int place;

        Censored(int place) {
            super("not that");
            this.place = place;
        }
    }

    interface Writer {
        Source<Token, NotUsed> write(int count, String end) throws Censored;
    }

    interface Shelf {
        String byName(int page, @Key String tenant);

        String byRecord(@Key Tenant tenant);

        Source<String, NotUsed> streamed(@Key long tenant);
    }

    record OfReplica(String name) implements Shelf {
        @Override
        public String byName(int page, String tenant) {
            return name;
        }

        @Override
        public String byRecord(Tenant tenant) {
            return name;
        }

        @Override
        public Source<String, NotUsed> streamed(long tenant) {
            return Source.single(name);
        }
    }

    interface Fragile {
        @Idempotent
        CompletionStage<Integer> run();
    }

    record Counter() implements RequestHandler<Token, Source<Token, NotUsed>> {
        @Override
        public CompletionStage<Source<Token, NotUsed>> handle(Token last, RequestContext context) {
            return CompletableFuture.completedFuture(
                    Source.range(1, last.place()).map(Token::new));
        }
    }

    private static final List<ActorSystem<Void>> SYSTEMS = new ArrayList<>();
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static Swell near;
    private static Swell far;

    @BeforeAll
    static void startNodes() {
        near = Swell.node(system(""))
                .service("writer", Writer.class, replica -> JsonClientTest::write)
                .service(
                        "shelf",
                        Shelf.class,
                        replica -> new OfReplica(replica.replica().suffix()))
                .service("fragile", Fragile.class, replica -> {
                    var helper = replica.spawn(Behaviors.<String>receiveMessage(any -> Behaviors.stopped()), "helper");
                    return () -> {
                        if (RUNS.incrementAndGet() != 2) {
                            return CompletableFuture.completedFuture(RUNS.get());
                        }
                        helper.tell("end the replica");
                        return new CompletableFuture<>();
                    };
                })
                .handler("counter", replica -> new Counter())
                .start();
        far = Swell.node(system("akka.cluster { roles = [handle], seed-nodes = [\"%s\"] }"
                        .formatted(SYSTEMS.get(0).address())))
                .start();
    }

    private static Source<Token, NotUsed> write(int count, String end) throws Censored {
        if (count < 0) {
            throw new Censored(count);
        }
        return Source.range(1, count).map(place -> {
            if (place == count && !end.isEmpty()) {
                throw end.equals("declared") ? new Censored(place) : new IllegalStateException(end);
            }
            return new Token(place);
        });
    }

    private static ActorSystem<Void> system(String more) {
        String config = """
                include "swell-node.conf"
                akka.remote.artery.canonical.port = 0
                swell.cluster.private-network = true
                akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
                akka.cluster { failure-detector.acceptable-heartbeat-pause = 60s, gossip-interval = 100ms }
                akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
                swell.handle.request-timeout = 25s
                swell.replica-host.resources { cpu = 100, memory = 1TiB }
                swell.deployments {
                  writer { max-ongoing-requests = 1, replicas = 1 }
                  counter.replicas = 1
                  fragile.replicas = 2
                  shelf.replicas = 3
                }
                """;
        SYSTEMS.add(ActorSystem.create(
                Behaviors.empty(), "json", ConfigFactory.load(ConfigFactory.parseString(config + more))));
        return SYSTEMS.get(SYSTEMS.size() - 1);
    }

    @AfterAll
    static void stopNodes() {
        SYSTEMS.forEach(ActorSystem::terminate);
        SYSTEMS.forEach(
                system -> system.getWhenTerminated().toCompletableFuture().join());
    }

    static Stream<JsonClient> writers() {
        return Stream.of(near, far).map(node -> node.jsonClient("writer"));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aStreamHasOneLineOfJsonForEachElement(JsonClient writer) {
        assertThat(read(call(writer, "write", "[500, \"\"]")))
                .isEqualTo(IntStream.rangeClosed(1, 500)
                        .mapToObj("{\"place\":%d}"::formatted)
                        .toList());
    }

    @Test
    void aHandlerStreamsToo() {
        assertThat(read(call(far.jsonClient("counter"), "", "{\"place\": 2}")))
                .containsExactly("{\"place\":1}", "{\"place\":2}");
    }

    @Test
    void aCallerThatReadsNoStreamsIsRefused() {
        for (String deployment : List.of("writer", "counter")) {
            assertThat(far.handle(deployment, JsonCall.class, JsonCall.Reply.class)
                            .call(new JsonCall(
                                    "{}",
                                    /* isStrict= */ false,
                                    /* readsStreams= */ false,
                                    /* readsBytes= */ false,
                                    /* upload= */ null))
                            .toCompletableFuture()
                            .join()
                            .refusal())
                    .contains("a stream");
        }
    }

    @ParameterizedTest
    @MethodSource("writers")
    void whatPreventsAStreamIsTheReply(JsonClient writer) {
        assertThat(call(writer, "", "[-1, \"\"]"))
                .isEqualTo(new Threw("Censored", "not that", "{\"place\":-1}", JsonCall.Reply.DEFAULT_STATUS));
        assertThat(call(writer, "", "{}"))
                .isEqualTo(new Refused("request.count is missing and must be a whole number;"
                        + " request.end is missing and must be text in double quotes"));
        assertThat(call(writer, "", "{\"cuont\": 1}"))
                .isEqualTo(new Refused("request.cuont is not known: fields are count, end"));
        assertThat(call(far.jsonClient("counter"), "", "{}"))
                .isEqualTo(new Refused("request.place is missing and must be a whole number"));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void anErrorFollowsTheElementsBeforeIt(JsonClient writer) {
        List<String> seen = new CopyOnWriteArrayList<>();

        assertThatThrownBy(elements(call(writer, "", "[3, \"declared\"]"))
                        .runForeach(seen::add, SYSTEMS.get(1))
                        .toCompletableFuture()::join)
                .cause()
                .isInstanceOfSatisfying(
                        JsonClient.ThrewInStream.class,
                        it -> assertThat(it.threw())
                                .isEqualTo(new Threw(
                                        "Censored", "not that", "{\"place\":3}", JsonCall.Reply.DEFAULT_STATUS)));
        assertThat(seen).hasSize(2);
        assertThatThrownBy(() -> read(call(writer, "", "[3, \"out of ink\"]")))
                .hasCauseInstanceOf(RequestFailure.class)
                .hasMessageContaining("out of ink");
    }

    /** The timeout of calls is shorter than the time for which a stream waits for its reader. */
    @ParameterizedTest
    @MethodSource("writers")
    void aDiscardedStreamFreesItsSlotAndTakesNoSubscriber(JsonClient writer) {
        Streaming unread = (Streaming) call(writer, "", "[1000000, \"\"]");

        unread.discard();

        assertThat(read(call(writer, "", "[1, \"\"]"))).hasSize(1);
        assertThatThrownBy(() -> read(unread)).hasMessageContaining("was discarded");
    }

    @Test
    void keysInJsonPreferTheReplicasThatJavaClientsDo() {
        JsonClient knowing = near.jsonClient("shelf");
        JsonClient unknowing = far.jsonClient("shelf");
        Shelf java = near.client("shelf", Shelf.class);
        assertThat(far.describe("shelf")).isEmpty();
        awaitAllReplicas(key -> java.byName(0, "early" + key));
        awaitAllReplicas(key -> call(knowing, "byName", "[0, \"early%d\"]".formatted(key)));
        awaitAllReplicas(key -> call(unknowing, "byName", "[0, \"early%d\"]".formatted(key)));
        read(call(unknowing, "streamed", "0"));

        for (int key = 0; key < 12; key++) {
            String byName = quoted(java.byName(0, "" + key));
            assertThat(call(unknowing, "byName", "{\"tenant\": \"%d\", \"page\": 7}".formatted(key)))
                    .isEqualTo(new Returned(byName));
            assertThat(read(call(unknowing, "streamed", " " + key))).containsExactly(byName);
            assertThat(knowing.call(CallOptions.key("" + key), "byName", "[0, \"other\"]")
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(new Returned(byName));
            assertThat(call(knowing, "byRecord", "{\"name\": \"%d\"}".formatted(key)))
                    .isEqualTo(new Returned(quoted(java.byRecord(new Tenant("" + key)))));
        }
        assertThat(call(unknowing, "byName", "[0, ")).isInstanceOf(Refused.class);
    }

    private static void awaitAllReplicas(IntFunction<Object> call) {
        while (IntStream.range(0, 60).mapToObj(call).distinct().count() < 3) {
            Thread.onSpinWait();
        }
    }

    @Test
    void anIdempotentMethodIsRetriedWhenItsReplicaEnds() {
        JsonClient fragile = far.jsonClient("fragile");

        assertThat(call(fragile, "run", "")).isEqualTo(new Returned("1"));
        assertThat(call(fragile, "run", "")).isEqualTo(new Returned("3"));
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }

    private static JsonClient.Reply call(JsonClient client, String method, String json) {
        return client.call(CallOptions.defaults(), method, json)
                .toCompletableFuture()
                .join();
    }

    private static Source<String, NotUsed> elements(JsonClient.Reply reply) {
        return JavaFlowSupport.Source.fromPublisher(((Streaming) reply).elements());
    }

    private static List<String> read(JsonClient.Reply reply) {
        return elements(reply)
                .runWith(Sink.seq(), SYSTEMS.get(1))
                .toCompletableFuture()
                .orTimeout(60, SECONDS)
                .join();
    }
}

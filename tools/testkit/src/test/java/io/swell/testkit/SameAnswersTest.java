package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.RequestFailure;
import io.swell.testsupport.CompiledSamples;
import io.swell.testsupport.ForkedJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** A test with one node sees what callers in another process see, and production reports the difference. */
class SameAnswersTest {

    static class Note {
        @JsonIgnore
        long id;
    }

    static final class Memo extends Note {}

    static class Declined extends Exception {
        private static final long serialVersionUID = 1L;

        Declined(String why) {
            super(why);
        }

        @Override
        public String getMessage() {
            return "declined: " + super.getMessage();
        }
    }

    static final class Expired extends Declined {
        private static final long serialVersionUID = 1L;

        Expired() {
            super("expired");
        }
    }

    static final class Unprintable extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient StringBuilder text = new StringBuilder("lost");

        @Override
        public String getMessage() {
            return text.toString();
        }
    }

    static final class Conflict extends SQLException {
        private static final long serialVersionUID = 1L;

        Conflict() {
            super("taken", "23505", 7);
        }

        @Override
        public String getMessage() {
            return "conflict: " + super.getMessage();
        }
    }

    /** No interface declares it, and its second field holds what cannot be sent. */
    @SuppressWarnings("serial")
    static final class SoldOut extends RuntimeException {
        final String article;
        final Object worker = Thread.currentThread();

        SoldOut(String article, Throwable cause) {
            super("sold out", cause);
            this.article = article;
        }
    }

    interface Shop {
        List<Note> save(Note note);

        CompletableFuture<Void> number(long from, List<Note> notes);

        void validate(List<String> errors) throws Declined;

        void index(Map<String, Set<String>> index);

        SortedSet<String> byLength();

        void fail(int kind) throws Declined, Unprintable, IOException, UncheckedIOException;

        void insert() throws Conflict;

        List<Map<String, Object>> rows();

        Stream<Set<String>> pages();
    }

    static final class NumberingShop implements Shop {
        @Override
        public List<Note> save(Note note) {
            note.id = 7;
            return List.of(note, new Memo());
        }

        @Override
        public CompletableFuture<Void> number(long from, List<Note> notes) {
            return CompletableFuture.runAsync(() -> {
                IntStream.range(0, notes.size()).forEach(i -> notes.get(i).id = from + i);
                Collections.reverse(notes);
            });
        }

        @Override
        public void validate(List<String> errors) throws Declined {
            errors.add("no address");
            throw new Declined("invalid");
        }

        @Override
        public void index(Map<String, Set<String>> index) {
            index.put("byLength", byLength());
        }

        @Override
        public SortedSet<String> byLength() {
            return new TreeSet<>(Comparator.comparingInt(String::length));
        }

        @Override
        public void insert() throws Conflict {
            throw new Conflict();
        }

        /** As JdbcTemplate returns them. */
        @Override
        public List<Map<String, Object>> rows() {
            Map<String, Object> row = new LinkedCaseInsensitiveMap<>();
            row.put("NAME", "tea");
            row.put("ID", 1L);
            return List.of(row);
        }

        @Override
        public Stream<Set<String>> pages() {
            return Stream.of(Set.of("first"), byLength());
        }

        @Override
        public void fail(int kind) throws Declined, Unprintable, IOException {
            switch (kind) {
                case 0 -> throw new Expired();
                case 1 -> throw new Unprintable();
                case 2 -> throw new NoSuchFileException("a.txt");
                case 4 -> throw new SoldOut("lamp", new Conflict());
                case 5 -> throw new StackOverflowError("too deep");
                default -> throw new UncheckedIOException("no disk", new IOException("full"));
            }
        }
    }

    /** Where the replicas run. */
    enum Nodes {
        ONE,
        TWO_IN_ONE_PROCESS,
        TWO_PROCESSES
    }

    private static final Duration LONG = Duration.ofMinutes(3);

    private static final Config CONFIG = ConfigFactory.parseString("""
            swell.deployment-defaults.replicas = 1
            swell.deployments { shop {}, kotlin {}, lombok {} }
            swell.handle.request-timeout = 2m
            """);

    private static final String CALLER = """
            include "swell-node.conf"
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            akka.cluster { roles = [handle], seed-nodes = ["%s"], failure-detector.acceptable-heartbeat-pause = 1h }
            swell { management.enabled = false, handle.request-timeout = 2m }
            """;

    private static final Map<Nodes, Swell> CALLERS = new EnumMap<>(Nodes.class);
    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    private static SampleService sample(String name) {
        return CompiledSamples.of("languages").create("samples." + name, SampleService.class);
    }

    private static void javaShop(NodeBuilder node) {
        node.values(types -> types.accept(Memo.class)).service("shop", Shop.class, replica -> new NumberingShop());
    }

    private static void shop(NodeBuilder node) {
        javaShop(node);
        sample("KotlinShop").register(node);
        sample("LombokShop").register(node);
    }

    /** The process of the replicas. It ends with its standard input. */
    static final class OtherProcess {
        public static void main(String[] arguments) throws IOException {
            Config open = ConfigFactory.parseString("swell.cluster.private-network = true")
                    .withFallback(CONFIG);
            System.out.println("address="
                    + SwellTestKit.start(open, SameAnswersTest::shop).system().address());
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }
    }

    private static Swell caller(Nodes nodes) {
        return CALLERS.computeIfAbsent(nodes, it -> {
            if (it == Nodes.TWO_PROCESSES) {
                return callerOfOtherProcess();
            }
            SwellTestKit kit = it == Nodes.ONE
                    ? SwellTestKit.start(CONFIG, SameAnswersTest::shop)
                    : SwellTestKit.startTwoNodes(CONFIG, SameAnswersTest::shop);
            STARTED.push(kit);
            return kit.swell();
        });
    }

    private static Swell callerOfOtherProcess() {
        ForkedJvm other = ForkedJvm.of(OtherProcess.class).start("replicas");
        STARTED.push(other);
        String address = other.awaitLine("address=", LONG).split("=", 2)[1];
        Config config = ConfigFactory.load(ConfigFactory.parseString(CALLER.formatted(address)));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "swell-test", config);
        STARTED.push(() -> {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(LONG.toSeconds(), TimeUnit.SECONDS);
        });
        return Swell.node(system).values(types -> types.accept(Memo.class)).start();
    }

    @BeforeAll
    static void compileSamples() {
        CompiledSamples.of("languages");
    }

    @AfterAll
    static void stopNodes() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void javaValuesArriveWholeOrAreRefused(Nodes nodes) {
        Shop shop = caller(nodes).client("shop", Shop.class);
        Note note = new Note();

        List<Note> saved = shop.save(note);

        assertThat(note.id).isEqualTo(7);
        assertThat(saved.get(0).id).isEqualTo(7);
        assertThat(saved.get(1)).isInstanceOf(Memo.class);
        assertThat(shop.rows()).hasToString("[{NAME=tea, ID=1}]");
        assertThat(shop.rows().get(0).get("id")).isEqualTo(1L);
        assertThatThrownBy(shop::byLength).hasMessageContaining("Shop.byLength: result is sorted by a lambda");
        assertThatThrownBy(() -> shop.pages().forEach(page -> {}))
                .hasMessageContaining("Shop.pages: result is sorted by a lambda");
    }

    @ParameterizedTest
    @EnumSource
    void exceptionsKeepTheirMessagesAndFields(Nodes nodes) {
        Shop shop = caller(nodes).client("shop", Shop.class);

        assertThatThrownBy(() -> shop.fail(0))
                .isExactlyInstanceOf(Expired.class)
                .hasMessage("declined: expired");
        assertThatThrownBy(() -> shop.fail(1))
                .isInstanceOf(RequestFailure.class)
                .hasMessageContaining("lost");
        assertThatThrownBy(() -> shop.fail(2))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessage("a.txt");
        assertThatThrownBy(() -> shop.fail(3))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("no disk")
                .hasRootCauseMessage("full")
                .hasRootCauseExactlyInstanceOf(IOException.class);
        assertThatThrownBy(() -> shop.fail(4)).isInstanceOfSatisfying(SoldOut.class, it -> {
            assertThat(it.article).isEqualTo("lamp");
            assertThat(it.getCause())
                    .hasMessage("conflict: taken")
                    .isInstanceOfSatisfying(
                            Conflict.class,
                            cause -> assertThat(cause.getSQLState()).isEqualTo("23505"));
        });
        assertThatThrownBy(() -> shop.fail(5))
                .isInstanceOf(RequestFailure.class)
                .hasMessageContaining("too deep");
        assertThatThrownBy(shop::insert).hasMessage("conflict: taken").isInstanceOfSatisfying(Conflict.class, it -> {
            assertThat(it.getSQLState()).isEqualTo("23505");
            assertThat(it.getErrorCode()).isEqualTo(7);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aCallerSeesWhatTheMethodHasChangedInItsArguments(Nodes nodes) {
        Shop shop = caller(nodes).client("shop", Shop.class);
        Note first = new Note();
        Note second = new Note();
        List<Note> notes = new ArrayList<>(List.of(first, second));
        List<String> errors = new ArrayList<>();

        assertThat(shop.number(3, notes)).succeedsWithin(LONG);
        assertThatThrownBy(() -> shop.validate(errors)).isInstanceOf(Declined.class);

        assertThat(notes).containsExactly(second, first);
        assertThat(List.of(first.id, second.id)).containsExactly(3L, 4L);
        assertThat(errors).containsExactly("no address");
        assertThatThrownBy(() -> shop.index(new HashMap<>()))
                .hasMessageContaining("the changed Shop.index: index[0] is sorted by a lambda");
    }

    @ParameterizedTest
    @EnumSource
    void kotlinValuesArriveWholeOrAreRefused(Nodes nodes) throws Exception {
        sample("KotlinShop").assertAnswers(caller(nodes));
    }

    @ParameterizedTest
    @EnumSource
    void lombokValuesArriveWhole(Nodes nodes) throws Exception {
        sample("LombokShop").assertAnswers(caller(nodes));
    }

    @Test
    void withoutCopiesTheCallWorksAndTheStatusNamesAChangeThatCouldNotBeSent() {
        try (SwellTestKit kit = asInProduction()) {
            Map<String, Set<String>> index = new HashMap<>();

            kit.client("shop", Shop.class).index(index);

            assertThat(index).containsKey("byLength");
            awaitFinding(kit, "the changed Shop.index: index[0] is sorted by a lambda");
        }
    }

    @Test
    void withoutCopiesTheStreamWorksAndTheStatusNamesItsElement() {
        try (SwellTestKit kit = asInProduction()) {
            assertThat(kit.client("shop", Shop.class).pages()).hasSize(2);

            awaitFinding(kit, "Shop.pages: result is sorted by a lambda");
        }
    }

    private static SwellTestKit asInProduction() {
        return SwellTestKit.start(
                ConfigFactory.parseString("swell { values.copy-local = false, deployments.shop.replicas = 1 }"),
                SameAnswersTest::javaShop);
    }

    private static void awaitFinding(SwellTestKit kit, String finding) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(kit.swell()
                                .status(Duration.ofSeconds(30))
                                .toCompletableFuture()
                                .get()
                                .deployments()
                                .get(0)
                                .reason())
                        .contains("a call works only within one process: " + finding));
    }
}

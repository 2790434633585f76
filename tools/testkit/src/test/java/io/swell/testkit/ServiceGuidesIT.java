package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.Swell;
import io.swell.handle.RequestFailure;
import io.swell.replica.Batcher;
import io.swell.replica.Emitter;
import io.swell.replica.ReplicaContext;
import io.swell.service.Expected;
import io.swell.testsupport.ManualPage;
import io.swell.value.ValueModule;
import java.io.IOException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Runs the examples on the manual's pages about services, and compares what they print with the output on the page. */
class ServiceGuidesIT {

    private static final Config IN_A_TEST = ConfigFactory.parseString("""
            akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            akka.cluster { leader-actions-interval = 100ms, periodic-tasks-initial-delay = 10ms }
            akka.coordinated-shutdown { exit-jvm = off, run-by-actor-system-terminate = off }
            swell { management.enabled = false, handle.request-timeout = 2m, replica-host.resources.cpu = 100 }
            """);

    private final PrintStream console = System.out;
    private final List<String> printed = new CopyOnWriteArrayList<>();

    /** The log writes bytes, so only the examples' lines are recorded. */
    @BeforeEach
    void recordOutput() {
        System.setOut(new PrintStream(console) {
            @Override
            public void println(@Nullable String line) {
                printed.add(String.valueOf(line));
            }

            @Override
            public void println(long number) {
                println(String.valueOf(number));
            }

            @Override
            public void println(@Nullable Object line) {
                println(String.valueOf(line));
            }
        });
    }

    @AfterEach
    void restoreOutput() {
        System.setOut(console);
        MDC.clear();
    }

    private static List<String> blocks(String page, String language) throws IOException {
        return Pattern.compile("(?ms)^```(\\w*)\n(.*?)\n```$")
                .matcher(new ManualPage(page + ".md").text())
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .toList();
    }

    private static Config configOf(String page, String deployment) throws IOException {
        return IN_A_TEST.withFallback(
                ConfigFactory.parseString(new ManualPage(page + ".md").configuration(deployment)));
    }

    private void assertOutputIsOn(String page) throws IOException {
        assertThat(blocks(page, "").stream().map(ServiceGuidesIT::withoutRequestIds))
                .contains(withoutRequestIds(String.join("\n", printed)));
        printed.clear();
    }

    private static String withoutRequestIds(String output) {
        return output.replaceAll("\\[request \\w+]", "");
    }

    public record Word(String text, @JsonIgnore int count) {}

    public interface Words {
        List<Word> count(String text);

        SortedSet<String> byLength(String text);
    }

    public static class SimpleWords implements Words {
        @Override
        public List<Word> count(String text) {
            List<String> words = List.of(text.split(" "));
            return words.stream()
                    .distinct()
                    .map(word -> new Word(word, Collections.frequency(words, word)))
                    .toList();
        }

        @Override
        public SortedSet<String> byLength(String text) {
            SortedSet<String> words = new TreeSet<>(Comparator.comparingInt(String::length));
            words.addAll(List.of(text.split(" ")));
            return words;
        }
    }

    @Test
    void values() throws IOException {
        Config config = configOf("values", "words");

        try (SwellTestKit kit =
                SwellTestKit.start(config, node -> node.service("words", Words.class, replica -> new SimpleWords()))) {
            Words words = kit.client("words", Words.class);
            System.out.println(words.count("to be or not to be"));
            words.byLength("to be or not to be");
        } catch (RequestFailure e) {
            System.out.println(e.getMessage());
        }

        assertOutputIsOn("values");
    }

    public interface Directory {
        X500Principal owner(String host);
    }

    public interface Page<T> {
        List<T> content();

        static <T> Page<T> of(List<T> content) {
            return () -> content;
        }
    }

    record PageForm<T>(List<T> content) {}

    public static class Payment {}

    public static class Refund extends Payment {}

    public interface Payments {
        Page<Payment> latest();
    }

    @Test
    void aTypeOfALibraryIsRefusedAtTheStart() throws IOException {
        Config config = configOf("values", "directory");

        assertThatThrownBy(() -> SwellTestKit.start(
                        config, node -> node.service("directory", Directory.class, replica -> X500Principal::new)))
                .satisfies(refusal -> printed.add(
                        String.valueOf(refusal.getMessage()).replace(getClass().getName() + "$", "")));

        assertOutputIsOn("values");
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void valueModules() throws IOException {
        Config config = ConfigFactory.parseString("swell.deployments.payments {}")
                .withFallback(configOf("values", "directory"));
        ValueModule principals =
                types -> types.convert(X500Principal.class, String.class, X500Principal::getName, X500Principal::new);
        ValueModule pages = types -> types.convert(
                Page.class, PageForm.class, page -> new PageForm<>(page.content()), form -> Page.of(form.content()));
        ValueModule refunds = types -> types.accept(Refund.class);

        try (SwellTestKit kit = SwellTestKit.start(
                config,
                node -> node.values(principals)
                        .service("directory", Directory.class, replica -> host -> new X500Principal("CN=" + host)))) {
            System.out.println(kit.client("directory", Directory.class).owner("shop.example"));
        }
        assertOutputIsOn("values");

        try (SwellTestKit kit = SwellTestKit.start(
                config,
                node -> node.values(pages)
                        .values(refunds)
                        .service("payments", Payments.class, replica -> () -> Page.of(List.of(new Refund()))))) {
            assertThat(kit.client("payments", Payments.class).latest().content())
                    .singleElement()
                    .isInstanceOf(Refund.class);
        }
    }

    public static class Note {
        public long id;
    }

    public interface Notes {
        void save(Note note);
    }

    @Test
    void changedArguments() throws IOException {
        Config config = configOf("values", "notes");

        try (SwellTestKit kit = SwellTestKit.start(
                config, node -> node.service("notes", Notes.class, replica -> note -> note.id = 7))) {
            Note note = new Note();
            kit.client("notes", Notes.class).save(note);
            System.out.println(note.id);

            assertOutputIsOn("values");
        }
    }

    @Test
    void aCallThatWorksOnlyLocally() throws IOException {
        try (Swell swell = Swell.node(configOf("values", "words"))
                .service("words", Words.class, replica -> new SimpleWords())
                .start()) {
            assertThat(swell.client("words", Words.class).byLength("to be")).hasSize(1);

            String logged = blocks("values", "").stream()
                    .filter(block -> block.startsWith("A call works only"))
                    .findFirst()
                    .orElseThrow();
            String finding = logged.substring(logged.indexOf(':'), logged.indexOf("; use "));
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(swell.status(Duration.ofMinutes(1))
                                    .toCompletableFuture()
                                    .get()
                                    .deployments()
                                    .get(0)
                                    .reason())
                            .contains(finding));
        }
    }

    public interface Writer {
        Stream<String> write(int count);
    }

    @Test
    void streams() throws IOException {
        Config config = configOf("streams", "writer");
        Writer model = count -> Emitter.stream(out -> {
            for (int i = 0; i < count; i++) {
                out.emit("token " + i);
            }
        });

        try (Swell swell = Swell.node(config)
                        .service("writer", Writer.class, replica -> model)
                        .start();
                Stream<String> tokens = swell.client("writer", Writer.class).write(2)) {
            tokens.forEach(System.out::println);
        }

        assertOutputIsOn("streams");
    }

    @SuppressWarnings("serial")
    @Expected(status = 404)
    public static class NoSuchOrder extends Exception {
        public NoSuchOrder(long number) {
            super("no order " + number);
        }
    }

    public interface Orders {
        @Expected(type = DateTimeParseException.class, status = 400)
        String find(String day, long number) throws NoSuchOrder, SQLException;
    }

    @Test
    void exceptions() throws IOException {
        Config config = configOf("services", "orders");
        Orders store = (day, number) -> {
            if (LocalDate.parse(day).getYear() < 2020) {
                throw new SQLException("the archive is offline");
            }
            throw new NoSuchOrder(number);
        };

        try (Swell swell = Swell.node(config)
                .service("orders", Orders.class, replica -> store)
                .start()) {
            Orders orders = swell.client("orders", Orders.class);
            for (String day : List.of("2026-05-04", "Monday", "2019-05-04")) {
                try {
                    System.out.println(orders.find(day, 7));
                } catch (NoSuchOrder | DateTimeParseException | SQLException e) {
                    System.out.println(e.getClass().getSimpleName() + ": " + e.getMessage());
                }
            }
        }

        assertOutputIsOn("services");
    }

    public interface Greeter {
        String greet(String greeting);
    }

    @Test
    void interceptors() throws IOException {
        Config config = configOf("services", "greeter");

        try (Swell swell = Swell.node(config)
                .interceptCalls(call -> {
                    if (MDC.get("tenant") != null) {
                        call.putBaggage("tenant", MDC.get("tenant"));
                    }
                })
                .interceptRequests(request -> request.around(
                        () -> MDC.putCloseable("tenant", request.baggage().get("tenant"))))
                .service("greeter", Greeter.class, replica -> greeting -> greeting + ", " + MDC.get("tenant"))
                .start()) {
            MDC.put("tenant", "acme");
            System.out.println(swell.client("greeter", Greeter.class).greet("Hello"));
        }

        assertOutputIsOn("services");
    }

    public interface Embedder {
        CompletableFuture<float[]> embed(String text);
    }

    public static class BatchedEmbedder implements Embedder {
        private final Batcher<String, float[]> batches;

        public BatchedEmbedder(ReplicaContext replica) {
            batches = Batcher.of(replica, BatchedEmbedder::runModel);
        }

        @Override
        public CompletableFuture<float[]> embed(String text) {
            return batches.submit(text).toCompletableFuture();
        }

        private static List<float[]> runModel(List<String> texts) {
            System.out.println("a batch of " + texts.size());
            return texts.stream().map(text -> new float[] {text.length()}).toList();
        }
    }

    /** A busy machine must not split the batches. */
    private static Config withFullBatches() throws IOException {
        return ConfigFactory.parseString(
                        "swell.deployments.embedder { batch.max-wait = 1h, autoscaling.max-replicas = 1 }")
                .withFallback(configOf("streams", "embedder"));
    }

    @Test
    void batches() throws IOException {
        Config config = withFullBatches();

        try (Swell swell = Swell.node(config)
                .service("embedder", Embedder.class, BatchedEmbedder::new)
                .start()) {
            Embedder embedder = swell.client("embedder", Embedder.class);
            List<CompletableFuture<float[]>> calls = new ArrayList<>();
            for (int i = 0; i < 32; i++) {
                calls.add(embedder.embed("text " + i));
            }
            calls.forEach(CompletableFuture::join);
        }

        assertOutputIsOn("streams");
    }

    public record Text(String language, String words) {}

    public interface Translator {
        CompletableFuture<String> translate(Text text);
    }

    private static List<String> translateAll(String language, List<Text> texts) {
        return texts.stream().map(text -> texts.size() + " in " + language).toList();
    }

    @Test
    void batchesByKey() throws IOException {
        try (Swell swell = Swell.node(withFullBatches())
                .service("embedder", Translator.class, replica -> {
                    Batcher<Text, String> batches =
                            Batcher.byKey(replica, Text::language, (language, texts) -> translateAll(language, texts));
                    return text -> batches.submit(text).toCompletableFuture();
                })
                .start()) {
            Translator translator = swell.client("embedder", Translator.class);
            List<CompletableFuture<String>> calls = new ArrayList<>();
            for (int i = 0; i < 32; i++) {
                calls.add(translator.translate(new Text(i % 2 == 0 ? "de" : "fr", "text " + i)));
            }

            assertThat(calls.stream().map(CompletableFuture::join)).containsOnly("16 in de", "16 in fr");
        }
    }
}

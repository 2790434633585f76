package io.swell.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.swell.NodeBuilder;
import io.swell.handle.RequestFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test with one node sees what callers on another node see, and production reports the difference. */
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

    interface Shop {
        List<Note> save(Note note);

        SortedSet<String> byLength();

        void fail(int kind) throws Declined, Unprintable, IOException, UncheckedIOException;
    }

    static final class NumberingShop implements Shop {
        @Override
        public List<Note> save(Note note) {
            note.id = 7;
            return List.of(note, new Memo());
        }

        @Override
        public SortedSet<String> byLength() {
            return new TreeSet<>(Comparator.comparing(String::length));
        }

        @Override
        public void fail(int kind) throws Declined, Unprintable, IOException {
            switch (kind) {
                case 0 -> throw new Expired();
                case 1 -> throw new Unprintable();
                case 2 -> throw new NoSuchFileException("a.txt");
                default -> throw new UncheckedIOException("no disk", new IOException("full"));
            }
        }
    }

    private static final Config CONFIG =
            ConfigFactory.parseString("swell.deployments.shop.autoscaling { min-replicas = 1, max-replicas = 1 }");

    private static void shop(NodeBuilder node) {
        node.values(types -> types.accept(Memo.class)).service("shop", Shop.class, replica -> new NumberingShop());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneNodeAndTwoGiveTheSameAnswers(boolean hasTwo) {
        try (SwellTestKit kit = hasTwo
                ? SwellTestKit.startTwoNodes(CONFIG, SameAnswersTest::shop)
                : SwellTestKit.start(CONFIG, SameAnswersTest::shop)) {
            Shop shop = kit.client("shop", Shop.class);
            Note note = new Note();

            List<Note> saved = shop.save(note);

            assertThat(note.id).isZero();
            assertThat(saved.get(0).id).isEqualTo(7);
            assertThat(saved.get(1)).isInstanceOf(Memo.class);
            assertThatThrownBy(shop::byLength).hasMessageContaining("Shop.byLength: result is sorted by a lambda");
            assertThatThrownBy(() -> shop.fail(0)).isInstanceOf(Declined.class).hasMessage("declined: expired");
            assertThatThrownBy(() -> shop.fail(1))
                    .isInstanceOf(RequestFailure.class)
                    .hasMessageContaining("lost");
            assertThatThrownBy(() -> shop.fail(2))
                    .isInstanceOf(NoSuchFileException.class)
                    .hasMessage("a.txt");
            assertThatThrownBy(() -> shop.fail(3))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessage("no disk")
                    .hasRootCauseMessage("full");
        }
    }

    @Test
    void withoutCopiesTheCallWorksAndTheStatusNamesTheChangedArgument() {
        Config production =
                ConfigFactory.parseString("swell.values.copy-local = false").withFallback(CONFIG);
        try (SwellTestKit kit = SwellTestKit.start(production, SameAnswersTest::shop)) {
            Shop shop = kit.client("shop", Shop.class);
            Note harmless = new Note();
            harmless.id = 7;
            shop.save(harmless);
            Note note = new Note();

            shop.save(note);

            assertThat(note.id).isEqualTo(7);
            assertThat(shop.byLength()).isEmpty();
            await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(kit.swell()
                            .status(Duration.ofSeconds(30))
                            .toCompletableFuture()
                            .get()
                            .deployments()
                            .get(0)
                            .reason())
                    .contains("a call works only within one process: Shop.save: note changes during the call"));
        }
    }
}

package io.swell.shared.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.swell.shared.codec.modules.LibraryModules;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import scala.collection.mutable.ArrayBuffer;

/** A method changes its copy of a value, and the caller's original follows. */
@SuppressWarnings({"serial", "JavaUtilDate"})
class ValueChangesTest {

    static final class Order {
        long id;
        String state = "new";
        List<Line> lines = new ArrayList<>();
        Set<Line> spares = new HashSet<>();
        Optional<Line> gift = Optional.empty();
        Tags tags = new Tags();
        transient String session = "the receiver's";
    }

    static final class Line {
        @Nullable
        Order order;

        int number;
        int price;

        Line(int number) {
            this.number = number;
        }
    }

    static final class Tags extends ArrayList<String> {
        int additions;
    }

    record Others(
            byte[] bytes,
            int[] numbers,
            String[] texts,
            List<String> fixed,
            Map<String, Line> byName,
            StringBuilder text,
            Date date,
            AtomicInteger count,
            ObjectNode json,
            ByteBuffer buffer,
            ArrayBuffer<String> ofScala) {}

    static final class OtherVersion {
        static final class Card {
            List<String> notes = new ArrayList<>();
            String title = "";
            int points;
        }
    }

    static final class Card {
        String title = "";
    }

    static final class Tape {
        int reads;
    }

    private final ValueCodecs codecs = newCodecs();

    private static ValueCodecs newCodecs() {
        return new ValueCodecs(
                new ObjectMapper(),
                new KnownClasses(
                        TypeFactory.defaultInstance(),
                        LibraryModules.present(ValueChangesTest.class.getClassLoader())));
    }

    private TypeCodec codecOf(Class<?> type) {
        codecs.declare(type);
        return codecs.of(type);
    }

    /** Returns whether anything went back. */
    private <T> boolean call(Object original, Class<T> atReplica, Consumer<T> method) throws IOException {
        TypeCodec ofCaller = codecOf(original.getClass());
        T copy = atReplica.cast(codecOf(atReplica).fromBytes(ofCaller.toBytes(original, true)));
        ValueSnapshot before = codecOf(atReplica).snapshot(copy);
        method.accept(copy);
        Optional<ValueChanges> changes = before.changes();
        if (changes.isPresent()) {
            TypeCodec ofChanges = codecOf(ValueChanges.class);
            ((ValueChanges) Objects.requireNonNull(ofChanges.fromBytes(ofChanges.toBytes(changes.get(), true))))
                    .applyTo(original, ofCaller);
        }
        return changes.isPresent();
    }

    private static Order order(int lines) {
        Order order = new Order();
        for (int number = 0; number < lines; number++) {
            order.lines.add(new Line(number));
            order.lines.getLast().order = order;
        }
        return order;
    }

    private static Others others() {
        return new Others(
                new byte[] {1, 2},
                new int[] {2, 1},
                new String[] {"b", "a"},
                Arrays.asList("b", "a"),
                new HashMap<>(Map.of("one", new Line(1), "two", new Line(2))),
                new StringBuilder("a"),
                new Date(5),
                new AtomicInteger(1),
                JsonNodeFactory.instance
                        .objectNode()
                        .set("inner", JsonNodeFactory.instance.objectNode().put("a", 1)),
                ByteBuffer.allocate(2),
                new ArrayBuffer<>());
    }

    @Test
    void nothingGoesBackFromAMethodThatOnlyReads() throws IOException {
        Order order = order(3);
        order.gift = Optional.of(new Line(9));

        assertThat(call(order, Order.class, copy -> copy.state = new String(copy.state)))
                .isFalse();
        assertThat(call(others(), Others.class, copy -> {})).isFalse();
    }

    @Test
    void theCallerKeepsItsOwnObjectsWhereverTheyMove() throws IOException {
        Order order = order(4);
        List<Line> list = order.lines;
        List<Line> lines = List.copyOf(list);

        call(order, Order.class, copy -> {
            copy.id = 7;
            copy.lines.forEach(line -> line.price = 10 * line.number);
            Collections.reverse(copy.lines);
            copy.gift = Optional.of(copy.lines.removeFirst());
            copy.gift.get().order = null;
            copy.lines.add(new Line(4));
            copy.lines.getLast().order = copy;
        });

        assertThat(order.id).isEqualTo(7);
        assertThat(lines).extracting(it -> it.price).containsExactly(0, 10, 20, 30);
        assertThat(order.lines)
                .isSameAs(list)
                .startsWith(lines.get(2), lines.get(1), lines.get(0))
                .hasSize(4);
        assertThat(order.lines).allSatisfy(line -> assertThat(line.order).isSameAs(order));
        assertThat(order.gift).containsSame(lines.get(3));
    }

    @Test
    void aNewImmutableListHoldsTheCallersObjects() throws IOException {
        Order order = order(3);
        Line last = order.lines.getLast();

        call(
                order,
                Order.class,
                copy -> copy.lines =
                        copy.lines.stream().filter(it -> it.number == 2).toList());

        assertThat(order.lines).containsExactly(last).isUnmodifiable();
    }

    @Test
    void aPartThatTheMethodTakesOutChangesToo() throws IOException {
        Order order = order(2);
        Line first = order.lines.getFirst();

        call(order, Order.class, copy -> copy.lines.removeFirst().order = null);

        assertThat(order.lines).extracting(it -> it.number).containsExactly(1);
        assertThat(first.order).isNull();
    }

    @Test
    void eachEntryOfATableWithAnotherOrderGetsItsOwnChange() throws IOException {
        IdentityHashMap<Line, String> table = new IdentityHashMap<>();
        IntStream.range(0, 50).forEach(number -> table.put(new Line(number), ""));
        record Table(IdentityHashMap<Line, String> lines) {}

        call(
                new Table(table),
                Table.class,
                copy -> copy.lines().keySet().forEach(line -> line.price = 1 + line.number));

        assertThat(table.keySet())
                .hasSize(50)
                .allSatisfy(line -> assertThat(line.price).isEqualTo(1 + line.number));
    }

    @Test
    void onlyWhatTheMethodHasChangedIsWritten() throws IOException {
        Order order = order(1);
        order.session = "the caller's";

        call(order, Order.class, copy -> {
            order.state = "cancelled meanwhile";
            copy.tags.add("paid");
            copy.tags.additions++;
        });

        assertThat(order.state).isEqualTo("cancelled meanwhile");
        assertThat(order.session).isEqualTo("the caller's");
        assertThat(order.tags).containsExactly("paid");
        assertThat(order.tags.additions).isEqualTo(1);
    }

    @Test
    void aFieldThatOnlyOneVersionHasKeepsItsValue() throws IOException {
        OtherVersion.Card newer = new OtherVersion.Card();
        newer.points = 3;
        newer.notes.add("kept");
        Card older = new Card();

        call(newer, Card.class, copy -> copy.title = "by the older");
        call(older, OtherVersion.Card.class, copy -> {
            copy.notes.add("unknown to the caller");
            copy.title = "by the newer";
        });

        assertThat(List.of(newer.title, newer.points, newer.notes)).containsExactly("by the older", 3, List.of("kept"));
        assertThat(older.title).isEqualTo("by the newer");
    }

    @Test
    void arraysAndTheChangeableClassesOfLibrariesChangeInPlace() throws IOException {
        Others others = others();
        Line two = others.byName().get("two");
        JsonNode inner = others.json().get("inner");

        call(others, Others.class, copy -> {
            copy.bytes()[1] = 9;
            Arrays.sort(copy.numbers());
            Arrays.sort(copy.texts());
            Collections.sort(copy.fixed());
            copy.byName().put("one", copy.byName().remove("two"));
            copy.text().append("b");
            copy.date().setTime(6);
            copy.count().incrementAndGet();
            copy.json().put("b", 2).withObjectProperty("inner").put("a", 3);
            copy.buffer().put((byte) 4);
            copy.ofScala().addOne("a");
        });

        assertThat(others.bytes()).containsExactly(1, 9);
        assertThat(others.numbers()).containsExactly(1, 2);
        assertThat(others.texts()).containsExactly("a", "b");
        assertThat(others.fixed()).containsExactly("a", "b");
        assertThat(others.byName()).containsExactly(Map.entry("one", two));
        assertThat(others.text()).hasToString("ab");
        assertThat(others.date()).hasTime(6);
        assertThat(others.count()).hasValue(2);
        assertThat(others.json().toString()).isEqualTo("{\"inner\":{\"a\":3},\"b\":2}");
        assertThat(others.json().get("inner")).isSameAs(inner);
        assertThat(others.buffer().flip()).isEqualTo(ByteBuffer.wrap(new byte[] {4}));
        assertThat(others.ofScala().mkString()).isEqualTo("a");
    }

    @Test
    void aConversionOfTheApplicationIsNotRunAgain() throws IOException {
        codecs.convert(Tape.class, Integer.class, tape -> ++tape.reads, _ -> new Tape());

        assertThat(call(new Tape(), Tape.class, copy -> {})).isFalse();
    }

    @Test
    void aChangeThatCannotBeSentIsRefused() {
        assertThatThrownBy(() -> call(
                        order(0),
                        Order.class,
                        copy -> copy.spares = new TreeSet<>(Comparator.comparingInt(it -> it.price))))
                .isInstanceOfSatisfying(
                        ValueRefusal.class,
                        it -> assertThat(it.describe("order")).startsWith("order.spares is sorted by a lambda"));
    }
}

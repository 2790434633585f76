package io.swell.shared.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.StdConverter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.Multimap;
import com.google.common.collect.Range;
import com.google.common.collect.TreeMultiset;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.swell.shared.protocol.payload.PayloadFormat;
import java.io.NotSerializableException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/** A value arrives whole, or is refused with its field and a cure. One actor system writes and another reads. */
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "JdkObsolete"}) // fields are read by reflection
class WholeValuesTest {

    enum Size {
        SMALL,
        LARGE {}
    }

    @JsonSubTypes(@JsonSubTypes.Type(Refund.class))
    static class Payment {
        @JsonIgnore
        String secret = "";

        @JsonFormat(pattern = "yyyy-MM-dd")
        @Nullable
        LocalDateTime at;

        @JsonProperty(value = "total", access = JsonProperty.Access.READ_ONLY)
        int cents;

        @Nullable
        Object more;

        void setCents(int given) {
            cents = given + 1;
        }
    }

    static final class Refund extends Payment {
        final String reason;

        Refund(String given) {
            this.reason = "because " + given;
        }
    }

    /** No process declares it. */
    static final class Stranger extends Payment {}

    static final class Page extends ArrayList<Payment> {
        private static final long serialVersionUID = 1L;
        long total;
    }

    record Order(
            List<Payment> payments,
            Set<String> tags,
            Optional<Size> size,
            @Nullable Object any,
            Page page) {
        Order {
            payments = List.copyOf(payments);
        }
    }

    record Greeting(String text) {
        Greeting {
            text = "Dear " + text;
        }
    }

    static final class Cart {
        final Set<Item> items = new HashSet<>();
        long id;
    }

    static final class Item {
        final Cart cart;
        final int line;

        Item(Cart cart, int line) {
            this.cart = cart;
            this.line = line;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Item it && it.line == line && it.cart.id == cart.id;
        }

        @Override
        public int hashCode() {
            return Objects.hash(cart.id, line);
        }
    }

    record Libraries(
            Multimap<Long, Payment> byCustomer,
            List<Timestamp> times,
            ImmutableMap<String, ByteString> files,
            Object more,
            Path path,
            Locale locale) {}

    static final class Cached {
        @JsonIgnore
        @Nullable
        Runnable listener;

        @JsonSerialize(converter = ToName.class)
        @JsonDeserialize(converter = FromName.class)
        @Nullable
        Thread thread;
    }

    static final class ToName extends StdConverter<Thread, String> {
        @Override
        public String convert(Thread thread) {
            return thread.getName();
        }
    }

    static final class FromName extends StdConverter<String, Thread> {
        @Override
        public Thread convert(String name) {
            return new Thread(name);
        }
    }

    interface Slice<T> {
        List<T> content();
    }

    record SliceForm<T>(List<T> content) {}

    record Report(Slice<Long> ids) {}

    static final class Newer {
        Payment added = new Payment();
        Payment kept = added;
    }

    static final class Older {
        @Nullable
        Payment kept;
    }

    private static final ActorTestKit HERE = ActorTestKit.create();
    private static final ActorTestKit THERE = ActorTestKit.create();
    private static final PayloadFormat WRITER = PayloadFormat.get(HERE.system());
    private static final PayloadFormat READER = PayloadFormat.get(THERE.system());

    static {
        Stream.of(Order.class, Greeting.class, Cart.class, Libraries.class, Cached.class, Report.class)
                .forEach(READER::declare);
    }

    @AfterAll
    static void stop() {
        HERE.shutdownTestKit();
        THERE.shutdownTestKit();
    }

    @SuppressWarnings("unchecked")
    private static <T> T travel(T value) throws NotSerializableException {
        return (T) READER.decode(WRITER.encode(Objects.requireNonNull(value)));
    }

    @Test
    void drawnGraphsArriveFieldByFieldOrAreRefused() throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        int refused = 0;
        int rounds = Integer.getInteger("rounds", 2_000);
        for (int round = 0; round < rounds; round++) {
            Drawing drawing = new Drawing(random);
            Object sent = drawing.order(3);
            try {
                requireSame(
                        sent, travel(sent), "seed " + seed + ", round " + round + ": order", new IdentityHashMap<>());
            } catch (NotSerializableException e) {
                assertThat(drawing.mayBeRefused)
                        .as("seed %d: %s", seed, e.getMessage())
                        .isTrue();
                refused++;
            }
        }
        assertThat(refused).as("seed %d", seed).isBetween(1, rounds / 2);
    }

    private static final class Drawing {
        private static final String[] ZONES = TimeZone.getAvailableIDs();
        private static final Locale[] LOCALES = Locale.getAvailableLocales();

        private final Random random;
        private final List<Payment> earlier = new ArrayList<>();
        private final List<Payment> open = new ArrayList<>();
        private int records;
        private boolean mayBeRefused;

        Drawing(Random random) {
            this.random = random;
        }

        Order order(int depth) {
            records++;
            Page page = new Page();
            page.total = random.nextLong();
            page.addAll(some(() -> payment(depth)));
            Order order = new Order(
                    some(() -> payment(depth)),
                    texts(),
                    random.nextBoolean() ? Optional.empty() : Optional.of(Size.LARGE),
                    any(depth),
                    page);
            records--;
            return order;
        }

        Payment payment(int depth) {
            if (!earlier.isEmpty() && random.nextInt(6) == 0) {
                Payment shared = earlier.get(random.nextInt(earlier.size()));
                mayBeRefused |= records > 1 && !open.isEmpty();
                return shared;
            }
            Payment payment = random.nextInt(100) == 0
                    ? new Stranger()
                    : random.nextBoolean() ? new Payment() : new Refund(text());
            mayBeRefused |= payment instanceof Stranger;
            earlier.add(payment);
            open.add(payment);
            payment.secret = text();
            payment.cents = random.nextInt();
            payment.at = LocalDateTime.ofEpochSecond(random.nextInt(), random.nextInt(1_000), ZoneOffset.UTC);
            payment.more = any(depth - 1);
            open.remove(open.size() - 1);
            return payment;
        }

        @Nullable
        Object any(int depth) {
            if (random.nextInt(8) == 0) {
                return depth <= 0 || random.nextBoolean() ? ofJdk() : ofScala(depth);
            }
            Supplier<@Nullable Object> part = () -> any(depth - 1);
            return switch (random.nextInt(depth <= 0 ? 10 : 20)) {
                case 0 -> null;
                case 1 -> text();
                case 2 ->
                    List.of((byte) 1, (short) 2, 3, 4L, 5f, 6d, '7', true, Size.LARGE)
                            .get(random.nextInt(9));
                case 3 -> BigDecimal.valueOf(random.nextLong(), random.nextInt(9));
                case 4 -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000));
                case 5 -> new UUID(random.nextLong(), random.nextLong());
                case 6 -> texts();
                case 7 -> new float[] {random.nextFloat(), Float.NaN};
                case 8 ->
                    JsonNodeFactory.instance
                            .objectNode()
                            .put("long", 1L)
                            .put("text", text())
                            .putNull("none");
                case 9 -> random.nextBoolean() ? EnumSet.noneOf(Size.class) : EnumSet.allOf(Size.class);
                case 10 -> some(part);
                case 11 -> new LinkedList<>(some(part));
                case 12 -> some(part).stream().toList();
                case 13 -> new ArrayDeque<>(some(() -> payment(depth - 1)));
                case 14 -> some(part).toArray();
                case 15 -> Collections.unmodifiableList(some(part));
                case 16, 17 -> map(part);
                case 18 -> payment(depth - 1);
                default -> order(depth - 1);
            };
        }

        Object ofJdk() {
            TimeZone zone = random.nextBoolean()
                    ? TimeZone.getTimeZone(ZONES[random.nextInt(ZONES.length)])
                    : new SimpleTimeZone(random.nextInt(12) * 1_800_000, text());
            Locale locale = LOCALES[random.nextInt(LOCALES.length)];
            Calendar calendar = Calendar.getInstance(zone, locale);
            calendar.setTimeInMillis(random.nextInt() * 1_001L);
            calendar.setLenient(random.nextBoolean());
            Path path = Path.of(random.nextBoolean() ? "/" : "..", String.valueOf(random.nextInt()));
            return List.of(zone, locale, calendar, path, path.toFile()).get(random.nextInt(5));
        }

        /** Most are created from their parts, as records are. */
        Object ofScala(int depth) {
            records++;
            Supplier<@Nullable Object> part = () -> any(depth - 1);
            Object value = switch (random.nextInt(7)) {
                case 0 -> scala.Option.apply(part.get());
                case 1 -> new scala.util.Left<>(part.get());
                case 2 -> new Tuple2<>(random.nextLong(), part.get());
                case 3 -> CollectionConverters.asScala(some(part)).toList();
                case 4 -> CollectionConverters.asScala(some(part)).toVector();
                case 5 -> scala.collection.immutable.Map$.MODULE$.from(CollectionConverters.asScala(map(part)));
                default ->
                    scala.collection.immutable.TreeSet$.MODULE$.from(
                            CollectionConverters.asScala(some(this::text)),
                            scala.math.Ordering.String$.MODULE$.reverse());
            };
            records--;
            return value;
        }

        Map<Long, @Nullable Object> map(Supplier<@Nullable Object> part) {
            Map<Long, @Nullable Object> map = switch (random.nextInt(3)) {
                case 0 -> new HashMap<>(1 << random.nextInt(6));
                case 1 -> new LinkedHashMap<>();
                default -> new TreeMap<>(Comparator.reverseOrder());
            };
            some(random::nextLong).forEach(key -> map.put(key, part.get()));
            return map;
        }

        Set<String> texts() {
            mayBeRefused |= random.nextInt(100) == 0;
            Set<String> set = switch (random.nextInt(4)) {
                case 0 -> new HashSet<>();
                case 1 -> new LinkedHashSet<>();
                case 2 -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER.reversed());
                default -> mayBeRefused ? new TreeSet<>(Comparator.comparingInt(String::length)) : new TreeSet<>();
            };
            set.addAll(some(this::text));
            return set;
        }

        String text() {
            return Integer.toString(random.nextInt(), 36) + "ä😀".substring(0, random.nextInt(4));
        }

        <T extends @Nullable Object> List<T> some(Supplier<T> one) {
            List<T> all = new ArrayList<>();
            for (int left = random.nextInt(4); left > 0; left--) {
                all.add(one.get());
            }
            return all;
        }
    }

    /** Compares classes, order, comparators, fields, and which payments are the same object. */
    private static void requireSame(
            @Nullable Object sent, @Nullable Object got, String path, IdentityHashMap<Object, Object> seen)
            throws IllegalAccessException {
        if (sent == null || got == null) {
            assertThat(got).as(path).isSameAs(sent);
            return;
        }
        assertThat(got.getClass()).as(path).isEqualTo(sent.getClass());
        Object before = sent instanceof Payment ? seen.putIfAbsent(sent, got) : null;
        if (before != null) {
            assertThat(got).as(path).isSameAs(before);
            return;
        }
        List<?> parts = partsOf(sent);
        List<?> arrived = partsOf(got);
        assertThat(arrived.size()).as(path).isEqualTo(parts.size());
        for (int i = 0; i < parts.size(); i++) {
            requireSame(parts.get(i), arrived.get(i), path + "/" + i, seen);
        }
        if (parts.isEmpty() && !(sent instanceof Collection)) {
            assertThat(got).as(path).isEqualTo(sent);
        }
    }

    private static List<?> partsOf(Object value) throws IllegalAccessException {
        List<@Nullable Object> parts = new ArrayList<>();
        if (value instanceof SortedSet<?> set) {
            parts.add(set.comparator());
        } else if (value instanceof SortedMap<?, ?> map) {
            parts.add(map.comparator());
        }
        if (value instanceof Collection<?> all) {
            parts.addAll(all);
        } else if (value instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        } else if (value instanceof scala.collection.Iterable<?> all) {
            parts.addAll(CollectionConverters.asJavaCollection(all));
        } else if (value instanceof scala.Product product) {
            CollectionConverters.asJava(product.productIterator()).forEachRemaining(parts::add);
        } else if (value instanceof Object[] all) {
            parts.addAll(Arrays.asList(all));
        }
        for (Class<?> type = value.getClass();
                type.getNestHost() == WholeValuesTest.class;
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    parts.add(field.get(value));
                }
            }
        }
        return parts;
    }

    @Test
    void aBackReferenceArrivesAlsoWhereAHashCodeNeedsIt() throws Exception {
        Cart cart = new Cart();
        cart.id = 77;
        cart.items.addAll(List.of(new Item(cart, 1), new Item(cart, 2)));

        Cart arrived = travel(cart);

        assertThat(arrived.items.contains(new Item(cart, 2))).isTrue();
        assertThat(arrived.items.stream().map(item -> item.cart)).containsExactly(arrived, arrived);
    }

    @Test
    void aRefusalNamesTheFieldAndTheCause() {
        Payment payment = new Payment();
        Order order = new Order(List.of(payment), Set.of(), Optional.empty(), null, new Page());
        Map<String, Object> causes = Map.of(
                "is part of a cycle", order,
                "it is a proxy",
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(), new Class<?>[] {Runnable.class}, (a, b, c) -> null),
                "is sorted by a lambda", new TreeSet<>(Comparator.comparingInt(String::length)),
                "Stranger is not known to this process", new Stranger(),
                "the constructor of Greeting changes it", new Greeting("Ann"));
        causes.forEach((cause, value) -> {
            payment.more = value;
            assertThatThrownBy(() -> travel(order))
                    .hasMessageContaining("Order.payments[0].more")
                    .hasMessageContaining(cause);
        });
    }

    @Test
    void guavaAndProtobufArriveAlsoNested() throws Exception {
        List<Object> more = List.of(
                ImmutableList.of(1L, 2L),
                ImmutableSortedSet.reverseOrder().add(1).add(2).build(),
                TreeMultiset.create(List.of("b", "a", "b")),
                ImmutableTable.of(1, "x", 2L),
                Range.closedOpen(1, 5),
                com.google.common.base.Optional.of("x"));
        Libraries sent = new Libraries(
                ImmutableListMultimap.of(),
                List.of(Timestamp.newBuilder().setSeconds(5).build()),
                ImmutableMap.of("a", ByteString.copyFromUtf8("x")),
                more,
                Path.of("/tmp"),
                Locale.CANADA_FRENCH);

        Libraries arrived = travel(sent);

        assertThat(READER.problemsOf(Libraries.class, "value")).isEmpty();
        assertThat(arrived).isEqualTo(sent);
        assertThat(arrived.more()).hasToString(more.toString());
    }

    @Test
    void explicitSerializersCountAndJsonIgnoreLeavesOutWhatCannotBeSent() throws Exception {
        Cached sent = new Cached();
        sent.listener = () -> {};
        sent.thread = new Thread("named");

        Cached arrived = travel(sent);

        assertThat(READER.problemsOf(Cached.class, "value")).isEmpty();
        assertThat(arrived.listener).isNull();
        assertThat(arrived.thread).extracting(Thread::getName).isEqualTo("named");
    }

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void aConversionGetsTheTypeArgumentsAndCoversTheClassesOfAnInterface() throws Exception {
        assertThat(READER.problemsOf(Report.class, "report"))
                .singleElement()
                .asString()
                .startsWith("report.ids is a");
        Stream.of(WRITER, READER)
                .forEach(format -> format.register(types -> types.convert(
                        Slice.class, SliceForm.class, it -> new SliceForm<>(it.content()), it -> (Slice) it::content)));

        assertThat(READER.problemsOf(Report.class, "report")).isEmpty();
        assertThat(travel(new Report(() -> List.of(1L))).ids().content()).containsExactly(1L);
    }

    @Test
    void aTypeOfALibraryIsNotToBeSealed() {
        assertThat(READER.problemsOf(org.slf4j.Logger.class, "log"))
                .singleElement()
                .asString()
                .contains("ValueModule")
                .doesNotContain("sealed");
    }

    @Test
    void aSharedObjectArrivesThoughItsFirstFieldIsNewerThanTheReader() throws Exception {
        Newer sent = new Newer();
        sent.added.cents = 5;

        byte[] bytes = WRITER.codecs().of(Newer.class).toBytes(sent, false);

        assertThat(READER.codecs().of(Older.class).fromBytes(bytes))
                .extracting("kept.cents")
                .isEqualTo(5);
    }

    @Test
    void aLongChainArrivesAndAnEndlessOneIsRefused() throws Exception {
        Payment chain = new Payment();
        for (int length = 1; length < 2_000; length++) {
            Payment longer = new Payment();
            longer.more = chain;
            chain = longer;
            if (length == 490) {
                requireSame(chain, travel(chain), "", new IdentityHashMap<>());
            }
        }
        Payment tooLong = chain;

        assertThatThrownBy(() -> travel(tooLong)).hasMessageContaining("is nested more than 998 levels deep");
    }
}

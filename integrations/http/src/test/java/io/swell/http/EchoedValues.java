package io.swell.http;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.swell.NodeBuilder;
import io.swell.Swell;
import io.swell.handle.DeploymentHandle;
import io.swell.replica.RequestHandler;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value of each kind that the released version sends whole, and a service and a handler that return them. It runs on both versions,
 * so it uses only what the released one has.
 */
@SuppressWarnings({"UnusedVariable", "JavaUtilDate", "JdkObsolete"}) // fields are read by reflection
final class EchoedValues {

    enum Size {
        SMALL,
        LARGE {}
    }

    record Item(String name, long cents, @Nullable Size size) {}

    record Page<T>(List<T> content, Optional<T> next) {}

    sealed interface Event permits Opened, Closed {}

    record Opened(Item item) implements Event {}

    record Closed() implements Event {}

    record Numbers(
            boolean yes, byte b, short s, char c, int i, long l, float f, double d, BigInteger big, BigDecimal exact) {}

    record Times(
            Instant instant,
            Duration duration,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            Period period,
            YearMonth month,
            ZoneId zone,
            DayOfWeek weekday,
            Date date) {}

    record Names(UUID id, URI uri, Locale locale, Currency currency, OptionalInt number) {}

    record Tables(int[] ints, long[] longs, float[][] floats, double[] doubles, char[] chars, Item[] items) {}

    record Containers(
            Collection<Item> any,
            SortedSet<String> sorted,
            SortedMap<LocalDate, Long> byDay,
            Deque<Integer> queue,
            EnumSet<Size> sizes,
            EnumMap<Size, Item> bySize,
            LinkedHashSet<String> ordered,
            Map.Entry<String, Long> entry) {}

    static class Entity {
        long id = 7;
    }

    static final class Customer extends Entity {
        @JsonProperty("full_name")
        private String name = "";

        private List<Item> items = List.of();
        private transient int cache;
    }

    static final class Immutable {
        private final String text;

        Immutable(String text) {
            this.text = text;
        }
    }

    static final class Created {
        private final int number;

        @JsonCreator
        Created(@JsonProperty("number") int number) {
            this.number = number;
        }
    }

    record Code(@JsonValue String text) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Code of(String text) {
            return new Code(text);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    static class Payment {
        int cents = 5;
    }

    static final class Card extends Payment {
        String number = "42";
    }

    record Annotated(Created created, Code code, List<Payment> payments) {}

    /** As that of a library. */
    private static final class Squares extends AbstractList<Long> {
        @Override
        public Long get(int index) {
            return (long) index * index;
        }

        @Override
        public int size() {
            return 3;
        }
    }

    /** Each method returns its argument. */
    interface Echo {
        String text(String value);

        long number(long value);

        byte[] bytes(byte[] value);

        Size constant(Size value);

        Item item(Item value);

        Optional<Item> optional(Optional<Item> value);

        List<Long> list(List<Long> value);

        Set<UUID> set(Set<UUID> value);

        Map<Long, List<Item>> map(Map<Long, List<Item>> value);

        Page<Event> page(Page<Event> value);

        Event event(Event value);

        Numbers numbers(Numbers value);

        Times times(Times value);

        Names names(Names value);

        Tables tables(Tables value);

        Containers containers(Containers value);

        Customer bean(Customer value);

        Immutable immutable(Immutable value);

        Annotated annotated(Annotated value);

        Map<String, Object> loose(Map<String, Object> value);
    }

    private static final Item TEA = new Item("tea", 150, Size.LARGE);
    private static final ZonedDateTime NOON = ZonedDateTime.parse("2027-01-02T12:00:00.000000123+01:00[Europe/Berlin]");
    private static final UUID ID = new UUID(1, -2);

    private EchoedValues() {}

    /** By the name of the method. */
    private static Map<String, List<?>> arguments() {
        Customer customer = new Customer();
        customer.id = 8;
        customer.name = "Ann";
        customer.items = List.of(TEA, TEA);
        Map<String, List<?>> all = new LinkedHashMap<>();
        all.put("text", Arrays.asList("", "ä😀", null));
        all.put("number", List.of(0L, Long.MIN_VALUE));
        all.put("bytes", List.of(new byte[] {-4, 1}, new byte[300_000]));
        all.put("constant", List.of(Size.SMALL, Size.LARGE));
        all.put("item", Arrays.asList(TEA, new Item("", 0, null), null));
        all.put("optional", List.of(Optional.of(TEA), Optional.empty()));
        all.put(
                "list",
                List.of(List.of(), Arrays.asList(2L, null), List.of(1L, 2L, 3L).subList(1, 3), new Squares()));
        all.put("set", List.of(Set.of(ID), Collections.emptySet()));
        all.put(
                "map",
                List.of(
                        Map.of(1L, List.of(TEA)),
                        Collections.unmodifiableMap(new TreeMap<>(Map.of(2L, List.of(), 1L, List.of())))));
        all.put("page", List.of(new Page<Event>(List.of(new Opened(TEA), new Closed()), Optional.of(new Closed()))));
        all.put("event", List.of(new Opened(TEA), new Closed()));
        all.put(
                "numbers",
                List.of(new Numbers(
                        true,
                        (byte) -1,
                        (short) 2,
                        'ä',
                        -3,
                        1L << 60,
                        0.1f,
                        Double.NaN,
                        BigInteger.TEN.pow(30),
                        new BigDecimal("1.50"))));
        all.put(
                "times",
                List.of(new Times(
                        NOON.toInstant(),
                        Duration.ofNanos(1_500_000_001),
                        NOON.toLocalDate(),
                        NOON.toLocalTime(),
                        NOON.toLocalDateTime(),
                        NOON.toOffsetDateTime(),
                        NOON,
                        Period.of(1, 2, 3),
                        YearMonth.from(NOON),
                        NOON.getZone(),
                        DayOfWeek.MONDAY,
                        new Date(5_000))));
        all.put(
                "names",
                List.of(new Names(
                        ID,
                        URI.create("urn:shop:1"),
                        Locale.CANADA_FRENCH,
                        Currency.getInstance("EUR"),
                        OptionalInt.of(1))));
        all.put(
                "tables",
                List.of(new Tables(
                        new int[] {1},
                        new long[] {},
                        new float[][] {{0.1f}, {}},
                        new double[] {-0.5},
                        new char[] {'a'},
                        new Item[] {TEA})));
        all.put(
                "containers",
                List.of(new Containers(
                        List.of(TEA),
                        new TreeSet<>(Set.of("b", "a")),
                        new TreeMap<>(Map.of(NOON.toLocalDate(), 1L)),
                        new LinkedList<>(List.of(2, 1)),
                        EnumSet.of(Size.LARGE),
                        new EnumMap<>(Map.of(Size.SMALL, TEA)),
                        new LinkedHashSet<>(List.of("z", "a")),
                        Map.entry("k", 1L))));
        all.put("bean", List.of(customer));
        all.put("immutable", List.of(new Immutable("ab")));
        all.put("annotated", List.of(new Annotated(new Created(3), Code.of("x"), List.of(new Card()))));
        all.put(
                "loose",
                List.of(Map.of(
                        "all",
                        List.of(
                                1,
                                2L,
                                0.5,
                                true,
                                "x",
                                ID,
                                NOON.toInstant(),
                                TEA,
                                Size.LARGE,
                                Map.of("k", List.of())))));
        return all;
    }

    /** A handle sends its request without a declared type. */
    private static List<Object> requests() {
        return List.of(
                "text",
                1L,
                0.5,
                new byte[] {1},
                ID,
                NOON,
                TEA,
                new Opened(TEA),
                List.of(TEA),
                Map.of("k", 1L),
                Optional.of(TEA));
    }

    static NodeBuilder register(NodeBuilder node) {
        RequestHandler<Object, Object> handler = (request, context) -> CompletableFuture.completedFuture(request);
        Echo echo = (Echo) Proxy.newProxyInstance(
                Echo.class.getClassLoader(), new Class<?>[] {Echo.class}, (proxy, method, arguments) -> arguments[0]);
        return node.service("echo", Echo.class, replica -> echo).handler("echo-handler", replica -> handler);
    }

    /** Sends all values, and describes those that do not come back whole. */
    static List<String> differences(Swell swell) {
        List<String> differences = new ArrayList<>();
        Echo echo = swell.client("echo", Echo.class);
        Map<String, List<?>> arguments = arguments();
        for (Method method : Echo.class.getMethods()) {
            for (Object sent : arguments.getOrDefault(method.getName(), List.of("has no argument"))) {
                difference(sent, () -> method.invoke(echo, sent))
                        .ifPresent(it -> differences.add(method.getName() + ": " + it));
            }
        }
        DeploymentHandle<Object, Object> handle = swell.handle("echo-handler", Object.class, Object.class);
        for (Object sent : requests()) {
            difference(sent, () -> handle.call(sent).toCompletableFuture().get())
                    .ifPresent(differences::add);
        }
        return differences;
    }

    private static Optional<String> difference(@Nullable Object sent, Callable<Object> call) {
        try {
            String arrived = describe(call.call());
            return arrived.equals(describe(sent))
                    ? Optional.empty()
                    : Optional.of(describe(sent) + " became " + arrived);
        } catch (Exception e) {
            return Optional.of(describe(sent) + " failed: " + (e.getCause() == null ? e : e.getCause()));
        }
    }

    /** With classes, fields and order, but without the classes of collections, which the released version does not keep. */
    private static String describe(@Nullable Object value) {
        if (value == null) {
            return "null";
        } else if (value instanceof byte[] bytes) {
            return bytes.length + " bytes " + Arrays.hashCode(bytes);
        } else if (value instanceof Collection<?> all) {
            return all.stream().map(EchoedValues::describe).toList().toString();
        } else if (value instanceof Map<?, ?> map) {
            return "map" + describe(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return describe(entry.getKey()) + "=" + describe(entry.getValue());
        } else if (value instanceof Optional<?> optional) {
            return "optional " + describe(optional.orElse(null));
        }
        Class<?> type = value.getClass();
        if (type.isArray()) {
            return type.getSimpleName()
                    + IntStream.range(0, Array.getLength(value))
                            .mapToObj(i -> describe(Array.get(value, i)))
                            .toList();
        }
        return type.getName() + " "
                + (value instanceof Enum || type.getNestHost() != EchoedValues.class
                        ? value
                        : describe(fieldsOf(value)));
    }

    private static List<@Nullable Object> fieldsOf(Object value) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Class<?> type = value.getClass(); type.getNestHost() == EchoedValues.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                try {
                    values.add(Modifier.isStatic(field.getModifiers()) ? null : field.get(value));
                } catch (IllegalAccessException e) {
                    throw new LinkageError("it is in the same nest", e);
                }
            }
        }
        return values;
    }
}

package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.ShortNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.swell.shared.codec.Conversion.Content;
import io.swell.value.ValueTypes;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap.SimpleEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The conversions that every process has: for values of the JDK, Jackson's trees, and the libraries that are present. */
@SuppressWarnings({"unchecked", "rawtypes"}) // class literals have no type arguments
final class BuiltInConversions {

    record Pair<K, V>(@Nullable K key, @Nullable V value) {}

    private record Decimal(byte[] digits, int scale) {}

    private record Zoned(LocalDateTime local, ZoneOffset offset, ZoneId zone) {}

    private record Regex(String text, int flags) {}

    private record Buffer(byte[] bytes, int position, boolean isBigEndian) {}

    private record Members(List<String> names, List<JsonNode> values) {}

    private static final boolean HAS_PROTOBUF = KnownClasses.isPresent("com.google.protobuf.MessageLite");

    private BuiltInConversions() {}

    static void register(ValueCodecs types) {
        arrays(types);
        values(types);
        times(types);
        holders(types);
        comparators(types);
        trees(types);
        JdkExceptions.register(types);
        if (KnownClasses.isPresent("java.sql.Timestamp")) {
            sql(types);
        }
        if (KnownClasses.isPresent("com.google.common.collect.ImmutableList")) {
            GuavaConversions.register(types);
        }
        if (KnownClasses.isPresent(SpringConversions.ROW)) {
            SpringConversions.register(types);
        }
        if (HAS_PROTOBUF) {
            ProtobufConversions.register(types);
        }
    }

    /** Each class of protobuf messages has its own conversion. */
    static Optional<Conversion> ofMessage(Class<?> type) {
        return HAS_PROTOBUF ? ProtobufConversions.of(type) : Optional.empty();
    }

    private static void arrays(ValueTypes types) {
        types.convert(char[].class, String.class, String::new, String::toCharArray);
        types.convert(
                int[].class,
                long[].class,
                it -> {
                    long[] all = new long[it.length];
                    for (int i = 0; i < all.length; i++) {
                        all[i] = it[i];
                    }
                    return all;
                },
                it -> {
                    int[] all = new int[it.length];
                    for (int i = 0; i < all.length; i++) {
                        all[i] = Math.toIntExact(it[i]);
                    }
                    return all;
                });
        types.convert(
                boolean[].class,
                long[].class,
                it -> IntStream.range(0, it.length)
                        .mapToLong(i -> it[i] ? 1 : 0)
                        .toArray(),
                it -> {
                    boolean[] all = new boolean[it.length];
                    IntStream.range(0, it.length).forEach(i -> all[i] = it[i] != 0);
                    return all;
                });
        types.convert(
                short[].class,
                byte[].class,
                it -> bytes(Short.BYTES * it.length, to -> to.asShortBuffer().put(it)),
                it -> {
                    short[] all = new short[it.length / Short.BYTES];
                    ByteBuffer.wrap(it).asShortBuffer().get(all);
                    return all;
                });
        types.convert(
                float[].class,
                byte[].class,
                it -> bytes(Float.BYTES * it.length, to -> to.asFloatBuffer().put(it)),
                it -> {
                    float[] all = new float[it.length / Float.BYTES];
                    ByteBuffer.wrap(it).asFloatBuffer().get(all);
                    return all;
                });
        types.convert(
                double[].class,
                byte[].class,
                it -> bytes(Double.BYTES * it.length, to -> to.asDoubleBuffer().put(it)),
                it -> {
                    double[] all = new double[it.length / Double.BYTES];
                    ByteBuffer.wrap(it).asDoubleBuffer().get(all);
                    return all;
                });
    }

    private static byte[] bytes(int size, Consumer<ByteBuffer> fill) {
        byte[] bytes = new byte[size];
        fill.accept(ByteBuffer.wrap(bytes));
        return bytes;
    }

    private static void values(ValueTypes types) {
        types.convert(BigInteger.class, byte[].class, BigInteger::toByteArray, BigInteger::new);
        types.convert(
                BigDecimal.class,
                Decimal.class,
                it -> new Decimal(it.unscaledValue().toByteArray(), it.scale()),
                it -> new BigDecimal(new BigInteger(it.digits), it.scale));
        types.convert(
                UUID.class,
                long[].class,
                it -> new long[] {it.getMostSignificantBits(), it.getLeastSignificantBits()},
                it -> new UUID(it[0], it[1]));
        types.convert(URI.class, String.class, URI::toString, URI::create);
        types.convert(Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance);
        types.convert(StringBuilder.class, String.class, StringBuilder::toString, StringBuilder::new);
        types.convert(BitSet.class, byte[].class, BitSet::toByteArray, BitSet::valueOf);
        types.convert(
                Pattern.class,
                Regex.class,
                it -> new Regex(it.pattern(), it.flags()),
                it -> Pattern.compile(it.text, it.flags));
        types.convert(
                ByteBuffer.class,
                Buffer.class,
                it -> new Buffer(
                        bytes(it.limit(), to -> to.put(it.duplicate().rewind())),
                        it.position(),
                        it.order().equals(ByteOrder.BIG_ENDIAN)),
                it -> ByteBuffer.wrap(it.bytes)
                        .position(it.position)
                        .order(it.isBigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN));
    }

    @SuppressWarnings({"JavaUtilDate", "JavaInstantGetSecondsGetNano"})
    private static void times(ValueTypes types) {
        types.convert(
                Instant.class,
                long[].class,
                it -> new long[] {it.getEpochSecond(), it.getNano()},
                it -> Instant.ofEpochSecond(it[0], it[1]));
        types.convert(
                Duration.class,
                long[].class,
                it -> new long[] {it.getSeconds(), it.getNano()},
                it -> Duration.ofSeconds(it[0], it[1]));
        types.convert(LocalDate.class, Long.class, LocalDate::toEpochDay, LocalDate::ofEpochDay);
        types.convert(LocalTime.class, Long.class, LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay);
        types.convert(
                LocalDateTime.class,
                long[].class,
                it -> new long[] {
                    it.toLocalDate().toEpochDay(), it.toLocalTime().toNanoOfDay()
                },
                it -> LocalDate.ofEpochDay(it[0]).atTime(LocalTime.ofNanoOfDay(it[1])));
        types.convert(
                ZonedDateTime.class,
                Zoned.class,
                it -> new Zoned(it.toLocalDateTime(), it.getOffset(), it.getZone()),
                it -> ZonedDateTime.ofInstant(it.local, it.offset, it.zone));
        types.convert(Year.class, Integer.class, Year::getValue, Year::of);
        types.convert(YearMonth.class, LocalDate.class, it -> it.atDay(1), YearMonth::from);
        types.convert(Date.class, Long.class, Date::getTime, Date::new);
        asText(types, OffsetDateTime.class, OffsetDateTime::parse);
        asText(types, OffsetTime.class, OffsetTime::parse);
        asText(types, MonthDay.class, MonthDay::parse);
        asText(types, Period.class, Period::parse);
        asText(types, ZoneId.class, ZoneId::of);
        asText(types, ZoneOffset.class, ZoneOffset::of);
        types.accept(DayOfWeek.class, Month.class);
    }

    @SuppressWarnings("JavaUtilDate")
    private static void sql(ValueTypes types) {
        types.convert(Timestamp.class, Instant.class, Timestamp::toInstant, Timestamp::from);
        types.convert(java.sql.Date.class, Long.class, java.sql.Date::getTime, java.sql.Date::new);
        types.convert(Time.class, Long.class, Time::getTime, Time::new);
    }

    private static <T> void asText(ValueTypes types, Class<T> type, Function<String, T> parse) {
        types.convert(type, String.class, Object::toString, parse);
    }

    private static void holders(ValueTypes types) {
        types.convert(
                Optional.class,
                Content.class,
                it -> new Content<>(it.orElse(null)),
                it -> Optional.ofNullable(it.of()));
        types.convert(
                OptionalInt.class,
                int[].class,
                it -> it.stream().toArray(),
                it -> Arrays.stream(it).findAny());
        types.convert(
                OptionalLong.class,
                long[].class,
                it -> it.stream().toArray(),
                it -> Arrays.stream(it).findAny());
        types.convert(
                OptionalDouble.class,
                double[].class,
                it -> it.stream().toArray(),
                it -> Arrays.stream(it).findAny());
        types.convert(
                AtomicReference.class,
                Content.class,
                it -> new Content<>(it.get()),
                it -> new AtomicReference<>(it.of()));
        Function<Map.Entry, Pair> pair = it -> new Pair<>(it.getKey(), it.getValue());
        types.convert(Map.Entry.class, Pair.class, pair, it -> new SimpleEntry<>(it.key, it.value));
        types.convert(SimpleEntry.class, Pair.class, pair, it -> new SimpleEntry<>(it.key, it.value));
        types.convert(SimpleImmutableEntry.class, Pair.class, pair, it -> new SimpleImmutableEntry<>(it.key, it.value));
        types.convert(
                (Class<Map.Entry>) Map.entry(1, 1).getClass(), Pair.class, pair, it -> Map.entry(it.key, it.value));
    }

    private static void comparators(ValueTypes types) {
        constant(types, Comparator.naturalOrder());
        constant(types, Comparator.reverseOrder());
        constant(types, String.CASE_INSENSITIVE_ORDER);
        Class<Comparator> reversed = (Class<Comparator>)
                Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER).getClass();
        types.convert(
                reversed,
                Content.class,
                it -> new Content<>(it.reversed()),
                it -> Collections.reverseOrder((Comparator) it.of()));
    }

    /** For the only object of a class. */
    static <T> void constant(ValueTypes types, T only) {
        types.convert((Class<T>) only.getClass(), Boolean.class, _ -> true, _ -> only);
    }

    private static void trees(ValueTypes types) {
        types.convert(TextNode.class, String.class, TextNode::textValue, TextNode::new);
        types.convert(BooleanNode.class, Boolean.class, BooleanNode::booleanValue, BooleanNode::valueOf);
        types.convert(ShortNode.class, Short.class, ShortNode::shortValue, ShortNode::new);
        types.convert(IntNode.class, Integer.class, IntNode::intValue, IntNode::valueOf);
        types.convert(LongNode.class, Long.class, LongNode::longValue, LongNode::new);
        types.convert(FloatNode.class, Float.class, FloatNode::floatValue, FloatNode::new);
        types.convert(DoubleNode.class, Double.class, DoubleNode::doubleValue, DoubleNode::new);
        types.convert(BigIntegerNode.class, BigInteger.class, BigIntegerNode::bigIntegerValue, BigIntegerNode::new);
        types.convert(DecimalNode.class, BigDecimal.class, DecimalNode::decimalValue, DecimalNode::new);
        types.convert(BinaryNode.class, byte[].class, BinaryNode::binaryValue, BinaryNode::new);
        types.convert(POJONode.class, Content.class, it -> new Content<>(it.getPojo()), it -> new POJONode(it.of()));
        constant(types, NullNode.getInstance());
        constant(types, MissingNode.getInstance());
        types.convert(
                ArrayNode.class,
                JsonNode[].class,
                it -> childrenOf(it).toArray(JsonNode[]::new),
                it -> JsonNodeFactory.instance.arrayNode().addAll(Arrays.asList(it)));
        types.convert(
                ObjectNode.class,
                Members.class,
                it -> {
                    List<String> names = new ArrayList<>();
                    it.fieldNames().forEachRemaining(names::add);
                    return new Members(names, childrenOf(it));
                },
                it -> {
                    ObjectNode object = JsonNodeFactory.instance.objectNode();
                    IntStream.range(0, it.names.size()).forEach(i -> object.set(it.names.get(i), it.values.get(i)));
                    return object;
                });
    }

    private static List<JsonNode> childrenOf(JsonNode container) {
        List<JsonNode> children = new ArrayList<>();
        container.forEach(children::add);
        return children;
    }
}

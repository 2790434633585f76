package io.swell.shared.codec.modules;

import akka.util.ByteString;
import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.Conversion.Content;
import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import scala.Option;
import scala.Product;
import scala.Symbol;
import scala.Tuple1;
import scala.Tuple2;
import scala.concurrent.duration.Duration;
import scala.concurrent.duration.FiniteDuration;
import scala.math.BigInt;
import scala.runtime.BoxedUnit;

/** Sends the values of Scala 2.13 and 3 other than {@link ScalaCollections} and {@link ScalaEnumerations}. Options, most tuples and case classes go by their fields. */
@SuppressWarnings({"unchecked", "rawtypes"}) // class literals have no type arguments
final class ScalaModule implements LibraryModule {

    /** Pairs of numbers have subclasses with other fields. */
    private record Both<A, B>(A _1, B _2) {}

    private record Decimal(BigDecimal value, MathContext context) {}

    private record Span(long length, TimeUnit unit) {}

    private static final int LONGEST_TUPLE = 22;
    private static final String DEFAULT = "$lessinit$greater$default$";

    private static final List<Class<?>> BY_FIELDS = Stream.concat(
                    Stream.of("Some", "None$", "util.Left", "util.Right", "util.Success", "util.Failure"),
                    IntStream.rangeClosed(3, LONGEST_TUPLE).mapToObj(size -> "Tuple" + size))
            .<Class<?>>map(ScalaClasses::ofLibrary)
            .toList();

    private static final List<Conversion> ALL = List.of(
            Conversion.of(ByteString.class, byte[].class, ByteString::toArrayUnsafe, ByteString::fromArrayUnsafe),
            Conversion.of(Tuple1.class, Content.class, it -> new Content<>(it._1()), it -> new Tuple1<>(it.of())),
            Conversion.of(
                    Tuple2.class, Both.class, it -> new Both<>(it._1(), it._2()), it -> new Tuple2<>(it._1, it._2)),
            Conversion.of(BigInt.class, BigInteger.class, BigInt::bigInteger, BigInt::apply),
            Conversion.of(
                    scala.math.BigDecimal.class,
                    Decimal.class,
                    it -> new Decimal(it.bigDecimal(), it.mc()),
                    it -> new scala.math.BigDecimal(it.value, it.context)),
            Conversion.of(
                    FiniteDuration.class,
                    Span.class,
                    it -> new Span(it.length(), it.unit()),
                    it -> new FiniteDuration(it.length, it.unit)),
            Conversion.of(Duration.Infinite.class, Double.class, it -> it.toUnit(TimeUnit.NANOSECONDS), it ->
                    (Duration.Infinite) Duration.fromNanos(it)),
            Conversion.of(Symbol.class, String.class, Symbol::name, Symbol::apply),
            Conversion.of(BoxedUnit.class, Boolean.class, _ -> true, _ -> BoxedUnit.UNIT));

    @Override
    public List<Class<?>> classes() {
        return BY_FIELDS;
    }

    @Override
    public List<Conversion> conversions() {
        return ALL;
    }

    @Override
    public Optional<Conversion> conversionOf(Class<?> type) {
        if (Enum.class.isAssignableFrom(type)) {
            return Optional.empty();
        } else if (hasTrait(type, "scala.runtime.EnumValue")) {
            return ofConstants(type.getSuperclass());
        }
        return hasTrait(type, "scala.reflect.Enum") && Modifier.isAbstract(type.getModifiers())
                ? ofConstants(type)
                : LibraryModule.super.conversionOf(type);
    }

    private static boolean hasTrait(Class<?> type, String name) {
        return Stream.of(type.getInterfaces()).anyMatch(it -> it.getName().equals(name));
    }

    /** The cases without parameters of an enum of Scala 3 have anonymous classes, and are fields of its companion. */
    private static Optional<Conversion> ofConstants(Class<?> type) {
        return ScalaClasses.companionOf(type).map(companion -> {
            Map<String, Object> constants = new HashMap<>();
            for (Field field : companion.getClass().getFields()) {
                try {
                    if (field.get(companion) instanceof Product constant && type.isInstance(constant)) {
                        constants.put(constant.productPrefix(), constant);
                    }
                } catch (IllegalAccessException e) {
                    throw ValueRefusal.because(e, "read");
                }
            }
            return new Conversion(
                    type,
                    String.class,
                    it -> ((Product) it).productPrefix(),
                    name -> Objects.requireNonNullElseGet(constants.get(name), () -> {
                        throw new NoSuchElementException(type.getName() + " has no case " + name + " in this process");
                    }));
        });
    }

    @Override
    public boolean replacesJackson(Class<?> type, Class<?> deserializer) {
        return deserializer.getName().startsWith("com.fasterxml.jackson.module.scala.");
    }

    @Override
    public List<Class<?>> subclassesOf(Class<?> type) {
        return ScalaClasses.subclassesInSameFile(type);
    }

    @Override
    public Optional<Object> emptyOf(Class<?> type) {
        return type == ByteString.class
                ? Optional.of(ByteString.emptyByteString())
                : Optional.ofNullable(type == Option.class ? Option.empty() : null);
    }

    /** The companion has a method for each default, which is named by the parameter's position in the primary constructor. */
    @Override
    public Optional<Defaults> defaultsOf(Class<?> type) {
        return ScalaClasses.companionOf(type).flatMap(companion -> {
            Parameter[] parameters = primaryParametersOf(type);
            Map<String, Method> methods = new HashMap<>();
            for (Method method : companion.getClass().getMethods()) {
                for (int i = 0; i < parameters.length; i++) {
                    if (method.getName().equals(DEFAULT + (i + 1))) {
                        methods.put(parameters[i].getName(), method);
                    }
                }
            }
            return DefaultMethods.of(companion, methods);
        });
    }

    private static Parameter[] primaryParametersOf(Class<?> type) {
        List<String> fields =
                Stream.of(type.getDeclaredFields()).map(Field::getName).toList();
        return Stream.of(type.getDeclaredConstructors())
                .map(Constructor::getParameters)
                .max(Comparator.comparingLong(all -> Stream.of(all)
                        .filter(it -> fields.contains(it.getName()))
                        .count()))
                .orElseThrow();
    }
}

package io.swell.shared.codec.modules;

import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.Conversion.Content;
import io.swell.shared.codec.LibraryModule;
import io.swell.shared.codec.ValueRefusal;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import scala.Tuple2;
import scala.collection.Iterable;
import scala.collection.IterableOnce;
import scala.collection.Iterator;
import scala.collection.SortedOps;
import scala.collection.immutable.Range;
import scala.collection.immutable.VectorMap;
import scala.jdk.javaapi.CollectionConverters;
import scala.math.Ordering;
import scala.math.Ordering$;
import scala.reflect.ClassTag;

/** Sends Scala's collections as their elements and ordering. The companion of the class creates the copy. */
@SuppressWarnings({"unchecked", "rawtypes"}) // class literals have no type arguments
final class ScalaCollections implements LibraryModule {

    private record Sorted<E>(List<E> elements, @Nullable Ordering<?> ordering) {}

    private record Entries<K, V>(
            List<K> keys, List<V> values, @Nullable Ordering<?> ordering) {}

    private record Steps(int start, int end, int step, boolean isInclusive) {}

    /** Subtypes precede their supertypes, which stand for views and wrappers. */
    private static final List<Class<?>> TYPES = Stream.of(
                    in("immutable.", "List Vector ArraySeq Queue LazyList Stream BitSet TreeSet ListSet HashSet"),
                    in("immutable.", "IntMap LongMap TreeMap ListMap VectorMap HashMap"),
                    in("immutable.", "IndexedSeq LinearSeq Seq SortedSet Set SortedMap TreeSeqMap SeqMap Map"),
                    in("mutable.", "ArrayBuffer ListBuffer ArraySeq Queue Stack ArrayDeque PriorityQueue"),
                    in("mutable.", "BitSet TreeSet LinkedHashSet HashSet LongMap TreeMap LinkedHashMap HashMap"),
                    in("", "concurrent.TrieMap"),
                    in("mutable.", "Buffer IndexedSeq Seq SortedSet Set SortedMap Map"),
                    in("", "IndexedSeq Seq SortedSet Set SortedMap Map immutable.Iterable Iterable"))
            .flatMap(it -> it)
            .toList();

    private static final List<Class<?>> ORDERINGS = Stream.of(
                    "Boolean$ Byte$ Char$ Short$ Int$ Long$ String$ BigInt$ BigDecimal$ Reverse Tuple2Ordering Tuple3Ordering",
                    "DeprecatedFloatOrdering$ Float$TotalOrdering$ Float$IeeeOrdering$",
                    "DeprecatedDoubleOrdering$ Double$TotalOrdering$ Double$IeeeOrdering$")
            .flatMap(names -> Stream.of(names.split(" ")))
            .<Class<?>>map(name -> ScalaClasses.ofLibrary("math.Ordering$" + name))
            .toList();

    /** What Scala finds for a {@link Comparable}, such as a date. */
    private static final Ordering NATURAL = Ordering$.MODULE$.ordered((scala.Function1) scala.Predef.$conforms());

    /** A lazy list or a view may have no end. */
    private static final int MOST_LAZY = 1_000_000;

    private static final List<Conversion> ALL = Stream.concat(
                    Stream.of(
                            Conversion.of(
                                    Range.class,
                                    Steps.class,
                                    it -> new Steps(it.start(), it.end(), it.step(), it.isInclusive()),
                                    it -> it.isInclusive
                                            ? new Range.Inclusive(it.start, it.end, it.step)
                                            : new Range.Exclusive(it.start, it.end, it.step)),
                            Conversion.of(
                                    Ordering.OptionOrdering.class,
                                    Content.class,
                                    it -> new Content<>(it.optionOrdering()),
                                    it -> (Ordering.OptionOrdering) Ordering$.MODULE$.Option((Ordering) it.of())),
                            Conversion.of(
                                    Ordering.class, Boolean.class, ScalaCollections::requireNatural, _ -> NATURAL)),
                    TYPES.stream().map(type -> new Companion(type).conversion()))
            .toList();

    private static Stream<Class<?>> in(String prefix, String names) {
        return Stream.of(names.split(" ")).map(name -> ScalaClasses.ofLibrary("collection." + prefix + name));
    }

    @Override
    public List<Class<?>> classes() {
        return ORDERINGS;
    }

    @Override
    public List<Conversion> conversions() {
        return ALL;
    }

    @Override
    public Optional<Conversion> conversionOf(Class<?> type) {
        return ORDERINGS.contains(type) ? Optional.empty() : LibraryModule.super.conversionOf(type);
    }

    @Override
    public Optional<Object> emptyOf(Class<?> type) {
        return TYPES.contains(type) ? Optional.of(new Companion(type).create(List.of(), NATURAL)) : Optional.empty();
    }

    /** The same class also sorts by any function that returns a {@code Comparable}, which is its field. */
    private static boolean requireNatural(Ordering<?> ordering) {
        if (ordering.getClass().getEnclosingClass() == scala.Enumeration.class) {
            return true;
        }
        try {
            for (Field field : NATURAL.getClass().getDeclaredFields()) {
                if (NATURAL.getClass().isInstance(ordering)
                        && field.trySetAccessible()
                        && scala.Predef.$conforms().equals(field.get(ordering))) {
                    return true;
                }
            }
        } catch (IllegalAccessException e) {
            throw ValueRefusal.because(e, "written");
        }
        throw ValueRefusal.of(
                Ordering.class,
                "another process cannot find its function; use the natural order or its reverse, an object that extends Ordering, or a ListMap or a list, which keep the order");
    }

    private static List<Object> elementsOf(Object collection) {
        Class<?> type = collection.getClass();
        if (type.getName().endsWith("$WithDefault")) {
            throw ValueRefusal.of(type, "its default is a function; send the map without it");
        }
        List<Object> all = new ArrayList<>();
        for (Iterator<Object> each = ((Iterable<Object>) collection).iterator(); each.hasNext(); ) {
            all.add(each.next());
            if (all.size() == MOST_LAZY + 1
                    && !(collection instanceof scala.collection.StrictOptimizedIterableOps)
                    && ((Iterable<?>) collection).knownSize() < 0) {
                throw ValueRefusal.of(
                        type, "it is lazy and has more than " + MOST_LAZY + " elements; send a Vector or a stream");
            }
        }
        return all;
    }

    private static @Nullable Ordering<?> orderingOf(Object collection) {
        if (collection instanceof scala.collection.mutable.PriorityQueue<?> queue) {
            return queue.ord();
        }
        return collection instanceof SortedOps<?, ?> sorted ? sorted.ordering() : null;
    }

    private static Entries<?, ?> entriesOf(Object map) {
        List<Tuple2<Object, Object>> pairs = (List) elementsOf(map);
        return new Entries<>(
                pairs.stream().map(Tuple2::_1).toList(),
                pairs.stream().map(Tuple2::_2).toList(),
                orderingOf(map));
    }

    private static <E> Iterable<E> inScala(List<E> elements) {
        return CollectionConverters.asScala(elements);
    }

    /** Creates the collections of one class. */
    private static final class Companion {
        private record Factory(Object owner, Method from) {}

        private final Class<?> type;

        /** Found at the first use, since most programs send few of these classes. */
        private volatile @Nullable Factory factory;

        Companion(Class<?> type) {
            this.type = type;
        }

        Conversion conversion() {
            Class<Object> any = (Class<Object>) type;
            if (scala.collection.Map.class.isAssignableFrom(type)) {
                return Conversion.of(
                        any,
                        Entries.class,
                        ScalaCollections::entriesOf,
                        it -> create(
                                IntStream.range(0, it.keys.size())
                                        .<Object>mapToObj(i -> new Tuple2<>(it.keys.get(i), it.values.get(i)))
                                        .toList(),
                                it.ordering));
            } else if (SortedOps.class.isAssignableFrom(type) || type == scala.collection.mutable.PriorityQueue.class) {
                return Conversion.of(
                        any,
                        Sorted.class,
                        it -> new Sorted<>(elementsOf(it), orderingOf(it)),
                        it -> create(it.elements, it.ordering));
            }
            return Conversion.of(any, List.class, ScalaCollections::elementsOf, it -> create(it, null));
        }

        Object create(List<Object> elements, @Nullable Ordering<?> ordering) {
            Factory known = factory();
            try {
                Iterable<?> copy = (Iterable<?>)
                        (known.from.getParameterCount() == 1
                                ? known.from.invoke(known.owner, inScala(elements))
                                : known.from.invoke(
                                        known.owner,
                                        inScala(elements),
                                        known.from.getParameterTypes()[1] == ClassTag.class
                                                ? ClassTag.Any()
                                                : ordering));
                if (copy.size() != elements.size()) {
                    throw ValueRefusal.of(type, "some of its elements are equal in this process; send a list");
                }
                return type.isInterface() && !elementsOf(copy).equals(elements) ? inOrder(elements, copy) : copy;
            } catch (ReflectiveOperationException e) {
                throw ValueRefusal.because(e, "read");
            }
        }

        /** For a view, such as the keys of a {@code ListMap}, in whose place the companion has created a hash table. */
        private Object inOrder(List<Object> elements, Object hashed) {
            Object ordered = hashed instanceof scala.collection.Map
                    ? VectorMap.from((Iterable) inScala(elements))
                    : VectorMap.from(inScala(elements.stream()
                                    .map(it -> new Tuple2<>(it, it))
                                    .toList()))
                            .keySet();
            return type.isInstance(ordered) ? ordered : hashed;
        }

        private Factory factory() {
            Factory known = factory;
            if (known == null) {
                Object owner = ScalaClasses.companionOf(type).orElseThrow();
                known = new Factory(
                        owner,
                        Stream.of(owner.getClass().getMethods())
                                .filter(it -> it.getName().matches("from|fromSpecific")
                                        && it.getParameterTypes()[0] == IterableOnce.class)
                                .min(Comparator.comparing(Method::isBridge).thenComparing(Method::getName))
                                .orElseThrow());
                factory = known;
            }
            return known;
        }
    }
}

package io.swell.shared.codec;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a reader creates one class of the JDK's collections and maps.
 *
 * @param name in messages
 * @param empty creates what is filled, from the setting and the elements or keys
 * @param finish turns that into the class, if it is a view or a copy
 * @param inOrder takes its place if it would change the order, or must be filled later; null if it needs no such help
 */
@SuppressWarnings("JdkObsolete") // applications use them
record CollectionKind(
        String name,
        Class<?> type,
        Setting setting,
        BiFunction<@Nullable Object, List<@Nullable Object>, Object> empty,
        Function<Object, Object> finish,
        @Nullable CollectionKind inOrder) {

    /** What a collection has beside its elements. */
    enum Setting {
        NONE,
        COMPARATOR,
        /** Any constant of the enum, which gives its class. */
        CONSTANT,
        CAPACITY
    }

    /** Libraries whose collections, if they are not public, are only ways to keep or view elements. */
    private static final List<String> WITH_VIEWS = List.of("com.google.", "scala.", "akka.");

    /** The same, but their classes are public in byte code. */
    private static final List<String> WITH_PUBLIC_VIEWS = List.of("kotlin.", "org.hibernate.", "com.google.protobuf.");

    /** Limits the search for the size of a hash table. */
    private static final int SPARSEST = 64;

    private static final Map<Class<?>, CollectionKind> ALL = new LinkedHashMap<>();

    static {
        Stream.<Supplier<Object>>of(
                        ArrayList::new,
                        LinkedList::new,
                        ArrayDeque::new,
                        Vector::new,
                        Stack::new,
                        CopyOnWriteArrayList::new,
                        CopyOnWriteArraySet::new,
                        ConcurrentLinkedQueue::new,
                        ConcurrentLinkedDeque::new,
                        ConcurrentHashMap::new,
                        ConcurrentHashMap::newKeySet,
                        IdentityHashMap::new,
                        WeakHashMap::new,
                        Hashtable::new,
                        Properties::new)
                .forEach(CollectionKind::plain);
        CollectionKind list = ALL.get(ArrayList.class);
        CollectionKind set = plain(LinkedHashSet::new);
        CollectionKind map = plain(LinkedHashMap::new);
        CollectionKind sortedSet = sorted(TreeSet::new);
        CollectionKind sortedMap = sorted(TreeMap::new);
        sorted(ConcurrentSkipListSet::new);
        sorted(ConcurrentSkipListMap::new);
        sorted(PriorityQueue::new);
        add(HashSet.class, Setting.NONE, (none, keys) -> new HashSet<>(tableFor(keys)), set);
        add(HashMap.class, Setting.NONE, (none, keys) -> new HashMap<>(tableFor(keys)), map);
        add(EnumSet.class, Setting.CONSTANT, (constant, keys) -> emptyOfEnum(constant, false), null);
        add(EnumMap.class, Setting.CONSTANT, (constant, keys) -> emptyOfEnum(constant, true), null);
        add(LinkedBlockingQueue.class, Setting.CAPACITY, (most, all) -> new LinkedBlockingQueue<>(number(most)), null);
        add(LinkedBlockingDeque.class, Setting.CAPACITY, (most, all) -> new LinkedBlockingDeque<>(number(most)), null);

        from(list, "unmodifiableList", (List<?> it) -> Collections.unmodifiableList(it), 0, null);
        from(
                ALL.get(LinkedList.class),
                "unmodifiableLinkedList",
                (List<?> it) -> Collections.unmodifiableList(it),
                0,
                null);
        from(list, "unmodifiableCollection", (List<?> it) -> Collections.unmodifiableCollection(it), 0, null);
        from(list, "synchronizedList", (List<?> it) -> Collections.synchronizedList(it), 0, null);
        from(list, "asList", (List<?> it) -> Arrays.asList(it.toArray()), 0, null);
        from(list, "emptyList", it -> Collections.emptyList(), 0, null);
        from(list, "singletonList", (List<?> it) -> Collections.singletonList(it.get(0)), 1, null);
        from(list, "List12", (List<?> it) -> List.copyOf(it), 1, null);
        from(list, "ListN", (List<?> it) -> it.stream().toList(), 0, null);

        CollectionKind fixedSet = from(set, "unmodifiableSet", (Set<?> it) -> Collections.unmodifiableSet(it), 0, null);
        from(set, "synchronizedSet", (Set<?> it) -> Collections.synchronizedSet(it), 0, null);
        from(set, "emptySet", it -> Collections.emptySet(), 0, null);
        from(
                set,
                "singleton",
                (Set<?> it) -> Collections.singleton(it.iterator().next()),
                1,
                fixedSet);
        from(set, "Set12", (Set<?> it) -> Set.of(it.toArray()), 1, fixedSet);
        from(set, "SetN", (Set<?> it) -> Set.of(it.toArray()), 0, fixedSet);
        from(sortedSet, "unmodifiableSortedSet", (TreeSet<?> it) -> Collections.unmodifiableSortedSet(it), 0, null);
        from(
                sortedSet,
                "unmodifiableNavigableSet",
                (TreeSet<?> it) -> Collections.unmodifiableNavigableSet(it),
                0,
                null);

        CollectionKind fixedMap =
                from(map, "unmodifiableMap", (Map<?, ?> it) -> Collections.unmodifiableMap(it), 0, null);
        from(map, "synchronizedMap", (Map<?, ?> it) -> Collections.synchronizedMap(it), 0, null);
        from(map, "emptyMap", it -> Collections.emptyMap(), 0, null);
        from(map, "singletonMap", CollectionKind::singletonMap, 1, fixedMap);
        from(map, "Map1", (Map<?, ?> it) -> Map.copyOf(it), 1, fixedMap);
        from(map, "MapN", (Map<?, ?> it) -> Map.copyOf(it), 0, fixedMap);
        from(sortedMap, "unmodifiableSortedMap", (TreeMap<?, ?> it) -> Collections.unmodifiableSortedMap(it), 0, null);
        from(
                sortedMap,
                "unmodifiableNavigableMap",
                (TreeMap<?, ?> it) -> Collections.unmodifiableNavigableMap(it),
                0,
                null);
    }

    static @Nullable CollectionKind of(Class<?> type) {
        return ALL.get(type);
    }

    static Set<Class<?>> classes() {
        return ALL.keySet();
    }

    /**
     * The class that arrives in place of a view, such as {@code subList}, {@code keySet} or a collection of Hibernate or Kotlin.
     *
     * @return null if this is no view
     */
    static @Nullable Class<?> inPlaceOf(Class<?> type) {
        if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
            return null;
        } else if (type.isAnonymousClass()
                && ALL.containsKey(type.getSuperclass())
                && Arrays.stream(type.getDeclaredFields()).allMatch(it -> it.isSynthetic())
                && Arrays.stream(type.getDeclaredMethods()).allMatch(it -> it.isSynthetic())) {
            return type.getSuperclass(); // new HashMap<>() {{ put(…); }}
        } else if (!isInternal(type)) {
            return null;
        } else if (Map.class.isAssignableFrom(type)) {
            return SortedMap.class.isAssignableFrom(type) ? TreeMap.class : LinkedHashMap.class;
        } else if (EnumSet.class.isAssignableFrom(type)) {
            return EnumSet.class;
        } else if (Set.class.isAssignableFrom(type)) {
            return SortedSet.class.isAssignableFrom(type) ? TreeSet.class : LinkedHashSet.class;
        }
        return Queue.class.isAssignableFrom(type) ? LinkedList.class : ArrayList.class;
    }

    /** Whether an application knows this class of a library only by its supertypes. */
    static boolean isInternal(Class<?> type) {
        String name = type.getName();
        return Modifier.isPublic(type.getModifiers())
                ? WITH_PUBLIC_VIEWS.stream().anyMatch(name::startsWith)
                : KnownClasses.isOfJava(type)
                        || Stream.concat(WITH_VIEWS.stream(), WITH_PUBLIC_VIEWS.stream())
                                .anyMatch(name::startsWith);
    }

    boolean isMap() {
        return Map.class.isAssignableFrom(type);
    }

    /** Whether it hashes or compares what is added to it. */
    boolean looksIntoKeys() {
        return isMap() || Set.class.isAssignableFrom(type) || setting == Setting.COMPARATOR;
    }

    private static CollectionKind plain(Supplier<Object> empty) {
        return add(empty.get().getClass(), Setting.NONE, (none, keys) -> empty.get(), null);
    }

    @SuppressWarnings("unchecked") // it compared the same elements at the sender
    private static CollectionKind sorted(Function<@Nullable Comparator<Object>, Object> empty) {
        return add(
                empty.apply(null).getClass(),
                Setting.COMPARATOR,
                (order, keys) -> empty.apply((Comparator<Object>) order),
                null);
    }

    private static CollectionKind add(
            Class<?> type,
            Setting setting,
            BiFunction<@Nullable Object, List<@Nullable Object>, Object> empty,
            @Nullable CollectionKind inOrder) {
        CollectionKind kind = new CollectionKind(type.getSimpleName(), type, setting, empty, it -> it, inOrder);
        ALL.put(type, kind);
        return kind;
    }

    /** Adds a view or copy of the base. A sample of this size has its class. */
    @SuppressWarnings("unchecked") // C is the class of the base
    private static <C> CollectionKind from(
            @Nullable CollectionKind base,
            String name,
            Function<C, Object> finish,
            int size,
            @Nullable CollectionKind inOrder) {
        Object sample = Objects.requireNonNull(base).empty.apply(null, List.of());
        List<@Nullable Object> elements = Collections.nCopies(size, "");
        CollectionCodec.fill(sample, elements, elements);
        Class<?> type = finish.apply((C) sample).getClass();
        CollectionKind kind =
                new CollectionKind(name, type, base.setting, base.empty, it -> finish.apply((C) it), inOrder);
        ALL.put(type, kind);
        return kind;
    }

    private static Object singletonMap(Map<?, ?> one) {
        Map.Entry<?, ?> entry = one.entrySet().iterator().next();
        return Collections.singletonMap(entry.getKey(), entry.getValue());
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the enum is known only now
    private static Object emptyOfEnum(@Nullable Object constant, boolean isMap) {
        if (!(constant instanceof Enum<?> any)) {
            throw new ValueRefusal("does not say which enum it is for");
        }
        return isMap ? new EnumMap(any.getDeclaringClass()) : EnumSet.noneOf((Class) any.getDeclaringClass());
    }

    private static int number(@Nullable Object capacity) {
        return capacity instanceof Integer it ? it : 0;
    }

    /**
     * The capacity with which a {@code HashMap} is likely to iterate these keys in this order: it goes through its table from the
     * start. A wrong guess costs only the class, since the order is verified.
     */
    private static int tableFor(List<@Nullable Object> keys) {
        int usual = 16;
        int least = Integer.highestOneBit(Math.max(1, (keys.size() * 4 + 2) / 3) * 2 - 1);
        int[] hashes = new int[keys.size()];
        for (int i = 0; i < hashes.length; i++) {
            int hash = Objects.hashCode(keys.get(i));
            hashes[i] = hash ^ (hash >>> 16);
        }
        if (least <= usual && ascend(hashes, usual)) {
            return usual;
        }
        for (int size = least; size <= SPARSEST * least; size *= 2) {
            if (ascend(hashes, size)) {
                return size;
            }
        }
        return least;
    }

    private static boolean ascend(int[] hashes, int tableSize) {
        for (int i = 1; i < hashes.length; i++) {
            if ((hashes[i - 1] & (tableSize - 1)) > (hashes[i] & (tableSize - 1))) {
                return false;
            }
        }
        return true;
    }
}

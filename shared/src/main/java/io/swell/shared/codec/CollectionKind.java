package io.swell.shared.codec;

import java.lang.reflect.Constructor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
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
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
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
@SuppressWarnings({"JdkObsolete", "ReferenceEquality"}) // applications use them
record CollectionKind(
        String name,
        Class<?> type,
        CollectionSetting setting,
        BiFunction<@Nullable Object, List<@Nullable Object>, Object> empty,
        Function<Object, Object> finish,
        @Nullable CollectionKind inOrder) {

    /** Limits the search for the size of a hash table. */
    private static final int SPARSEST = 64;

    private static final Map<Class<?>, CollectionKind> ALL = new LinkedHashMap<>();

    @SuppressWarnings("UnnecessaryLambda") // isFromList compares its identity
    private static final BiFunction<@Nullable Object, List<@Nullable Object>, Object> EMPTY_LIST =
            (_, elements) -> new ArrayList<>();

    static {
        Stream.<Supplier<Object>>of(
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
                        Hashtable::new)
                .forEach(CollectionKind::plain);
        CollectionKind list = add(ArrayList.class, CollectionSetting.NONE, EMPTY_LIST, null);
        CollectionKind set = plain(LinkedHashSet::new);
        CollectionKind map = add(
                LinkedHashMap.class,
                CollectionSetting.ACCESS_ORDER,
                (byAccess, keys) -> new LinkedHashMap<>(16, 0.75f, byAccess != null),
                null);
        add(
                Properties.class,
                CollectionSetting.DEFAULTS,
                (defaults, keys) -> new Properties((Properties) defaults),
                null);
        CollectionKind ordered =
                new CollectionKind("", LinkedHashMap.class, CollectionSetting.NONE, map.empty, it -> it, null);
        CollectionKind behindSet = behindView(LinkedHashSet::new, TreeSet::new);
        CollectionKind behindMap = behindView(LinkedHashMap::new, TreeMap::new);
        CollectionKind sortedSet = sorted(TreeSet::new);
        CollectionKind sortedMap = sorted(TreeMap::new);
        sorted(ConcurrentSkipListSet::new);
        sorted(ConcurrentSkipListMap::new);
        sorted(PriorityQueue::new);
        sorted(order -> new PriorityBlockingQueue<>(1, order));
        add(
                ArrayBlockingQueue.class,
                CollectionSetting.CAPACITY,
                (most, all) -> new ArrayBlockingQueue<>(number(most)),
                null);
        add(HashSet.class, CollectionSetting.NONE, (_, keys) -> new HashSet<>(tableFor(keys)), set);
        add(HashMap.class, CollectionSetting.NONE, (_, keys) -> new HashMap<>(tableFor(keys)), map);
        add(EnumSet.class, CollectionSetting.CONSTANT, (constant, keys) -> emptyOfEnum(constant, false), null);
        add(EnumMap.class, CollectionSetting.CONSTANT, (constant, keys) -> emptyOfEnum(constant, true), null);
        add(
                LinkedBlockingQueue.class,
                CollectionSetting.CAPACITY,
                (most, all) -> new LinkedBlockingQueue<>(number(most)),
                null);
        add(
                LinkedBlockingDeque.class,
                CollectionSetting.CAPACITY,
                (most, all) -> new LinkedBlockingDeque<>(number(most)),
                null);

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
        from(list, "emptyList", _ -> Collections.emptyList(), 0, null);
        from(list, "singletonList", (List<?> it) -> Collections.singletonList(it.getFirst()), 1, null);
        from(list, "List12", (List<?> it) -> List.copyOf(it), 1, null);
        from(list, "ListN", (List<?> it) -> it.stream().toList(), 0, null);

        CollectionKind fixedSet =
                from(behindSet, "unmodifiableSet", (Set<?> it) -> Collections.unmodifiableSet(it), 0, null);
        from(behindSet, "synchronizedSet", (Set<?> it) -> Collections.synchronizedSet(it), 0, null);
        from(set, "emptySet", _ -> Collections.emptySet(), 0, null);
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
                from(behindMap, "unmodifiableMap", (Map<?, ?> it) -> Collections.unmodifiableMap(it), 0, null);
        from(behindMap, "synchronizedMap", (Map<?, ?> it) -> Collections.synchronizedMap(it), 0, null);
        from(ordered, "emptyMap", _ -> Collections.emptyMap(), 0, null);
        from(ordered, "singletonMap", CollectionKind::singletonMap, 1, fixedMap);
        from(ordered, "Map1", (Map<?, ?> it) -> Map.copyOf(it), 1, fixedMap);
        from(ordered, "MapN", (Map<?, ?> it) -> Map.copyOf(it), 0, fixedMap);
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

    /** For a collection of a library that is created empty and then gets its elements. */
    static CollectionKind filling(Constructor<?> empty) {
        Class<?> type = empty.getDeclaringClass();
        return new CollectionKind(
                type.getName(), type, CollectionSetting.NONE, (_, keys) -> Creators.createEmpty(empty), it -> it, null);
    }

    /** Whether {@code finish} takes any {@code ArrayList} of the elements. */
    boolean isFromList() {
        return empty == EMPTY_LIST;
    }

    boolean isMap() {
        return Map.class.isAssignableFrom(type);
    }

    /** Whether it hashes or compares what is added to it. */
    boolean looksIntoKeys() {
        return isMap() || Set.class.isAssignableFrom(type) || setting == CollectionSetting.COMPARATOR;
    }

    private static CollectionKind plain(Supplier<Object> empty) {
        return add(empty.get().getClass(), CollectionSetting.NONE, (_, keys) -> empty.get(), null);
    }

    @SuppressWarnings("unchecked") // it compared the same elements at the sender
    private static CollectionKind sorted(Function<@Nullable Comparator<Object>, Object> empty) {
        return add(
                empty.apply(null).getClass(),
                CollectionSetting.COMPARATOR,
                (order, keys) -> empty.apply((Comparator<Object>) order),
                null);
    }

    /** The base of a view, which is sorted if the original was. */
    @SuppressWarnings("unchecked") // it compared the same elements at the sender
    private static CollectionKind behindView(Supplier<Object> inOrder, Function<Comparator<Object>, Object> sorted) {
        return new CollectionKind(
                "",
                inOrder.get().getClass(),
                CollectionSetting.COMPARATOR_BEHIND,
                (order, keys) -> order == null ? inOrder.get() : sorted.apply((Comparator<Object>) order),
                it -> it,
                null);
    }

    private static CollectionKind add(
            Class<?> type,
            CollectionSetting setting,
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

package io.swell.shared.codec;

import com.google.common.base.Optional;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.BoundType;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import com.google.common.collect.SortedMultiset;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import com.google.common.collect.TreeMultimap;
import com.google.common.collect.TreeMultiset;
import io.swell.shared.codec.Conversion.Content;
import io.swell.value.ValueTypes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends Guava's collections with their classes, order and comparators. Loaded only if the application has Guava. */
@SuppressWarnings({"unchecked", "rawtypes"}) // class literals have no type arguments
final class GuavaConversions {

    /** Here and below, the orders are the comparators of a sorted collection. */
    private record Counts<E>(List<E> elements, int[] counts, List<Comparator<?>> orders) {
        static Counts of(Multiset<?> all) {
            return new Counts<>(
                    new ArrayList<>(all.elementSet()),
                    all.entrySet().stream().mapToInt(Multiset.Entry::getCount).toArray(),
                    all instanceof SortedMultiset<?> sorted ? List.of(sorted.comparator()) : List.of());
        }

        <M extends Multiset<E>> M into(M empty) {
            for (int i = 0; i < counts.length; i++) {
                empty.add(elements.get(i), counts[i]);
            }
            return empty;
        }
    }

    private record Pairs<K, V>(List<K> keys, List<V> values, List<Comparator<?>> orders) {
        static Pairs of(Multimap<?, ?> all) {
            Pairs pairs = new Pairs<>(
                    new ArrayList<>(),
                    new ArrayList<>(),
                    all instanceof TreeMultimap<?, ?> sorted
                            ? List.of(sorted.keySet().comparator(), sorted.valueComparator())
                            : List.of());
            for (Map.Entry<?, ?> entry : all.entries()) {
                pairs.keys.add(entry.getKey());
                pairs.values.add(entry.getValue());
            }
            return pairs;
        }

        <M extends Multimap<K, V>> M into(M empty) {
            for (int i = 0; i < keys.size(); i++) {
                empty.put(keys.get(i), values.get(i));
            }
            return empty;
        }
    }

    private record Cells<R, C, V>(List<R> rows, List<C> columns, List<V> values, List<Comparator<?>> orders) {
        @SuppressWarnings("deprecation") // columnComparator has no successor
        static Cells of(Table<?, ?, ?> all) {
            Cells cells = new Cells<>(
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    all instanceof TreeBasedTable<?, ?, ?> sorted
                            ? List.of(sorted.rowKeySet().comparator(), sorted.columnComparator())
                            : List.of());
            for (Table.Cell<?, ?, ?> cell : all.cellSet()) {
                cells.rows.add(cell.getRowKey());
                cells.columns.add(cell.getColumnKey());
                cells.values.add(cell.getValue());
            }
            return cells;
        }

        <T extends Table<R, C, V>> T into(T empty) {
            for (int i = 0; i < rows.size(); i++) {
                empty.put(rows.get(i), columns.get(i), values.get(i));
            }
            return empty;
        }

        ImmutableTable<R, C, V> immutable() {
            ImmutableTable.Builder<R, C, V> table = ImmutableTable.builder();
            for (int i = 0; i < rows.size(); i++) {
                table.put(rows.get(i), columns.get(i), values.get(i));
            }
            return table.build();
        }
    }

    /** A bound is null if there is none. */
    private record Bounds<C>(
            @Nullable C lower,
            boolean containsLower,
            @Nullable C upper,
            boolean containsUpper) {
        static Bounds of(Range<?> range) {
            return new Bounds<>(
                    range.hasLowerBound() ? range.lowerEndpoint() : null,
                    range.hasLowerBound() && range.lowerBoundType() == BoundType.CLOSED,
                    range.hasUpperBound() ? range.upperEndpoint() : null,
                    range.hasUpperBound() && range.upperBoundType() == BoundType.CLOSED);
        }

        Range range() {
            Range above = lower == null
                    ? Range.all()
                    : Range.downTo((Comparable) lower, containsLower ? BoundType.CLOSED : BoundType.OPEN);
            return upper == null
                    ? above
                    : above.intersection(
                            Range.upTo((Comparable) upper, containsUpper ? BoundType.CLOSED : BoundType.OPEN));
        }
    }

    private GuavaConversions() {}

    static void register(ValueTypes types) {
        Function<Collection, List> list = ArrayList::new;
        Function<Map, LinkedHashMap> map = LinkedHashMap::new;
        types.convert(ImmutableList.class, List.class, list, it -> ImmutableList.copyOf(it));
        types.convert(ImmutableSet.class, List.class, list, it -> ImmutableSet.copyOf(it));
        types.convert(
                ImmutableSortedSet.class, TreeSet.class, it -> new TreeSet<>(it), ImmutableSortedSet::copyOfSorted);
        types.convert(ImmutableMap.class, LinkedHashMap.class, map, it -> ImmutableMap.copyOf(it));
        types.convert(
                ImmutableSortedMap.class, TreeMap.class, it -> new TreeMap<>(it), ImmutableSortedMap::copyOfSorted);
        types.convert(ImmutableBiMap.class, LinkedHashMap.class, map, it -> ImmutableBiMap.copyOf(it));
        types.convert(HashBiMap.class, LinkedHashMap.class, map, it -> HashBiMap.create(it));

        types.convert(
                HashMultiset.class, Counts.class, Counts::of, it -> (HashMultiset) it.into(HashMultiset.create()));
        types.convert(LinkedHashMultiset.class, Counts.class, Counts::of, it ->
                (LinkedHashMultiset) it.into(LinkedHashMultiset.create()));
        types.convert(TreeMultiset.class, Counts.class, Counts::of, GuavaConversions::sorted);
        types.convert(
                ImmutableMultiset.class,
                Counts.class,
                Counts::of,
                it -> ImmutableMultiset.copyOf(it.into(LinkedHashMultiset.create())));
        types.convert(
                ImmutableSortedMultiset.class,
                Counts.class,
                Counts::of,
                it -> ImmutableSortedMultiset.copyOfSorted(sorted(it)));

        types.convert(ArrayListMultimap.class, Pairs.class, Pairs::of, it ->
                (ArrayListMultimap) it.into(ArrayListMultimap.create()));
        types.convert(LinkedListMultimap.class, Pairs.class, Pairs::of, it ->
                (LinkedListMultimap) it.into(LinkedListMultimap.create()));
        types.convert(HashMultimap.class, Pairs.class, Pairs::of, it -> (HashMultimap) it.into(HashMultimap.create()));
        types.convert(LinkedHashMultimap.class, Pairs.class, Pairs::of, it ->
                (LinkedHashMultimap) it.into(LinkedHashMultimap.create()));
        types.convert(TreeMultimap.class, Pairs.class, Pairs::of, it ->
                (TreeMultimap) it.into(TreeMultimap.create(order(it.orders, 0), order(it.orders, 1))));
        types.convert(
                ImmutableListMultimap.class,
                Pairs.class,
                Pairs::of,
                it -> ImmutableListMultimap.copyOf(it.into(LinkedListMultimap.create())));
        types.convert(
                ImmutableSetMultimap.class,
                Pairs.class,
                Pairs::of,
                it -> ImmutableSetMultimap.copyOf(it.into(LinkedListMultimap.create())));

        types.convert(
                HashBasedTable.class, Cells.class, Cells::of, it -> (HashBasedTable) it.into(HashBasedTable.create()));
        types.convert(TreeBasedTable.class, Cells.class, Cells::of, it ->
                (TreeBasedTable) it.into(TreeBasedTable.create(order(it.orders, 0), order(it.orders, 1))));
        types.convert(ImmutableTable.class, Cells.class, Cells::of, Cells::immutable);

        types.convert(
                Optional.class, Content.class, it -> new Content<>(it.orNull()), it -> Optional.fromNullable(it.of()));
        types.convert(Range.class, Bounds.class, Bounds::of, Bounds::range);
        BuiltInConversions.constant(types, ImmutableListMultimap.of());
        BuiltInConversions.constant(types, ImmutableSetMultimap.of());
        BuiltInConversions.constant(types, Ordering.natural());
        BuiltInConversions.constant(types, Ordering.natural().reverse());
    }

    private static TreeMultiset sorted(Counts counts) {
        return (TreeMultiset) counts.into(TreeMultiset.create(order(counts.orders, 0)));
    }

    private static Comparator order(List<Comparator<?>> orders, int index) {
        return orders.get(index);
    }
}

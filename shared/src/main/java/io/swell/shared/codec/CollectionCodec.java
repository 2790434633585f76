package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the JDK's collections and maps, as an array of their {@link CollectionSetting}, if the class has one, and the elements or
 * each key and value.
 */
final class CollectionCodec implements Codec, Contents {

    /** What was read. The elements of a collection are its keys. */
    record Entries(List<@Nullable Object> keys, List<@Nullable Object> values, boolean areIncomplete) {}

    private final CollectionKind kind;
    private final boolean isMap;
    private final TypeCodec keys;
    private final TypeCodec values;
    private final TypeCodec setting;
    private final List<String> fieldNames;

    CollectionCodec(CollectionKind kind, JavaType type, ValueCodecs codecs) {
        Class<?> generic = kind.isMap() ? Map.class : Iterable.class;
        JavaType parent = type.findSuperType(generic);
        this.kind = kind;
        this.fieldNames = kind.setting() == CollectionSetting.NONE
                ? List.of()
                : List.of(kind.setting().name());
        this.isMap = kind.isMap();
        this.keys = codecs.of((parent == null ? type : parent).containedTypeOrUnknown(0));
        this.values = codecs.of((parent == null ? type : parent).containedTypeOrUnknown(1));
        this.setting = kind.setting() == CollectionSetting.CONSTANT
                ? keys
                : codecs.of(kind.setting().type());
    }

    CollectionKind kind() {
        return kind;
    }

    @Override
    public Shape shape() {
        return isMap ? Shape.MAP : Shape.LIST;
    }

    @Override
    public List<String> fieldNames() {
        return fieldNames;
    }

    @Override
    public List<Part> parts() {
        return kind.isMap() ? List.of(new Part("", keys), new Part("[]", values)) : List.of(new Part("[]", keys));
    }

    @Override
    public void write(Object value, ValueWriter out) throws IOException {
        if (value.getClass() != kind.type()) {
            HibernateProxies.requireLoaded(value);
        }
        out.enter(value, ValueWriter.Created.AS_CONTAINER);
        Object given = null;
        if (kind.setting() != CollectionSetting.NONE) {
            given = settingOf(value);
            writeSetting(given, out);
        }
        if (value.getClass() != kind.type() || kind.setting() == CollectionSetting.COMPARATOR_BEHIND) {
            requireSameLookUp(value, given);
        }
        writeEntries(value, out);
        out.wire().endList();
        out.leave();
    }

    @Override
    public void inspect(Object value, ValueWriter out) throws IOException {
        HibernateProxies.requireLoaded(value);
        if (!Inspection.isPlainCollection(value)) {
            out.passOver(value);
            return;
        }
        out.enter(value, ValueWriter.Created.AS_CONTAINER);
        if (kind.setting() == CollectionSetting.COMPARATOR) {
            writeSetting(settingOf(value), out);
        }
        writeEntries(value, out);
        out.wire().endList();
        out.leave();
    }

    private void writeSetting(@Nullable Object given, ValueWriter out) {
        if (given instanceof Comparator && given.getClass().isHidden()) {
            throw new ValueRefusal(
                    "is sorted by a lambda, which another process cannot find; use the natural order or its reverse,"
                            + " an enum that implements Comparator, or a LinkedHashMap or a list, which keep the order");
        }
        try {
            setting.write(given, out);
        } catch (ValueRefusal e) {
            throw e.in(given instanceof Comparator ? ".comparator" : "");
        }
    }

    /** For a view, or a collection of another class, whose elements arrive in a hash table. */
    private void requireSameLookUp(Object collection, @Nullable Object given) {
        if ((collection instanceof Map || collection instanceof Set)
                && kind.setting() != CollectionSetting.COMPARATOR
                && !(given instanceof Comparator)) {
            OtherCollections.requireExactKeys(collection);
        }
    }

    @Nullable
    Object settingOf(Object collection) {
        Object given = kind.setting().of(collection);
        if (given != null || kind.setting() != CollectionSetting.CONSTANT) {
            return given;
        }
        Object[] declared = keys.boxed().getEnumConstants();
        if (declared == null || declared.length == 0) {
            throw ValueRefusal.of(kind.type(), "it is empty, so its enum is not known; declare the type of its keys");
        }
        return declared[0];
    }

    void writeEntries(Object collection, ValueWriter out) {
        if (!isMap) {
            ArrayCodec.writeAll((Iterable<?>) collection, keys, out);
            return;
        }
        int index = 0;
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) collection).entrySet()) {
            String part = ".key";
            try {
                keys.write(entry.getKey(), out);
                part = "";
                values.write(entry.getValue(), out);
            } catch (ValueRefusal e) {
                throw e.in("[" + index + "]" + part); // the key itself may be personal data, and this is logged
            }
            index++;
        }
    }

    @Override
    public Object read(ValueReader in) throws IOException {
        in.expect(Token.LIST, kind.type());
        Object given = readSetting(in);
        if (kind.type() == ArrayBlockingQueue.class && given instanceof Integer capacity) {
            in.allocate(capacity);
        }
        Entries entries = readEntries(in);
        if (entries.areIncomplete) {
            CollectionKind later = Objects.requireNonNullElse(kind.inOrder(), kind);
            Object empty = later.empty().apply(given, List.of());
            in.fillLater(filling(empty, entries));
            return later.finish().apply(empty);
        }
        return createInOrder(given, entries);
    }

    private Object createInOrder(@Nullable Object given, Entries entries) {
        CollectionKind inOrder = kind.inOrder();
        Object result = create(kind, given, entries);
        return inOrder == null || hasOrder(result, entries) ? result : create(inOrder, given, entries);
    }

    @Override
    public TypeCodec codecOfEntry(int index) {
        return isMap && index % 2 == 1 ? values : keys;
    }

    @Override
    public @Nullable Object[] of(Object value) {
        if (value instanceof Collection<?> collection) {
            return collection.toArray();
        }
        List<@Nullable Object> all = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, mapped) -> Collections.addAll(all, key, mapped));
        }
        return all.toArray(); // a mere Iterable may not give its elements twice
    }

    @Override
    public Object with(Object copy, @Nullable Object[] content) {
        return createInOrder(kind.setting() == CollectionSetting.NONE ? null : settingOf(copy), entriesOf(content));
    }

    Entries entriesOf(@Nullable Object[] content) {
        Entries entries = new Entries(new ArrayList<>(), new ArrayList<>(), false);
        for (int i = 0; i < content.length; i++) {
            (isMap && i % 2 == 1 ? entries.values : entries.keys).add(content[i]);
        }
        return entries;
    }

    private @Nullable Object readSetting(ValueReader in) throws IOException {
        Kind sent = in.wire().kind();
        if (sent != null && !sent.fields().equals(fieldNames)) {
            skipSetting(in);
            return null;
        }
        return fieldNames.isEmpty() ? null : in.next(setting);
    }

    /** For a sender that declares another kind of collection. */
    static void skipSetting(ValueReader in) throws IOException {
        Kind sent = in.wire().kind();
        if (sent != null && !sent.fields().isEmpty()) {
            in.wire().next();
            in.wire().skip();
        }
    }

    /** To the end of the array. */
    Entries readEntries(ValueReader in) throws IOException {
        int references = in.referencesInCycles();
        if (!isMap) {
            List<@Nullable Object> elements = ArrayCodec.readAll(keys, in);
            return new Entries(
                    elements,
                    List.of(),
                    in.isInCycle() && in.referencesInCycles() > references && kind.looksIntoKeys());
        }
        List<@Nullable Object> allKeys = new ArrayList<>();
        List<@Nullable Object> allValues = new ArrayList<>();
        boolean areIncomplete = false;
        try {
            while (in.hasElement()) {
                references = in.referencesInCycles();
                allKeys.add(keys.read(in));
                areIncomplete |= in.isInCycle() && in.referencesInCycles() > references;
                allValues.add(in.next(values));
            }
        } catch (ValueRefusal e) {
            throw e.in("[" + allValues.size() + "]");
        }
        return new Entries(allKeys, allValues, areIncomplete);
    }

    private static Object create(CollectionKind kind, @Nullable Object setting, Entries entries) {
        if (kind.isFromList()) {
            return kind.finish().apply(entries.keys);
        }
        Object filled = kind.empty().apply(setting, entries.keys);
        fill(filled, entries.keys, entries.values);
        if (keysOf(filled).size() != entries.keys.size()) {
            throw new ValueRefusal("would lose elements, since some of them are equal in this process; send a list");
        }
        return kind.finish().apply(filled);
    }

    static ValueReader.Filling filling(Object collection, Entries entries) {
        return new ValueReader.Filling() {
            @Override
            public void fill() {
                keysOf(collection).clear();
                CollectionCodec.fill(collection, entries.keys, entries.values);
            }

            @Override
            public void verify() {
                Collection<?> present = keysOf(collection);
                if (present.size() != entries.keys.size()
                        || (present instanceof Set && !present.containsAll(entries.keys))) {
                    throw new ValueRefusal(
                            "has a cycle through a " + collection.getClass().getName()
                                    + " whose keys depend on that cycle; send a list, or an id in place of the reference back");
                }
            }
        };
    }

    @SuppressWarnings("unchecked") // the codecs have checked the classes
    static void fill(Object empty, List<@Nullable Object> keys, List<@Nullable Object> values) {
        if (empty instanceof Map) {
            for (int i = 0; i < keys.size(); i++) {
                ((Map<@Nullable Object, @Nullable Object>) empty).put(keys.get(i), values.get(i));
            }
        } else {
            ((Collection<@Nullable Object>) empty).addAll(keys);
        }
    }

    static Collection<?> keysOf(Object collection) {
        return collection instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) collection;
    }

    /** Whether it has exactly these entries. A hash table of a subclass may have them in another order. */
    static boolean holds(Object collection, Entries entries) {
        if (keysOf(collection).size() != entries.keys.size()) {
            return false;
        } else if (collection instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> given = new HashMap<>();
            fill(given, entries.keys, entries.values);
            return given.equals(new HashMap<>(map));
        }
        return collection instanceof Set<?> set
                ? new HashSet<>(set).containsAll(entries.keys)
                : entries.keys.equals(new ArrayList<>(keysOf(collection)));
    }

    @SuppressWarnings("ReferenceEquality") // they are the objects that were added
    private static boolean hasOrder(Object collection, Entries entries) {
        Iterator<?> present = keysOf(collection).iterator();
        for (Object key : entries.keys) {
            if (present.next() != key) {
                return false;
            }
        }
        return true;
    }
}

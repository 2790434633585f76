package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import io.swell.shared.codec.wire.Kind;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a class or record that are serialized. They are sent with their names, so that two versions of a class may have
 * different ones.
 */
final class SentFields {

    /** In place of the value of a field that was not sent. */
    static final Object ABSENT = new Object();

    /** Follows the fields if the class extends a collection of the JDK. */
    static final String ELEMENTS = "[]";

    /** The place of {@link NamedConstants#FIELD}. */
    private static final int CONSTANT = -2;

    /** The place of each field that a sender lists; -1 for those that this version of the class does not have. */
    private record Layout(Kind sent, int[] places) {}

    private final Class<?> type;
    private final TypeCodec text;
    private final List<LibraryModule> modules;
    private volatile @Nullable List<LibraryModule.Defaults> defaults;
    private volatile @Nullable Layout latest;
    private final List<SentField> fields = new ArrayList<>();
    private final Map<String, Integer> places = new HashMap<>();

    SentFields(JavaType type, ValueCodecs codecs) {
        this.type = type.getRawClass();
        this.text = codecs.of(String.class);
        this.modules = codecs.classes().modules();
        for (Field field : SentField.fieldsOf(type.getRawClass())) {
            field.setAccessible(true);
            String name = places.containsKey(field.getName())
                    ? field.getDeclaringClass().getName() + "." + field.getName()
                    : field.getName();
            places.put(name, fields.size());
            fields.add(new SentField(field, name, type, codecs));
        }
        for (int i = 0; i < fields.size(); i++) {
            int place = i;
            fields.get(i).otherNames().forEach(name -> places.putIfAbsent(name, place));
        }
    }

    List<SentField> all() {
        return fields;
    }

    List<String> names() {
        return fields.stream().map(SentField::name).toList();
    }

    /** -1 if there is no such field. */
    int placeOf(String name) {
        return places.getOrDefault(name, -1);
    }

    List<Codec.Part> parts() {
        return fields.stream().flatMap(field -> field.asPart().stream()).toList();
    }

    /** Returns the fields whose values it has left out. */
    List<SentField> write(Object of, ValueWriter out) {
        List<SentField> leftOut = List.of();
        for (SentField field : fields) {
            if (!field.write(of, out)) {
                leftOut = Stream.concat(leftOut.stream(), Stream.of(field)).toList();
            }
        }
        return leftOut;
    }

    /** Follows the fields; null for an object that is no constant. */
    void writeConstant(@Nullable String name, ValueWriter out) {
        text.write(name, out);
    }

    /** An array for {@link #read}, in which all fields are {@link #ABSENT}. */
    @Nullable
    Object[] newValues() {
        @Nullable Object[] values = new Object[fields.size()];
        Arrays.fill(values, ABSENT);
        return values;
    }

    /**
     * Reads an object's fields into their places. Returns whether {@link #ELEMENTS} follow.
     *
     * @param constant gets its name, if it is one of the sender's {@link NamedConstants}
     */
    boolean read(ValueReader in, @Nullable Object[] values, Consumer<String> constant) throws IOException {
        Kind sent = Objects.requireNonNull(in.wire().kind());
        int[] order = layoutOf(sent).places;
        for (int place : order) {
            if (place != CONSTANT) {
                read(in, values, place);
            } else if (in.next(text) instanceof String name) {
                constant.accept(name);
            }
        }
        return order.length < sent.fields().size();
    }

    private void read(ValueReader in, @Nullable Object[] values, int place) throws IOException {
        if (place >= 0) {
            values[place] = fields.get(place).read(in);
        } else {
            in.wire().next();
            in.wire().skip();
        }
    }

    private Layout layoutOf(Kind sent) {
        Layout layout = latest;
        if (layout == null
                || (!layout.sent.equals(sent) && !layout.sent.fields().equals(sent.fields()))) {
            layout = new Layout(
                    sent,
                    sent.fields().stream()
                            .takeWhile(name -> !name.equals(ELEMENTS))
                            .mapToInt(name -> name.equals(NamedConstants.FIELD) ? CONSTANT : placeOf(name))
                            .toArray());
            latest = layout;
        }
        return layout;
    }

    static boolean lacksOne(@Nullable Object[] values) {
        for (Object value : values) {
            if (value == ABSENT) {
                return true;
            }
        }
        return false;
    }

    /** The values with the defaults that Scala, Kotlin or Lombok declare for missing ones. The same array if none is missing. */
    @Nullable
    Object[] withDefaults(@Nullable Object[] values) {
        if (!lacksOne(values) || defaults().isEmpty()) {
            return values;
        }
        @Nullable Object[] completed = values.clone();
        Map<String, @Nullable Object> byName = new HashMap<>();
        for (int place = 0; place < values.length; place++) {
            byName.put(fields.get(place).name(), argument(values, place));
        }
        try {
            for (LibraryModule.Defaults declared : defaults()) {
                declared.of(byName, missingIn(completed)).forEach((name, value) -> completed[placeOf(name)] = value);
            }
        } catch (ReflectiveOperationException e) {
            throw notCreated(e, values);
        }
        return completed;
    }

    private List<LibraryModule.Defaults> defaults() {
        List<LibraryModule.Defaults> known = defaults;
        if (known == null) {
            known = modules.stream().flatMap(it -> it.defaultsOf(type).stream()).toList();
            defaults = known;
        }
        return known;
    }

    private Set<String> missingIn(@Nullable Object[] values) {
        return IntStream.range(0, values.length)
                .filter(place -> values[place] == ABSENT)
                .mapToObj(place -> fields.get(place).name())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** For a constructor that has thrown. */
    ValueRefusal notCreated(ReflectiveOperationException failure, @Nullable Object[] values) {
        return ValueRefusal.because(
                failure,
                "created by the constructor of " + type.getSimpleName()
                        + (lacksOne(values)
                                ? " without " + String.join(", ", missingIn(values))
                                        + ", which the sender's version lacks"
                                : ""));
    }

    /** The value for a constructor's parameter. */
    @Nullable
    Object argument(@Nullable Object[] values, int place) {
        return values[place] == ABSENT ? fields.get(place).absent() : values[place];
    }

    /** The values of all fields, and then these entries. */
    @Nullable
    Object[] contentOf(Object owner, @Nullable Object... entries) {
        @Nullable Object[] content = new Object[fields.size() + entries.length];
        for (int place = 0; place < fields.size(); place++) {
            content[place] = fields.get(place).get(owner);
        }
        System.arraycopy(entries, 0, content, fields.size(), entries.length);
        return content;
    }
}

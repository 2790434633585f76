package io.swell.shared.codec;

import com.fasterxml.jackson.databind.JavaType;
import io.swell.shared.codec.Creators.Creator;
import io.swell.shared.codec.ValueWriter.Created;
import io.swell.shared.codec.wire.Kind;
import io.swell.shared.codec.wire.Kind.Shape;
import io.swell.shared.codec.wire.Token;
import io.swell.shared.codec.wire.ValueInput;
import java.io.Externalizable;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serializes ordinary classes field by field. Getters and setters are not called. Whichever constructor runs, the fields get the
 * sender's values afterwards.
 */
@SuppressWarnings("ReferenceEquality") // identity is meant
final class ObjectCodec implements Codec, Contents {

    private final Class<?> type;
    private final SentFields fields;
    private final SerialHooks hooks;
    private final @Nullable CollectionCodec elements;
    private final @Nullable NamedConstants constants;
    private final UnsentFields unsent;
    private final @Nullable Field signal;

    /** Creates the object before its fields are read; null if the creator must run. */
    private final @Nullable Constructor<?> empty;

    /** If it need not run, it gives the values of fields that the sender's version of the class does not have. */
    private final @Nullable Creator creator;

    private ObjectCodec(
            Class<?> type,
            SentFields fields,
            @Nullable CollectionCodec elements,
            @Nullable Constructor<?> empty,
            @Nullable Creator creator,
            ValueCodecs codecs) {
        this.type = type;
        this.hooks = SerialHooks.of(type);
        this.fields = fields;
        this.elements = elements;
        this.constants = elements == null ? NamedConstants.of(type) : null;
        this.empty = empty;
        this.creator = creator;
        this.unsent = new UnsentFields(type, fields, empty, creator, codecs);
        this.signal = SharedObjects.signalOf(type).orElse(null);
    }

    /** The codec of a concrete class outside the JDK, which may be a refusal. */
    static Codec of(JavaType type, ValueCodecs codecs) throws NoSuchMethodException {
        Class<?> raw = type.getRawClass();
        Class<?> base = SentField.baseOfJava(raw);
        CollectionKind kind = CollectionKind.of(base);
        SerialHooks hooks = SerialHooks.of(raw);
        boolean hasTransient = hooks.hasTransient();
        Optional<Constructor<?>> plain = Creators.withoutParameters(raw);
        if (kind == null && hasTransient && plain.isPresent() && canBeFilled(raw)) {
            return new CollectionCodec(CollectionKind.filling(plain.get()), type, codecs);
        } else if (hooks.needsReplacement()) {
            return hooks.replacement(codecs).codec(type, codecs);
        } else if (kind == null
                ? hasState(base)
                : Arrays.stream(base.getConstructors()).noneMatch(it -> it.getParameterCount() == 0)) {
            return new Refusing(
                    raw, "the fields of its superclass " + base.getName() + " cannot be read; " + Cures.CONVERT);
        } else if (hasTransient && SentField.ownClasses(raw).anyMatch(ObjectCodec::writesItself)) {
            return new Refusing(
                    raw, "it keeps its content in transient fields, which its own code writes; " + Cures.CONVERT);
        }
        if (kind == null && hasTransient && OtherCollections.isCollection(raw) && !hasPlaceForElements(raw)) {
            return new Refusing(raw, "it keeps its elements in transient fields; " + Cures.CONVERT);
        }
        SentFields fields = new SentFields(type, codecs);
        CollectionCodec elements = kind == null ? null : new CollectionCodec(kind, type, codecs);
        Optional<Creator> explicit = Creators.explicit(raw, fields);
        if (explicit.isPresent()) {
            return new ObjectCodec(raw, fields, elements, null, explicit.get(), codecs);
        } else if (plain.isPresent()) {
            return new ObjectCodec(raw, fields, elements, plain.get(), null, codecs);
        }
        Creator named = Creators.withNamedParameters(raw, fields).orElse(null);
        boolean needsConstructor = hasTransient && !hooks.restoresItself();
        if (named != null && (needsConstructor || fields.all().stream().anyMatch(SentField::isIgnoredInJson))) {
            return new ObjectCodec(raw, fields, elements, null, named, codecs);
        } else if (needsConstructor) {
            return new Refusing(
                    raw,
                    "it has transient fields, and no constructor that a receiver can call to set them; "
                            + Cures.changeOrConvert(
                                    raw, "add one without parameters, or compile it with javac -parameters"));
        }
        Constructor<?> ofJava = (kind == null ? Object.class : base).getConstructor();
        return new ObjectCodec(raw, fields, elements, Creators.runningOnly(ofJava, raw), named, codecs);
    }

    /** The transient fields of an abstract class of the JDK, such as {@code AbstractMap}, are caches. */
    private static boolean hasState(Class<?> ofJava) {
        return Stream.<Class<?>>iterate(ofJava, Objects::nonNull, Class::getSuperclass)
                .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .anyMatch(field -> !Modifier.isTransient(field.getModifiers())
                        || !Modifier.isAbstract(field.getDeclaringClass().getModifiers()));
    }

    /** Libraries keep their elements in transient fields. A comparator would not arrive with the elements. */
    private static boolean canBeFilled(Class<?> type) {
        return OtherCollections.isOnlyElements(type)
                && !SortedSet.class.isAssignableFrom(type)
                && !SortedMap.class.isAssignableFrom(type);
    }

    private static boolean hasPlaceForElements(Class<?> type) {
        return SentField.fieldsOf(type).stream()
                .map(Field::getType)
                .anyMatch(it -> it.isArray() || OtherCollections.isCollection(it));
    }

    private static boolean writesItself(Class<?> type) {
        return Externalizable.class.isAssignableFrom(type)
                || Arrays.stream(type.getDeclaredMethods())
                        .anyMatch(it -> it.getName().equals("writeObject") && Modifier.isPrivate(it.getModifiers()));
    }

    @Override
    public Shape shape() {
        return Shape.FIELDS;
    }

    @Override
    public List<String> fieldNames() {
        String last = constants != null ? NamedConstants.FIELD : elements != null ? SentFields.ELEMENTS : null;
        return Stream.concat(fields.names().stream(), Stream.ofNullable(last)).toList();
    }

    @Override
    public List<Part> parts() {
        return Stream.concat(fields.parts().stream(), elements == null ? Stream.empty() : elements.parts().stream())
                .toList();
    }

    @Override
    public void write(Object value, ValueWriter out) throws IOException {
        if (!out.beginObject(value, empty == null ? Created.FROM_PARTS : Created.FIRST)) {
            return;
        }
        List<SentField> leftOut = fields.write(value, out);
        if (out.onlyWhole()) {
            requireWhole(value, leftOut);
        }
        if (constants != null && !out.isInspecting()) {
            fields.writeConstant(constants.nameOf(value), out);
        }
        if (elements != null) {
            requireSameSetting(value, elements);
            Kind kind = new Kind(elements.shape(), true, "", List.of());
            out.beginKind(kind);
            out.enter(elements, Created.AS_CONTAINER);
            elements.writeEntries(value, out);
            out.wire().endList();
            out.leave();
            out.endKind(kind);
        }
        out.leave();
    }

    private void requireWhole(Object value, List<SentField> leftOut) throws IOException {
        if (signal != null) {
            throw new ValueRefusal(
                            "is volatile, and a copy would not be shared with the sender; send changes as messages")
                    .in("." + signal.getName());
        }
        unsent.requireSame(value, leftOut);
    }

    /** Only a constructor can set a comparator, a capacity, an access order or defaults. */
    private void requireSameSetting(Object value, CollectionCodec collection) {
        CollectionSetting setting = collection.kind().setting();
        Object given = collection.settingOf(value);
        if (setting == CollectionSetting.NONE || (setting == CollectionSetting.ACCESS_ORDER && given == null)) {
            return;
        }
        Object copy = empty == null ? null : Creators.createEmpty(empty);
        if (copy != null && setting == CollectionSetting.ACCESS_ORDER) { // only entries show it
            Map<?, ?> map = (Map<?, ?>) value;
            CollectionCodec.fill(copy, new ArrayList<>(map.keySet()), new ArrayList<>(map.values()));
        }
        if (!Objects.equals(given, copy == null ? null : collection.settingOf(copy))) {
            throw ValueRefusal.of(
                    type,
                    "no constructor without parameters gives it the same "
                            + setting.name().toLowerCase(Locale.ROOT).replace('_', ' ') + "; "
                            + Cures.changeOrConvert(type, "add one"));
        }
    }

    @Override
    public void inspect(Object value, ValueWriter out) throws IOException {
        if (elements == null) {
            write(value, out);
        } else {
            out.passOver(value);
        }
    }

    @Override
    public Object read(ValueReader in) throws IOException {
        int earlier = in.wire().reference();
        if (earlier != ValueInput.NONE) {
            Object known = in.known(earlier);
            return known == null ? in.skipped(earlier, this) : known;
        }
        in.expect(Token.FIELDS, type);
        int number = in.wire().numberOfObject();
        Object known = in.known(number);
        if (known != null) { // within an object that was skipped at first
            in.wire().skip();
            return known;
        }
        int mark = in.fillings();
        Object object = empty == null ? null : Creators.createEmpty(empty);
        if (object != null) {
            in.begin(number, object);
        }
        @Nullable Object[] sent = fields.newValues();
        List<String> constant = new ArrayList<>(0);
        boolean hasElements = fields.read(in, sent, constant::add);
        @Nullable Object[] values = fields.withDefaults(sent);
        if (object == null) {
            in.fillFrom(mark);
            object = Objects.requireNonNull(creator).create(values);
            in.begin(number, object);
        } else if (creator != null && SentFields.lacksOne(values)) {
            addInitialValues(values, creator);
        }
        setFields(object, values);
        if (hasElements) {
            readElements(object, values, in);
        }
        Object resolved = complete(object, values, in, mark);
        if (constants != null && !constant.isEmpty()) {
            resolved = constants.resolve(constant.getFirst(), resolved);
        }
        in.end(number, resolved);
        return resolved;
    }

    private Object complete(Object object, @Nullable Object[] values, ValueReader in, int mark) throws IOException {
        if (hooks.restoresItself()) {
            in.fillFrom(mark);
            hooks.restore(object, () -> setFields(object, values));
        }
        return hooks.resolve(object);
    }

    private void addInitialValues(@Nullable Object[] values, Creator initial) {
        Object sample = initial.create(values);
        for (int place = 0; place < values.length; place++) {
            if (values[place] == SentFields.ABSENT) {
                values[place] = fields.all().get(place).get(sample);
            }
        }
    }

    private void setFields(Object object, @Nullable Object[] values) {
        // A static method may return an object that others use too.
        boolean mayBeShared = empty == null && creator != null && creator.isStatic();
        for (int place = 0; place < values.length; place++) {
            SentField field = fields.all().get(place);
            if (values[place] == SentFields.ABSENT) {
                if (!mayBeShared && field.get(object) == null && !field.isIgnoredInJson()) {
                    field.set(object, field.absent());
                }
            } else if (!(mayBeShared && Objects.deepEquals(values[place], field.get(object)))) {
                field.set(object, values[place]);
            }
        }
    }

    /** The class's own {@code add} or {@code put} may need its fields, change them, or change the elements. */
    private void readElements(Object object, @Nullable Object[] values, ValueReader in) throws IOException {
        Token token = in.wire().next();
        Kind sent = in.wire().kind();
        if (elements == null || token != Token.LIST || (sent != null && sent.shape() != elements.shape())) {
            throw in.mismatch(type);
        }
        CollectionCodec.Entries entries = elements.readEntries(in);
        ValueReader.Filling filling = CollectionCodec.filling(object, entries);
        if (entries.areIncomplete()) {
            in.fillLater(filling);
            return;
        }
        filling.fill();
        setFields(object, values);
        if (!CollectionCodec.holds(object, entries)) {
            throw ValueRefusal.of(type, "its elements change when they are added again; " + Cures.CONVERT);
        }
    }

    @Override
    public List<SentField> fields() {
        return fields.all();
    }

    @Override
    public @Nullable TypeCodec codecOfEntry(int index) {
        return elements == null ? null : elements.codecOfEntry(index);
    }

    @Override
    public @Nullable Object[] of(Object value) {
        return elements == null ? fields.contentOf(value) : fields.contentOf(value, elements.of(value));
    }

    @Override
    public Object with(Object copy, @Nullable Object[] content) {
        int count = fields.all().size();
        if (elements != null) {
            CollectionCodec.filling(copy, elements.entriesOf(Arrays.copyOfRange(content, count, content.length)))
                    .fill();
        }
        setFields(copy, Arrays.copyOf(content, count));
        return copy;
    }
}

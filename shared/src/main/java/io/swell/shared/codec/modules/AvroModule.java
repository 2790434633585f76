package io.swell.shared.codec.modules;

import io.swell.shared.codec.Conversion;
import io.swell.shared.codec.LibraryModule;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericArray;
import org.apache.avro.generic.GenericData;
import org.apache.avro.util.Utf8;
import org.jspecify.annotations.Nullable;

/** Sends what Avro's readers create. Loaded only if the application has Avro. */
final class AvroModule implements LibraryModule {

    /** Not a record, so that a message has it once for all generic records with this schema. */
    private static final class SchemaText {
        private String json = "";
        private transient WeakReference<@Nullable Schema> original = new WeakReference<>(null);
        private transient @Nullable Schema parsed;

        Schema parse() {
            if (parsed == null) {
                parsed = new Schema.Parser().setValidateDefaults(false).parse(json);
            }
            return parsed;
        }
    }

    private final Map<Schema, SchemaText> texts = new WeakHashMap<>();
    private final Conversion ofSchemas = Conversion.of(Schema.class, SchemaText.class, this::textOf, SchemaText::parse);

    @Override
    public List<Class<?>> classes() {
        return List.of(GenericData.Record.class, GenericData.EnumSymbol.class, GenericData.Fixed.class);
    }

    @Override
    public List<Conversion> conversions() {
        return List.of(ofSchemas, Conversion.of(Utf8.class, String.class, Utf8::toString, Utf8::new));
    }

    @Override
    public Optional<Conversion> conversionOf(Class<?> type) {
        return Schema.class.isAssignableFrom(type) ? Optional.of(ofSchemas) : LibraryModule.super.conversionOf(type);
    }

    @Override
    public Optional<Class<?>> sentAs(Class<?> type) {
        return GenericArray.class.isAssignableFrom(type) ? Optional.of(ArrayList.class) : Optional.empty();
    }

    @SuppressWarnings("ReferenceEquality") // equal schemas may differ in their aliases
    private synchronized SchemaText textOf(Schema schema) {
        SchemaText text = texts.get(schema);
        if (text == null || text.original.get() != schema) {
            text = new SchemaText();
            text.json = schema.toString();
            text.original = new WeakReference<>(schema);
            texts.put(schema, text);
        }
        return text;
    }
}

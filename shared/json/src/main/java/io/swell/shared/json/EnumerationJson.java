package io.swell.shared.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.swell.shared.codec.modules.ScalaEnumerations;
import java.io.IOException;
import java.util.NoSuchElementException;
import scala.Enumeration;

/**
 * Reads Jackson's form of a {@code scala.Enumeration}, in which the caller names a class. Jackson's own deserializer would run the body
 * of any Scala object with that name.
 */
@SuppressWarnings("serial") // never serialized
final class EnumerationJson extends DelegatingDeserializer {

    private static final String OF_JACKSON = "com.fasterxml.jackson.module.scala.deser.EnumerationDeserializer";

    private final ClassLoader loader;

    private EnumerationJson(JsonDeserializer<?> usual, ClassLoader loader) {
        super(usual);
        this.loader = loader;
    }

    static SimpleModule module(ClassLoader loader) {
        return new SimpleModule("swell-enumerations").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription description, JsonDeserializer<?> usual) {
                return inPlaceOf(usual, loader);
            }
        });
    }

    private static JsonDeserializer<?> inPlaceOf(JsonDeserializer<?> usual, ClassLoader loader) {
        return usual.getClass().getName().equals(OF_JACKSON) ? new EnumerationJson(usual, loader) : usual;
    }

    /** A field with {@code @JsonScalaEnumeration} gets another deserializer, which takes no class from the caller. */
    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> ofField) {
        return inPlaceOf(ofField, loader);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode form = context.readTree(parser);
        try {
            return ScalaEnumerations.named(form.path("enumClass").asText() + "$", loader)
                    .withName(form.path("value").asText());
        } catch (NoSuchElementException e) {
            return context.reportInputMismatch(Enumeration.Value.class, "%s", e.getMessage());
        }
    }
}

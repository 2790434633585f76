package io.swell.shared.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.swell.shared.text.ShortText;
import java.io.IOException;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the numbers that Jackson would change: it reads 128 to 255 as negative bytes, and what is too large or too small for a
 * float or double as infinity or zero. It also refuses a {@code BigDecimal} such as 1e999999999, with which one addition takes minutes.
 */
@SuppressWarnings("serial") // never serialized
final class ExactNumbers extends BeanDeserializerModifier {

    private static final Set<Class<?>> CHECKED = Set.of(
            byte.class,
            Byte.class,
            float.class,
            Float.class,
            double.class,
            Double.class,
            OptionalDouble.class,
            BigDecimal.class);

    /** A number that is not zero; the words for infinity are none. */
    private static final Pattern NOT_ZERO = Pattern.compile("\\s*[-+]?[0.]*[1-9]");

    private static final int LONGEST_SHOWN = 40;

    /** As Jackson's limit for writing a decimal without an exponent. */
    private static final int LARGEST_SCALE = 9_999;

    /** Its message is for the caller. */
    static final class DoesNotFit extends JsonMappingException {
        DoesNotFit(DeserializationContext context, String text, String type) {
            super(context.getParser(), ShortText.of(text, LONGEST_SHOWN) + " does not fit a " + type);
        }
    }

    private ExactNumbers() {}

    static SimpleModule module() {
        return new SimpleModule("swell-exact-numbers")
                .setDeserializerModifier(new ExactNumbers())
                .addDeserializer(float[].class, new Elements<>(float[].class, Float[].class))
                .addDeserializer(double[].class, new Elements<>(double[].class, Double[].class));
    }

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription description, JsonDeserializer<?> usual) {
        return CHECKED.contains(description.getBeanClass()) ? new Checked(usual) : usual;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer usual) {
        return !CHECKED.contains(type.getRawClass())
                ? usual
                : new KeyDeserializer() {
                    @Override
                    public @Nullable Object deserializeKey(String key, DeserializationContext context)
                            throws IOException {
                        return unchanged(key, usual.deserializeKey(key, context), context);
                    }
                };
    }

    private static @Nullable Object unchanged(String text, @Nullable Object read, DeserializationContext context)
            throws JsonMappingException {
        Object value = read instanceof OptionalDouble some && some.isPresent() ? (Object) some.getAsDouble() : read;
        if (value instanceof BigDecimal decimal) {
            if (Math.abs((long) decimal.scale()) > LARGEST_SCALE) {
                throw new DoesNotFit(context, text, "decimal (exponents up to " + LARGEST_SCALE + ")");
            }
        } else if (value instanceof Number number) {
            double result = number.doubleValue();
            boolean isChanged = value instanceof Byte
                    ? result < 0 && !text.strip().startsWith("-")
                    : (result == 0 || Double.isInfinite(result))
                            && NOT_ZERO.matcher(text).lookingAt();
            if (isChanged) {
                String type =
                        value instanceof Byte ? "byte (-128 to 127)" : value instanceof Float ? "float" : "double";
                throw new DoesNotFit(context, text, type);
            }
        }
        return read;
    }

    private static final class Checked extends DelegatingDeserializer {

        Checked(JsonDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> usual) {
            return new Checked(usual);
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            String text = String.valueOf(parser.getText());
            return unchanged(text, super.deserialize(parser, context), context);
        }
    }

    /** Reads an array of primitives as one of objects, whose elements are checked. */
    private static final class Elements<T> extends StdDeserializer<T> {

        private final Class<T> type;
        private final Class<? extends Number[]> boxed;

        Elements(Class<T> type, Class<? extends Number[]> boxed) {
            super(type);
            this.type = type;
            this.boxed = boxed;
        }

        @Override
        public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            Number[] numbers = context.readValue(parser, boxed);
            Object array = Array.newInstance(type.getComponentType(), numbers.length);
            for (int i = 0; i < numbers.length; i++) {
                if (numbers[i] == null) {
                    throw JsonMappingException.from(context, "element " + i + " is null instead of a number");
                }
                Array.set(array, i, numbers[i]);
            }
            return type.cast(array);
        }
    }
}

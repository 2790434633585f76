package io.swell.shared.config.properties;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the value of a property as Spring would. The key's default says which type it needs; the node checks the rest. */
public final class PropertyValues {

    /** Spring counts these units in powers of 1,024, and HOCON in powers of 1,000. */
    private static final Pattern DATA_SIZE = Pattern.compile("^(\\d+)\\s*([KMGT])B$");

    private final UnaryOperator<String> placeholders;
    private final List<ConfigProblem> problems = new ArrayList<>();

    PropertyValues(UnaryOperator<String> placeholders) {
        this.placeholders = placeholders;
    }

    /** Spring turns YAML's null into empty text. */
    static boolean isEmpty(Object value) {
        return value instanceof Map<?, ?> map
                ? map.isEmpty()
                : value instanceof Collection<?> list
                        ? list.isEmpty()
                        : value.toString().isEmpty();
    }

    public static String text(ConfigOrigin origin) {
        return origin.description().replaceFirst(": (\\d+)$", ":$1");
    }

    /** @throws InvalidConfiguration if placeholders had no value */
    void requireResolved() {
        if (!problems.isEmpty()) {
            throw new InvalidConfiguration(problems);
        }
    }

    ConfigValue convert(Object written, KnownKeys place, ConfigOrigin origin) {
        Object value = written instanceof CharSequence text ? resolve(text.toString(), place, origin) : written;
        return ConfigValueFactory.fromAnyRef(isEmpty(value) ? empty(value, place) : typed(value, place))
                .withOrigin(origin);
    }

    private String resolve(String text, KnownKeys place, ConfigOrigin origin) {
        try {
            return placeholders.apply(text);
        } catch (IllegalArgumentException _) {
            problems.add(new ConfigProblem(place.path(), "has a placeholder without a value", text, text(origin)));
            return text;
        }
    }

    private static @Nullable Object empty(Object value, KnownKeys place) {
        ConfigValue standard = place.value();
        ConfigValueType type = standard == null ? null : standard.valueType();
        if (type == ConfigValueType.LIST || value instanceof Collection) {
            return List.of();
        }
        if (type == ConfigValueType.OBJECT || value instanceof Map) {
            return Map.of();
        }
        boolean isText = !place.isSwells()
                || place.isUsers()
                || (standard != null && standard.unwrapped() instanceof String text && text.isEmpty());
        return isText ? "" : null;
    }

    private static Object typed(Object value, KnownKeys place) {
        if (value instanceof Collection || value instanceof Map) {
            return value;
        }
        String text = value.toString();
        ConfigValue standard = place.value();
        if (place.isList()) {
            return Stream.of(text.split(",")).map(String::strip).toList();
        }
        if (standard != null && standard.valueType() == ConfigValueType.BOOLEAN) {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "true", "on", "yes", "1" -> true;
                case "false", "off", "no", "0" -> false;
                default -> text;
            };
        }
        boolean needsText = standard != null && standard.valueType() == ConfigValueType.STRING;
        if (!needsText
                && (value instanceof Boolean
                        || value instanceof Integer
                        || value instanceof Long
                        || value instanceof Double)) {
            return value;
        }
        return place.isUsers() ? text : DATA_SIZE.matcher(text).replaceFirst("$1$2iB");
    }
}

package io.swell.shared.codec;

import io.swell.value.ValueTypes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Keeps the rows of Spring's {@code JdbcTemplate} case-insensitive. Programs without Spring Boot have them too, so this is not part
 * of that integration.
 */
final class SpringConversions {

    static final String ROW = "org.springframework.util.LinkedCaseInsensitiveMap";

    private record Row<V>(List<String> columns, List<V> values, String language) {}

    private SpringConversions() {}

    @SuppressWarnings("unchecked") // its keys are texts
    static void register(ValueTypes types) {
        try {
            var type = (Class<Map<String, Object>>) Class.forName(ROW);
            Constructor<Map<String, Object>> create = type.getConstructor(int.class, Locale.class);
            Method locale = type.getMethod("getLocale");
            types.convert(type, Row.class, map -> toRow(map, locale), row -> toMap(row, create));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(ROW + " differs from that of Spring 5 to 7", e);
        }
    }

    private static Row<Object> toRow(Map<String, Object> map, Method locale) {
        try {
            String language = ((Locale) locale.invoke(map)).toLanguageTag();
            return new Row<>(new ArrayList<>(map.keySet()), new ArrayList<>(map.values()), language);
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "written");
        }
    }

    private static Map<String, Object> toMap(Row<?> row, Constructor<Map<String, Object>> create) {
        try {
            Map<String, Object> map = create.newInstance(row.columns.size(), Locale.forLanguageTag(row.language));
            for (int i = 0; i < row.columns.size(); i++) {
                map.put(row.columns.get(i), row.values.get(i));
            }
            return map;
        } catch (ReflectiveOperationException e) {
            throw ValueRefusal.because(e, "read");
        }
    }
}

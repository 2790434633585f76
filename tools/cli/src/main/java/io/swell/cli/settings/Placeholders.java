package io.swell.cli.settings;

import static io.swell.shared.config.properties.KnownKeys.uniform;

import io.swell.shared.input.BadInput;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks properties up in any spelling, and replaces {@code ${name:default}} in their values. */
final class Placeholders {

    /** For one value. Beyond this, placeholders refer to each other in a circle, or multiply. */
    private static final int MOST_REPLACED = 200;

    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> variables = new HashMap<>();
    private int replaced;

    /** Later documents take precedence, and variables over all documents. */
    Placeholders(List<Document> documents, Map<String, String> variables) {
        documents.forEach(it -> it.entries().forEach((name, entry) -> put(name, entry.value())));
        variables.forEach((name, value) -> this.variables.put(asVariable(name), value));
    }

    /** The elements of a list are also joined under the list's name. */
    private void put(String name, Object value) {
        String text = value instanceof List ? "" : value.toString();
        values.put(name, text);
        values.put(uniform(name), text);
        String list = name.replaceFirst("\\[\\d+]$", "");
        if (!list.equals(name)) {
            values.merge(uniform(list), text, (before, next) -> name.endsWith("[0]") ? next : before + "," + next);
        }
    }

    private static String asVariable(String name) {
        return uniform(name).replace(".", "");
    }

    private Optional<String> find(String name) {
        // A name such as MAX_SIZE must not find the property max-size, whose value it may be.
        boolean isVariable = name.matches("[A-Z\\d_]+");
        return Optional.ofNullable(
                variables.getOrDefault(asVariable(name), values.get(isVariable ? name : uniform(name))));
    }

    /** The value as written; empty text if there is none. */
    String written(String name) {
        return find(name).orElse("");
    }

    /**
     * The elements of a comma-separated list.
     *
     * @throws BadInput if a placeholder has no value
     */
    List<String> list(String name, String written) {
        try {
            return Stream.of(resolve(written).split(",", -1))
                    .map(String::strip)
                    .filter(it -> !it.isEmpty())
                    .toList();
        } catch (IllegalArgumentException _) {
            throw BadInput.of(name, "has a placeholder without a value", written);
        }
    }

    List<String> list(String name) {
        return list(name, written(name));
    }

    /** @throws IllegalArgumentException if a placeholder has no value */
    String resolve(String text) {
        replaced = 0;
        return replaceAll(text);
    }

    private String replaceAll(String text) {
        int begin = text.indexOf("${");
        int end = begin < 0 ? -1 : outsideBraces('}', text, begin + 2);
        if (end < 0) {
            return text;
        } else if (++replaced > MOST_REPLACED) {
            throw new IllegalArgumentException(text);
        }
        String head = text.startsWith("\\", begin - 1)
                ? text.substring(0, begin - 1) + text.substring(begin, end + 1)
                : text.substring(0, begin) + valueOf(text.substring(begin + 2, end));
        return head + replaceAll(text.substring(end + 1));
    }

    private String valueOf(String placeholder) {
        int colon = outsideBraces(':', placeholder, 0);
        String name = replaceAll(colon < 0 ? placeholder : placeholder.substring(0, colon));
        return replaceAll(find(name)
                .or(() -> colon < 0 ? Optional.empty() : Optional.of(placeholder.substring(colon + 1)))
                .orElseThrow(() -> new IllegalArgumentException(name)));
    }

    private static int outsideBraces(char wanted, String text, int from) {
        for (int at = from, depth = 0; at < text.length(); at++) {
            char each = text.charAt(at);
            if (each == wanted && depth == 0) {
                return at;
            }
            depth += each == '{' ? 1 : each == '}' ? -1 : 0;
        }
        return -1;
    }
}

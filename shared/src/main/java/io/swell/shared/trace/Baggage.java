package io.swell.shared.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.input.BadInput;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Validates baggage: the key-value texts, such as a tenant, that travel with a call. They are in every message of it, so they are
 * limited. The maps are immutable.
 */
public final class Baggage {

    /** The limits that W3C Baggage asks every system to support. */
    public static final int MOST_ENTRIES = 64;

    public static final int MOST_BYTES = 8_192;

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private Baggage() {}

    /**
     * Adds or replaces an entry.
     *
     * @throws IllegalArgumentException if it breaks a rule; the message never has the value, which may be a secret
     */
    public static Map<String, String> with(Map<String, String> baggage, String key, String value) {
        Objects.requireNonNull(key, "a key of the baggage must not be null");
        if (!KEY.matcher(key).matches()) {
            throw new IllegalArgumentException(BadInput.describe(
                    "a key of the baggage",
                    "must be 1 to 64 ASCII letters, digits, dots, hyphens or underscores",
                    key));
        }
        Objects.requireNonNull(value, () -> "the baggage's " + key + " must not be null");
        if (!UTF_8.newEncoder().canEncode(value)) {
            throw new IllegalArgumentException("the baggage's " + key + " has half of a surrogate pair");
        }
        return merged(baggage, Map.of(key, value));
    }

    /** Entries of the second take precedence. Throws an {@link IllegalArgumentException} if they are too large together. */
    public static Map<String, String> merged(Map<String, String> baggage, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(baggage);
        all.putAll(more);
        int bytes = bytesOf(all);
        if (all.size() > MOST_ENTRIES || bytes > MOST_BYTES) {
            throw new IllegalArgumentException(
                    "the baggage of a call must have at most %d entries and %d bytes; with %s it has %d and %d"
                            .formatted(
                                    MOST_ENTRIES,
                                    MOST_BYTES,
                                    String.join(", ", new TreeSet<>(more.keySet())),
                                    all.size(),
                                    bytes));
        }
        return Map.copyOf(all);
    }

    public static Map<String, String> without(Map<String, String> baggage, String key) {
        Map<String, String> rest = new HashMap<>(baggage);
        return rest.remove(key) == null ? baggage : Map.copyOf(rest);
    }

    /** Keys and values in UTF-8. */
    public static int bytesOf(Map<String, String> baggage) {
        if (baggage.isEmpty()) {
            return 0;
        }
        int bytes = 0;
        for (Map.Entry<String, String> entry : baggage.entrySet()) {
            bytes += entry.getKey().length() + entry.getValue().getBytes(UTF_8).length;
        }
        return bytes;
    }
}

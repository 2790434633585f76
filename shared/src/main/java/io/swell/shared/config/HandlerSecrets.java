package io.swell.shared.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.swell.shared.annotation.InternalApi;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the text values of {@code handler-config} out of what operators see. Any of them may be a secret: a key's name does not tell, since
 * a password may be part of a URL.
 */
@InternalApi
public final class HandlerSecrets {

    /** The key of a deployment. */
    public static final String KEY = "handler-config";

    /** What a difference shows in place of a text. */
    static final String HIDDEN = "(hidden)";

    /** Shorter values, such as {@code on} or {@code 30s}, occur in sentences by chance. */
    private static final int SHORTEST_SOUGHT = 8;

    private HandlerSecrets() {}

    /**
     * A message of user code with keys in place of the values that it quotes, as in {@code no driver for <handler-config.url>}.
     *
     * @param handlerConfig as in {@link DeploymentConfig}
     */
    public static String hide(String message, String handlerConfig) {
        if (message.length() < SHORTEST_SOUGHT) {
            return message;
        }
        Map<String, String> keys = new HashMap<>();
        try {
            collect(
                    KEY,
                    ConfigFactory.parseString(handlerConfig).resolve().root().unwrapped(),
                    keys);
        } catch (ConfigException _) {
            return message; // user code has not got the values either
        }
        List<String> longestFirst = keys.keySet().stream()
                .filter(text -> text.length() >= SHORTEST_SOUGHT)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
        String hidden = message;
        for (String text : longestFirst) {
            hidden = hidden.replace(text, "<" + keys.get(text) + ">");
        }
        return hidden;
    }

    /** Whether a value is a text, or has one inside. */
    static boolean hasText(@Nullable Object value) {
        Map<String, String> keys = new HashMap<>();
        collect(KEY, value, keys);
        return !keys.isEmpty();
    }

    /** @param keys receives the key of each text */
    private static void collect(String key, @Nullable Object value, Map<String, String> keys) {
        switch (value) {
            case String text -> keys.put(text, key);
            case List<?> list -> list.forEach(element -> collect(key, element, keys));
            case Map<?, ?> section -> section.forEach((name, inner) -> collect(key + "." + name, inner, keys));
            case null, default -> {}
        }
    }
}

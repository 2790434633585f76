package io.swell.shared.config.properties;

import com.typesafe.config.ConfigOrigin;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * One of Spring's properties that concerns the node.
 *
 * @param words the parts of its name; an index keeps its brackets
 * @param value as written, with placeholders
 * @param isVariable whether it is an environment variable, in whose name a key may take several words
 */
public record Property(List<String> words, Object value, ConfigOrigin origin, boolean isVariable) {

    /** The settings of the other toolkit are read too, so that the node can refuse them. */
    private static final Set<String> ROOTS = Set.of("swell", "akka", "pekko");

    private static final Pattern WORD = Pattern.compile("\\[\\d{1,6}]|\\[([^]]+)]|[^.\\[]+");
    private static final Pattern WORD_OF_VARIABLE = Pattern.compile("[^._]+");

    /** Kubernetes sets these for each Service, such as SWELL_HTTP_PORT=tcp://10.0.0.1:8000 for one that is named swell-http. */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+(_SERVICE_(HOST|PORT\\w*)=.*|_PORT_\\d+_(TCP|UDP)\\w*=.*|_PORT=(tcp|udp)://.*)");

    /** Empty if it does not concern the node. The values of others are not asked for, since a source may have to decrypt them. */
    public static Optional<Property> of(
            String name, boolean isVariable, Supplier<Object> value, Supplier<ConfigOrigin> origin) {
        List<String> words = isVariable ? wordsOfVariable(name) : words(name);
        if (words.size() < 2 || !ROOTS.contains(words.getFirst().toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(new Property(words, value.get(), origin.get(), isVariable))
                .filter(it -> !SERVICE_LINK.matcher(name + "=" + it.value()).matches());
    }

    private static List<String> words(String name) {
        return WORD.matcher(name)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toList();
    }

    private static List<String> wordsOfVariable(String name) {
        return WORD_OF_VARIABLE
                .matcher(name.toLowerCase(Locale.ROOT))
                .results()
                .map(word -> word.group())
                .toList();
    }
}

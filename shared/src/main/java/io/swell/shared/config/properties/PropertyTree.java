package io.swell.shared.config.properties;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Properties as a tree, merged by Spring's rules: all spellings of a key are one, a later source overrides an earlier one, and a
 * list comes from one source.
 */
public final class PropertyTree {

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,6}");

    private final KnownKeys known;
    private final Map<String, PropertyTree> children = new LinkedHashMap<>();
    private ConfigOrigin origin;
    private @Nullable Object value;

    /** The source of the children if they are elements of a list; otherwise null. */
    private @Nullable Integer listSource;

    private PropertyTree(KnownKeys known, ConfigOrigin origin) {
        this.known = known;
        this.origin = origin;
    }

    /**
     * The configuration that the sources give together.
     *
     * @param sources that with the lowest precedence first
     * @param defaults resolved; they give the spelling and type of each key
     * @param placeholders replaces them in a text, or throws {@link IllegalArgumentException}
     */
    public static Config merge(List<List<Property>> sources, Config defaults, UnaryOperator<String> placeholders) {
        PropertyTree tree =
                new PropertyTree(KnownKeys.of(defaults.root()), ConfigOriginFactory.newSimple("Spring's properties"));
        for (int source = 0; source < sources.size(); source++) {
            for (Property property : sources.get(source)) {
                if (!property.isVariable() || tree.isMeantForNode(property.words())) {
                    tree.add(source, property, property.words());
                }
            }
        }
        PropertyValues values = new PropertyValues(placeholders);
        ConfigObject root = (ConfigObject) tree.toConfig(values);
        values.requireResolved();
        return root.toConfig();
    }

    /** Variables such as SWELL_LOG_LEVEL belong to scripts. Below a section of Swell, a wrong key is passed on to be refused. */
    private boolean isMeantForNode(List<String> words) {
        KnownKeys place = known;
        List<String> rest = words;
        for (int depth = 0; !rest.isEmpty() && !place.isList(); depth++) {
            if (depth == 2 && place.isSwells()) {
                return true;
            }
            Optional<Match> match = longestMatch(rest, List.copyOf(place.keys()));
            if (match.isEmpty()) {
                return false;
            }
            place = place.below(match.get().key());
            rest = match.get().rest();
        }
        return place.keys().isEmpty();
    }

    private void add(Integer source, Property property, List<String> words) {
        if (words.isEmpty()) {
            set(property);
            return;
        }
        String word = words.getFirst();
        boolean isIndex = INDEX.matcher(word).matches()
                || (NUMBER.matcher(word).matches() && (known.isList() || listSource != null));
        if (isIndex ? !source.equals(listSource) : listSource != null) {
            children.clear();
        }
        listSource = isIndex ? source : null;
        value = null;
        Match next = isIndex
                ? new Match(word.replaceAll("\\D", ""), words.subList(1, words.size()))
                : match(words, property.isVariable());
        children.computeIfAbsent(next.key(), key -> new PropertyTree(known.below(key), property.origin()))
                .add(source, property, next.rest());
    }

    private void set(Property property) {
        if (!PropertyValues.isEmpty(property.value()) || listSource != null) {
            children.clear();
        }
        listSource = null;
        value = property.value();
        origin = property.origin();
    }

    /** @param rest the words after the key */
    private record Match(String key, List<String> rest) {}

    private Match match(List<String> words, boolean isVariable) {
        List<String> rest = words.subList(1, words.size());
        List<String> keys =
                Stream.concat(known.keys().stream(), children.keySet().stream()).toList();
        if (isVariable) {
            return longestMatch(words, keys).orElse(new Match(words.getFirst(), rest));
        }
        String word = words.getFirst();
        // In a section of the user's, Accept and accept may be two keys.
        return keys.contains(word) || known.isUsers()
                ? new Match(word, rest)
                : new Match(longestMatch(List.of(word), keys).map(Match::key).orElse(known.spell(word)), rest);
    }

    /** MAX_REPLICAS and MAXREPLICAS both mean max-replicas. */
    private static Optional<Match> longestMatch(List<String> words, List<String> keys) {
        for (int count = words.size(); count > 0; count--) {
            String joined = KnownKeys.uniform(String.join("", words.subList(0, count)));
            for (String key : keys) {
                if (KnownKeys.uniform(key).equals(joined)) {
                    return Optional.of(new Match(key, words.subList(count, words.size())));
                }
            }
        }
        return Optional.empty();
    }

    private ConfigValue toConfig(PropertyValues values) {
        if (children.isEmpty() && value != null) {
            return values.convert(value, known, origin);
        }
        if (listSource != null) {
            List<ConfigValue> elements = new ArrayList<>();
            children.entrySet().stream()
                    .sorted(Comparator.comparing(child -> Integer.valueOf(child.getKey())))
                    .forEach(child -> elements.add(child.getValue().toConfig(values)));
            return ConfigValueFactory.fromIterable(elements).withOrigin(origin);
        }
        Map<String, ConfigValue> entries = new LinkedHashMap<>();
        children.forEach((key, child) -> entries.put(key, child.toConfig(values)));
        return ConfigValueFactory.fromMap(entries).withOrigin(origin);
    }
}

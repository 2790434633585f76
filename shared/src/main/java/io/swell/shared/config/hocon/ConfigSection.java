package io.swell.shared.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.hocon.Require.BrokenRule;
import io.swell.shared.config.hocon.Require.BrokenRules;
import io.swell.shared.input.NearestKey;
import io.swell.shared.text.ShortText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads one object of a configuration into a record. It reads typed values, finds unknown keys, and collects all
 * problems instead of stopping at the first: a value that cannot be read is replaced by a valid one, and rules about it
 * are not reported.
 *
 * <p>Only problems of the section itself are reported. Problems of inherited defaults are reported once, where the
 * defaults are declared.
 */
public final class ConfigSection {

    private static final int LONGEST_VALUE_SHOWN = 80;
    private static final ConfigObject EMPTY = ConfigFactory.empty().root();

    private final String path;
    private final ConfigObject declared;
    private final ConfigObject effective;
    private final List<ConfigProblem> problems;
    private final Set<String> known = new TreeSet<>();
    private final Set<String> unreadable = new TreeSet<>();
    private boolean lacksPart;

    /**
     * @param effective {@code declared} over its defaults
     * @param problems receives what is wrong
     */
    public ConfigSection(String path, ConfigObject declared, ConfigObject effective, List<ConfigProblem> problems) {
        this.path = path;
        this.declared = declared;
        this.effective = effective;
        this.problems = problems;
    }

    /** The section {@code swell} of a whole configuration. */
    public static ConfigSection swell(Config root, List<ConfigProblem> problems) {
        return new ConfigSection("", root.root(), root.root(), problems).section("swell");
    }

    public int wholeNumber(String key) {
        return read(key, ValueType.WHOLE_NUMBER);
    }

    public OptionalInt optionalWholeNumber(String key) {
        return optional(key, ValueType.WHOLE_NUMBER).map(OptionalInt::of).orElse(OptionalInt.empty());
    }

    public double number(String key) {
        return read(key, ValueType.NUMBER);
    }

    public Duration duration(String key) {
        return read(key, ValueType.DURATION);
    }

    public Optional<Duration> optionalDuration(String key) {
        return optional(key, ValueType.DURATION);
    }

    public String text(String key) {
        return read(key, ValueType.TEXT);
    }

    public <T> T read(String key, ValueType<T> type) {
        return value(key).flatMap(type::read).orElseGet(() -> {
            refuse(key, type.rule());
            return type.standIn();
        });
    }

    /** Empty if the key is absent or null. */
    public <T> Optional<T> optional(String key, ValueType<T> type) {
        return isNull(key) ? Optional.empty() : Optional.of(read(key, type));
    }

    /** Whether the key is absent or null. */
    public boolean isNull(String key) {
        return value(key).map(it -> it.valueType() == ConfigValueType.NULL).orElse(true);
    }

    /** The key's value, not converted. */
    Optional<ConfigValue> value(String key) {
        known.add(key);
        return Optional.ofNullable(effective.get(key));
    }

    /** Whether the key's value comes from a {@code reference.conf}, directly or by a substitution. */
    public boolean isFromReference(String key) {
        return value(key).filter(value -> Origins.isReference(value.origin())).isPresent();
    }

    /** The object under the key. If there is none, that is reported, and the returned section reports nothing. */
    public ConfigSection section(String key) {
        Optional<ConfigValue> value = value(key);
        if (value.isPresent() && value.get() instanceof ConfigObject object) {
            ConfigObject own = declared.get(key) instanceof ConfigObject declaredObject ? declaredObject : EMPTY;
            return new ConfigSection(pathOf(key), own, object, problems);
        }
        refuse(key, "must be an object");
        return new ConfigSection(pathOf(key), EMPTY, EMPTY, new ArrayList<>());
    }

    /** The object under the key, not converted; empty if the value is no object, which is reported. */
    public Optional<ConfigObject> object(String key) {
        Optional<ConfigObject> object =
                value(key).filter(ConfigObject.class::isInstance).map(ConfigObject.class::cast);
        if (object.isEmpty()) {
            refuse(key, "must be an object");
        }
        return object;
    }

    /**
     * A list of objects, each read as a section of its own.
     *
     * @return empty when one of them could not be read
     */
    public <T> Optional<List<T>> list(String key, Function<ConfigSection, Optional<T>> element) {
        Optional<ConfigValue> value = value(key);
        if (value.isEmpty() || !(value.get() instanceof ConfigList elements)) {
            refuse(key, "must be a list");
            return Optional.empty();
        }
        boolean isDeclared = declared.containsKey(key);
        List<T> read = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            String place = pathOf(key) + "[" + i + "]";
            if (elements.get(i) instanceof ConfigObject object) {
                List<ConfigProblem> found = isDeclared ? problems : new ArrayList<>();
                element.apply(new ConfigSection(place, object, object, found)).ifPresent(read::add);
            } else if (isDeclared) {
                String origin = Origins.text(elements.get(i).origin());
                problems.add(new ConfigProblem(place, "must be an object", shown(elements.get(i)), origin));
            }
        }
        return read.size() == elements.size() ? Optional.of(read) : Optional.empty();
    }

    /** A part that was read by itself. If that failed, the stand-in lets the rest be checked, and {@link #build} returns nothing. */
    public <T> T part(Optional<T> read, T standIn) {
        lacksPart |= read.isEmpty();
        return read.orElse(standIn);
    }

    /** All keys, in order of name. */
    public Set<String> keys() {
        return new TreeSet<>(effective.keySet());
    }

    /** The section's content, with all keys accepted. */
    public ConfigObject freeForm() {
        known.addAll(effective.keySet());
        return effective;
    }

    /** Accepts a key that is not read here. */
    public void permit(String key) {
        known.add(key);
    }

    /** Checks a rule about a key that is no component of a record. */
    public void require(boolean holds, String key, String rule) {
        if (!holds && !unreadable.contains(ConfigUtil.joinPath(key))) {
            refuse(key, rule);
        }
    }

    /**
     * Creates the record, and reports each broken rule and each unknown key.
     *
     * @return empty when a value could not be read or a rule is broken
     */
    public <T> Optional<T> build(Supplier<T> record) {
        Optional<T> built = Optional.empty();
        try {
            T made = record.get();
            built = unreadable.isEmpty() && !lacksPart ? Optional.of(made) : Optional.empty();
        } catch (BrokenRules broken) {
            reportMistakes(broken.rules());
        }
        refuseUnknownKeys();
        return built;
    }

    private void refuseUnknownKeys() {
        for (String key : new TreeSet<>(declared.keySet())) {
            if (!known.contains(key)) {
                String nearest = NearestKey.same(key, known)
                        .or(() -> keyOfSection(key))
                        .or(() -> NearestKey.to(key, known))
                        .map(it -> " (nearest: " + it + ")")
                        .orElse("");
                add(pathOf(key), "is not a known key" + nearest, List.of(ConfigUtil.joinPath(key)), "");
            }
        }
    }

    /** A valid key on the wrong level, such as {@code min-replicas} outside of {@code autoscaling}. */
    private Optional<String> keyOfSection(String key) {
        return new TreeMap<>(effective)
                .entrySet().stream()
                        .filter(each -> each.getValue() instanceof ConfigObject && known.contains(each.getKey()))
                        .flatMap(each -> NearestKey.same(key, ((ConfigObject) each.getValue()).keySet()).stream()
                                .map(it -> each.getKey() + "." + it))
                        .findFirst();
    }

    private void refuse(String key, String rule) {
        unreadable.add(ConfigUtil.joinPath(key));
        boolean missing = !effective.containsKey(key);
        if (missing || declared.containsKey(key)) {
            add(pathOf(key), missing ? "is missing and " + rule : rule, List.of(ConfigUtil.joinPath(key)), "");
        }
    }

    /** A wrong value may break several rules. Only the one with the fewest keys is reported. */
    private void reportMistakes(List<BrokenRule> rules) {
        List<BrokenRule> mistakes = new ArrayList<>();
        Set<String> blamed = new HashSet<>();
        rules.stream()
                .filter(this::isToReport)
                .sorted(Comparator.comparingInt(rule -> rule.involved().size()))
                .filter(rule -> Collections.disjoint(blamed, rule.involved()))
                .forEach(rule -> {
                    mistakes.add(rule);
                    rule.involved().stream().filter(this::isSetByUser).forEach(blamed::add);
                });
        rules.stream()
                .filter(mistakes::contains)
                .forEach(rule -> add(path + "." + rule.key(), rule.rule(), rule.involved(), rule.value()));
    }

    private boolean isToReport(BrokenRule broken) {
        return broken.involved().stream().anyMatch(key -> find(declared, key).isPresent())
                && Collections.disjoint(unreadable, broken.involved());
    }

    /** Whether a user has set the key here. Defaults of Swell do not count. */
    private boolean isSetByUser(String key) {
        return find(declared, key)
                .filter(value -> !Origins.isReference(value.origin()))
                .isPresent();
    }

    private void add(String key, String rule, List<String> involved, String otherwise) {
        String was =
                find(effective, involved.getFirst()).map(ConfigSection::shown).orElse(otherwise);
        problems.add(new ConfigProblem(key, rule, was, originOf(involved)));
    }

    /** The origin of a key of the rule: one that is declared here, or else one that is no default. */
    private String originOf(List<String> involved) {
        Stream<ConfigValue> here = involved.stream().flatMap(key -> find(declared, key).stream());
        Stream<ConfigValue> inherited = involved.stream().flatMap(key -> find(effective, key).stream());
        return Stream.concat(sorted(here), sorted(inherited))
                .findFirst()
                .map(value -> Origins.text(value.origin()))
                .orElse("");
    }

    private static Stream<ConfigValue> sorted(Stream<ConfigValue> values) {
        return values.sorted(Comparator.comparing(value -> Origins.isReference(value.origin())));
    }

    private String pathOf(String key) {
        return path.isEmpty() ? ConfigUtil.joinPath(key) : path + "." + ConfigUtil.joinPath(key);
    }

    /** The value at a path below {@code root}. */
    public static Optional<ConfigValue> find(ConfigValue root, String path) {
        Optional<ConfigValue> at = Optional.of(root);
        for (String key : ConfigUtil.splitPath(path)) {
            at = at.filter(ConfigObject.class::isInstance).map(object -> ((ConfigObject) object).get(key));
        }
        return at;
    }

    /** A value in an error message: on one line, and no longer than a line. */
    public static String shown(ConfigValue value) {
        String text = value.valueType() == ConfigValueType.STRING
                ? value.unwrapped().toString()
                : value.render(ConfigRenderOptions.concise());
        return oneLine(text);
    }

    /** On one line, shortened, and without control characters, which a terminal could interpret. */
    public static String oneLine(String text) {
        return ShortText.of(text.replaceAll("\\s+", " ").replaceAll("\\p{Cntrl}", "?"), LONGEST_VALUE_SHOWN);
    }
}

package io.swell.spring.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.swell.shared.config.ConfigProblem;
import io.swell.shared.config.InvalidConfiguration;
import io.swell.shared.config.properties.PropertyValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The settings under {@code swell.spring}, which {@code reference.conf} explains.
 *
 * @param propagatesUser empty if the application has not chosen
 */
public record SpringSettings(
        boolean isStrict,
        InTransaction callsInTransactions,
        boolean rethrowsExceptions,
        boolean usesApplicationJackson,
        boolean propagatesMdc,
        boolean propagatesLocale,
        Optional<Boolean> propagatesUser) {

    /** What happens to a call within an open transaction. */
    public enum InTransaction {
        WARN,
        REFUSE,
        ALLOW
    }

    /**
     * Reads them from the node's whole configuration.
     *
     * @throws InvalidConfiguration with all wrong keys and values
     */
    public static SpringSettings of(Config root) {
        Reader section = new Reader(root);
        SpringSettings settings = new SpringSettings(
                section.truth("strict"),
                section.inTransaction("calls-in-transactions"),
                section.truth("rethrow-exceptions"),
                section.truth("use-application-jackson"),
                section.truth("propagate.mdc"),
                section.truth("propagate.locale"),
                section.optionalTruth("propagate.user"));
        section.finish();
        return settings;
    }

    private static final class Reader {
        private static final String SECTION = "swell.spring.";

        private final Config root;
        private final TreeSet<String> known = new TreeSet<>();
        private final List<ConfigProblem> problems = new ArrayList<>();

        Reader(Config root) {
            this.root = root;
        }

        boolean truth(String key) {
            return read(key, "must be true or false", () -> root.getBoolean(SECTION + key), false);
        }

        Optional<Boolean> optionalTruth(String key) {
            known.add(key);
            return root.hasPath(SECTION + key) ? Optional.of(truth(key)) : Optional.empty();
        }

        InTransaction inTransaction(String key) {
            return read(
                    key,
                    "must be warn, refuse or allow",
                    () -> InTransaction.valueOf(root.getString(SECTION + key).toUpperCase(Locale.ROOT)),
                    InTransaction.WARN);
        }

        private <T> T read(String key, String rule, Supplier<T> value, T standIn) {
            known.add(key);
            try {
                return value.get();
            } catch (ConfigException | IllegalArgumentException e) {
                refuse(SECTION + key, rule);
                return standIn;
            }
        }

        void finish() {
            if (root.root().get("swell") instanceof ConfigObject swell
                    && swell.get("spring") instanceof ConfigObject keys) {
                keys.toConfig().entrySet().stream()
                        .filter(entry -> !known.contains(entry.getKey()))
                        .forEach(entry -> refuse(
                                SECTION + entry.getKey(),
                                "is not a known key; the keys are " + String.join(", ", known)));
            }
            if (root.hasPath("swell.enabled")
                    && !root.getString("swell.enabled").equals("true")) {
                refuse("swell.enabled", "takes effect only as true or false in Spring's properties");
            }
            if (!problems.isEmpty()) {
                throw new InvalidConfiguration(problems);
            }
        }

        private void refuse(String path, String rule) {
            Optional<ConfigValue> value = root.hasPath(path) ? Optional.of(root.getValue(path)) : Optional.empty();
            problems.add(new ConfigProblem(
                    path,
                    rule,
                    value.map(it -> it.unwrapped().toString()).orElse(""),
                    value.map(it -> PropertyValues.text(it.origin())).orElse("")));
        }
    }
}

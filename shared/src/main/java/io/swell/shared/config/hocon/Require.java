package io.swell.shared.config.hocon;

import io.swell.shared.config.hocon.Require.BrokenRule;
import io.swell.shared.input.DurationText;
import io.swell.shared.input.WrittenDuration;
import java.io.Serial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The rules of one record. The constructor of a record lists them; all are checked before one exception reports every
 * broken rule.
 */
public final class Require {

    /** Akka's scheduler refuses delays of more than 248 days. */
    private static final Duration LONGEST_TIMER = Duration.ofDays(100);

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final List<BrokenRule> broken = new ArrayList<>();

    /**
     * Records the rule as broken if it does not hold.
     *
     * @param others other keys of the rule
     */
    public Require that(boolean holds, String key, String rule, Object value, String... others) {
        if (!holds) {
            List<String> involved = new ArrayList<>(List.of(key));
            involved.addAll(List.of(others));
            broken.add(new BrokenRule(key, rule, text(value), List.copyOf(involved)));
        }
        return this;
    }

    public Require atLeast(int least, String key, int value) {
        return that(value >= least, key, "must be at least " + least, value);
    }

    public Require positive(String key, double value) {
        return that(value > 0 && Double.isFinite(value), key, "must be positive and finite", value);
    }

    public Require notBlank(String key, String value) {
        return that(!value.isBlank(), key, "must not be blank", "'" + value + "'");
    }

    public Require notBlank(String key, Optional<Path> file) {
        return file.map(path -> notBlank(key, path.toString())).orElse(this);
    }

    public Require notNegative(String key, Duration value) {
        return that(!value.isNegative(), key, "must not be negative", value);
    }

    /** A factor that makes a number larger. */
    public Require aboveOne(String key, double value) {
        return that(value > 1 && Double.isFinite(value), key, "must be above 1 and finite", value);
    }

    public Require between(int least, int most, String key, int value) {
        return that(value >= least && value <= most, key, "must be from " + least + " to " + most, value);
    }

    /** Limits are written as in a configuration, such as {@code 100ms}. */
    public Require between(String least, String most, String key, Duration value) {
        boolean fits = value.compareTo(WrittenDuration.parse(least).orElseThrow()) >= 0
                && value.compareTo(WrittenDuration.parse(most).orElseThrow()) <= 0;
        return that(fits, key, "must be from " + least + " to " + most, value);
    }

    /** A period of measurement, of at least a millisecond. */
    public Require period(String key, Duration value) {
        return that(value.compareTo(SHORTEST) >= 0, key, "must be at least 1ms", value);
    }

    /** A duration that a timer is set to. */
    public Require timer(String key, Duration value) {
        boolean fits = value.compareTo(SHORTEST) >= 0 && value.compareTo(LONGEST_TIMER) <= 0;
        return that(fits, key, "must be from 1ms to 100d", value);
    }

    /** A duration that a timer is set to, or 0. */
    public Require timerOrZero(String key, Duration value) {
        boolean fits = !value.isNegative() && value.compareTo(LONGEST_TIMER) <= 0;
        return that(fits, key, "must be from 0 to 100d", value);
    }

    /**
     * Ends a constructor's rules.
     *
     * @throws IllegalArgumentException with one line for each rule that is broken
     */
    public void orThrow() {
        if (!broken.isEmpty()) {
            throw new BrokenRules(broken);
        }
    }

    private static String text(Object value) {
        return value instanceof Duration duration ? DurationText.of(duration) : value.toString();
    }

    /**
     * A rule that a value breaks.
     *
     * @param key relative to the section of the rule
     * @param involved all keys of the rule, {@code key} first: if one of them cannot be read, the rule is not reported
     */
    record BrokenRule(String key, String rule, String value, List<String> involved) {

        @Override
        public String toString() {
            return key + " " + rule + ", was: " + value;
        }
    }

    /** All rules that the components of a record break, one line each. */
    static final class BrokenRules extends IllegalArgumentException {

        @Serial
        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial") // List.copyOf is serializable, its type does not say so
        private final List<BrokenRule> rules;

        BrokenRules(List<BrokenRule> rules) {
            super(rules.stream().map(BrokenRule::toString).collect(Collectors.joining("\n")));
            this.rules = List.copyOf(rules);
        }

        List<BrokenRule> rules() {
            return rules;
        }
    }
}

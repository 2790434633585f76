package io.swell.shared.config.hocon;

import java.util.List;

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

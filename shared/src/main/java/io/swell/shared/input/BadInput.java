package io.swell.shared.input;

import io.swell.shared.text.ShortText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user's input is invalid. The command prints every problem and ends with exit code 2, without starting anything. */
public final class BadInput extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int LONGEST_VALUE = 80;

    @SuppressWarnings("serial") // never serialized
    private final List<String> problems;

    /**
     * Everything that is wrong.
     *
     * @param problems one sentence each, with key, rule and value
     */
    public BadInput(List<String> problems) {
        super(String.join("\n", problems));
        this.problems = List.copyOf(problems);
    }

    /** One problem: {@code "max-replicas must be at least 1, was: 0"}. */
    public static BadInput of(String key, String rule, @Nullable Object value) {
        return new BadInput(List.of(describe(key, rule, value)));
    }

    /** One problem of a line: {@code "trace.csv:3: service_s must be at least 0, was: -1"}. */
    public static BadInput at(String source, long line, String key, String rule, @Nullable Object value) {
        return new BadInput(List.of(source + ":" + line + ": " + describe(key, rule, value)));
    }

    /**
     * The sentence for one problem.
     *
     * @param value is shortened, and shown without control characters; null if it is missing
     */
    public static String describe(String key, String rule, @Nullable Object value) {
        if (value == null) {
            return key + " is missing and " + rule;
        }
        String text = value.toString().replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
        return text.isEmpty()
                ? key + " is empty and " + rule
                : key + " " + rule + ", was: " + ShortText.of(text, LONGEST_VALUE);
    }

    public List<String> problems() {
        return problems;
    }
}

package io.swell.shared.text;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Quotes text from outside for a log, so that it can neither begin a new line nor hide a part of the message. */
public final class LogText {

    private static final int LONGEST = 500;

    /** Control and format characters, which move the cursor or reorder text, and line separators. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    /** The same, and the characters of the notation itself. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"\\\\]");

    private LogText() {}

    /** In quotes, as in {@code "first\nsecond"}. */
    public static String quoted(String text) {
        String shown = ShortText.of(text, LONGEST);
        return '"' + UNSAFE.matcher(shown).replaceAll(LogText::escaped) + '"';
    }

    /** Of the same length or longer, in one line: {@code first\nsecond}. */
    public static String oneLine(String text) {
        return CONTROL.matcher(text).replaceAll(LogText::escaped);
    }

    private static String escaped(MatchResult found) {
        int character = found.group().codePointAt(0);
        String escape = switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            default -> String.format(Locale.ROOT, "\\u%04x", character);
        };
        return Matcher.quoteReplacement(escape);
    }
}

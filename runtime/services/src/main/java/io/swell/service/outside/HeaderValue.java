package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import io.swell.value.Blob;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of a header with parameters, as in {@code form-data; name="image"}.
 *
 * @param value in lower case
 * @param parameters by their names in lower case
 */
public record HeaderValue(String value, Map<String, String> parameters) {

    /** Browsers do not escape a backslash, so it escapes only a quote. */
    private static final Pattern PARAMETER =
            Pattern.compile("\\G;[\\s;]*+([^\\s=;]++)\\s*+=\\s*+(?:\"((?:[^\"\\\\]++|\\\\\"?+)*+)\"\\s*+|([^;]*+))");

    /** RFC 2047, as .NET and mail libraries write names. White space between two words does not count. */
    private static final Pattern ENCODED_WORD =
            Pattern.compile("=\\?([\\w-]++)\\?([BbQq])\\?([^?]*+)\\?=(?:\\s++(?==\\?))?");

    /** Some clients on Windows send the whole path. */
    private static final Pattern WINDOWS_FOLDER = Pattern.compile("^(?:[A-Za-z]:|\\\\)(?=\\\\).*\\\\");

    public static HeaderValue parse(String text) {
        int end = text.indexOf(';');
        if (end < 0) {
            return new HeaderValue(text.strip().toLowerCase(Locale.ROOT), Map.of());
        }
        Map<String, String> parameters = new HashMap<>();
        PARAMETER
                .matcher(text.substring(end))
                .results()
                .forEach(found -> parameters.putIfAbsent(
                        found.group(1).toLowerCase(Locale.ROOT),
                        found.group(2) != null
                                ? found.group(2).replace("\\\"", "\"")
                                : found.group(3).strip()));
        return new HeaderValue(text.substring(0, end).strip().toLowerCase(Locale.ROOT), parameters);
    }

    /** Empty if it is missing. */
    public String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    /**
     * The file name of a {@code Content-Disposition}.
     *
     * @throws BadBody if no {@link Blob} may have it
     */
    String fileName() {
        try {
            return Blob.of(new byte[0])
                    .named(WINDOWS_FOLDER.matcher(decoded("filename")).replaceFirst(""))
                    .fileName();
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    /**
     * A parameter of a {@code Content-Disposition}, in the notation of RFC 2231, RFC 2047 or HTML forms; empty if it is missing.
     *
     * @throws BadBody if the notation is broken
     */
    String decoded(String name) {
        try {
            String[] extended = extended(name).split("'", 3);
            if (extended.length == 3 && !extended[2].isEmpty()) {
                return URLDecoder.decode(
                        extended[2].replace("+", "%2B"), extended[0].isEmpty() ? UTF_8 : Charset.forName(extended[0]));
            }
            String plain =
                    parameter(name).replace("%0A", "\n").replace("%0D", "\r").replace("%22", "\"");
            return ENCODED_WORD.matcher(plain).replaceAll(word -> Matcher.quoteReplacement(textOf(word)));
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    /** As {@code charset'language'percent-encoded}. A long value comes in numbered sections, which a star marks as encoded. */
    private String extended(String name) {
        StringBuilder joined = new StringBuilder(parameters.containsKey(name + "*0") ? "''" : "");
        for (int i = 0; ; i++) {
            String key = name + "*" + i;
            String section = parameter(key + "*")
                    + URLEncoder.encode(parameter(key), UTF_8).replace('+', ' ');
            if (section.isEmpty()) {
                return i == 0 ? parameter(name + "*") : joined.toString();
            }
            joined.append(section);
        }
    }

    private static String textOf(MatchResult word) {
        byte[] bytes = word.group(2).equalsIgnoreCase("B")
                ? Encodings.base64(word.group(3).getBytes(UTF_8))
                : Encodings.quotedPrintable(word.group(3).replace('_', ' ').getBytes(UTF_8));
        return new String(bytes, Charset.forName(word.group(1)));
    }

    private static BadBody invalid(IllegalArgumentException e) {
        return new BadBody(
                400, LogText.oneLine(ShortText.of("Content-Disposition is not valid: " + e.getMessage(), 300)));
    }
}

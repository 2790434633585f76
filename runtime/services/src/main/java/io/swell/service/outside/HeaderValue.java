package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.input.StrictText;
import io.swell.shared.text.LogText;
import io.swell.shared.text.ShortText;
import io.swell.value.Blob;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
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
     * A parameter of a {@code Content-Disposition}, in the notation of RFC 8187 or of HTML forms; empty if it is missing.
     *
     * @throws BadBody if the notation is broken
     */
    String decoded(String name) {
        String[] extended = parameter(name + "*").split("'", 3); // charset'language'percent-encoded
        if (extended.length < 3 || extended[2].isEmpty()) {
            return text(parameter(name), UTF_8, "Content-Disposition")
                    .replace("%0A", "\n")
                    .replace("%0D", "\r")
                    .replace("%22", "\"");
        }
        try {
            String raw = URLDecoder.decode(extended[2].replace("+", "%2B"), ISO_8859_1);
            return text(raw, extended[0].isEmpty() ? UTF_8 : Charset.forName(extended[0]), "Content-Disposition");
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    /**
     * The text of a header or URL.
     *
     * @param raw with a character for each byte
     * @throws BadBody if it is not of the charset
     */
    static String text(String raw, Charset charset, String what) {
        return StrictText.of(ISO_8859_1.encode(raw), charset)
                .orElseThrow(() -> new BadBody(400, what + " is not valid " + charset));
    }

    private static BadBody invalid(IllegalArgumentException e) {
        return new BadBody(
                400, LogText.oneLine(ShortText.of("Content-Disposition is not valid: " + e.getMessage(), 300)));
    }
}

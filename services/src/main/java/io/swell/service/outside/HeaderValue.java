package io.swell.service.outside;

import io.swell.shared.input.LogText;
import io.swell.shared.input.ShortText;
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
     * The file name of a {@code Content-Disposition}, in the form of RFC 8187 or in that of HTML forms.
     *
     * @throws BadBody if no {@link Blob} may have it
     */
    String fileName() {
        String[] extended = parameter("filename*").split("'", 3);
        try {
            String name = extended.length == 3
                    ? URLDecoder.decode(extended[2].replace("+", "%2B"), Charset.forName(extended[0]))
                    : parameter("filename")
                            .replace("%0A", "\n")
                            .replace("%0D", "\r")
                            .replace("%22", "\"");
            return Blob.of(new byte[0]).named(name).fileName();
        } catch (IllegalArgumentException e) {
            throw new BadBody(
                    400, LogText.oneLine(ShortText.of("Content-Disposition is not valid: " + e.getMessage(), 300)));
        }
    }
}

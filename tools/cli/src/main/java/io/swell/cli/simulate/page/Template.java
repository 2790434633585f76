package io.swell.cli.simulate.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text with placeholders such as {@code {{title}}}. Inserted text is not searched for placeholders. */
record Template(String text) {

    private static final Pattern PLACE = Pattern.compile("\\{\\{([a-z]+)}}");

    static Template ofResource(String name) {
        return new Template(resource(name));
    }

    /** A resource beside this class. */
    static String resource(String name) {
        try (InputStream in = Template.class.getResourceAsStream(name)) {
            byte[] bytes = Objects.requireNonNull(in, name).readAllBytes();
            return new String(bytes, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws NullPointerException if a placeholder has no value */
    String fill(Map<String, String> contents) {
        Matcher matcher = PLACE.matcher(text);
        return matcher.replaceAll(
                place -> Matcher.quoteReplacement(Objects.requireNonNull(contents.get(place.group(1)), place.group())));
    }
}

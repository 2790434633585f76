package io.swell.spring.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts several texts into one entry of the baggage, which limits the number of entries and the spelling of their keys. */
final class BaggageText {

    private BaggageText() {}

    /** The result is ASCII. */
    static String join(Stream<String> texts) {
        return texts.map(text -> URLEncoder.encode(text, UTF_8)).collect(Collectors.joining(","));
    }

    static List<String> split(String joined) {
        return Stream.of(joined.split(",", -1))
                .map(text -> URLDecoder.decode(text, UTF_8))
                .toList();
    }
}

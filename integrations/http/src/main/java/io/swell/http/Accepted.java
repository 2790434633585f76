package io.swell.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.swell.service.outside.HeaderValue;
import io.swell.shared.protocol.service.BinaryKind;
import io.swell.value.Blob;
import java.util.List;
import java.util.stream.Stream;

/** Parses the headers {@code Accept} and {@code Accept-Encoding} (RFC 9110, 12.4 and 12.5). */
final class Accepted {

    static final String JSON = "application/json";

    private static final Accepted NOTHING_NAMED = new Accepted(List.of());

    private record Range(String name, double quality) {}

    private final List<Range> ranges;

    private Accepted(List<Range> ranges) {
        this.ranges = ranges;
    }

    /** All lines of the header are one list. */
    static Accepted of(HttpHeaders headers, CharSequence name) {
        return !headers.contains(name)
                ? NOTHING_NAMED
                : new Accepted(headers.getAll(name).stream()
                        .flatMap(line -> Stream.of(line.split(",", -1)))
                        .map(HeaderValue::parse)
                        .filter(it -> !it.value().isEmpty())
                        .map(it -> new Range(it.value(), qualityOf(it.parameter("q"))))
                        .toList());
    }

    private static double qualityOf(String text) {
        try {
            return text.isEmpty() ? 1 : Double.parseDouble(text);
        } catch (NumberFormatException _) {
            return 1;
        }
    }

    boolean takesGzip() {
        return quality("gzip", "*") > 0;
    }

    /** Whether the first type has a higher quality, or the same and is named first. Generated clients name all types. */
    boolean prefers(String type, String other) {
        int order = Double.compare(qualityOfType(type), qualityOfType(other));
        return order > 0 || (order == 0 && qualityOfType(type) > 0 && place(type) < place(other));
    }

    /**
     * Whether a file is sent as it is.
     *
     * @param jsonTypes those in which it could be sent as Base64
     */
    boolean takesAsFile(BinaryKind kind, String mediaType, List<String> jsonTypes) {
        if (kind == BinaryKind.NONE || ranges.isEmpty()) {
            return kind == BinaryKind.BLOB;
        }
        double asFile = Math.max(qualityOfType(HeaderValue.parse(mediaType).value()), qualityOfType(Blob.ANY_TYPE));
        return jsonTypes.stream()
                .allMatch(json -> kind == BinaryKind.BLOB
                        ? asFile >= qualityOfType(json)
                        : qualityOfType(json) == 0 || prefers(Blob.ANY_TYPE, json));
    }

    private double qualityOfType(String type) {
        return quality(type, type.substring(0, type.indexOf('/')) + "/*", "*/*");
    }

    /** That of the first of these names that the header has. */
    private double quality(String... names) {
        for (String name : names) {
            int place = place(name);
            if (place < ranges.size()) {
                return ranges.get(place).quality();
            }
        }
        return 0;
    }

    /** The number of ranges if it is not named. */
    private int place(String name) {
        int place = 0;
        while (place < ranges.size() && !ranges.get(place).name().equals(name)) {
            place++;
        }
        return place;
    }
}

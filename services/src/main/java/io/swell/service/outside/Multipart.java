package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.swell.shared.input.BadInput;
import io.swell.shared.protocol.service.Upload;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Splits a body of the type {@code multipart/form-data} (RFC 7578) that is in memory. For one body. */
final class Multipart {

    static final int MOST_PARTS = 256;

    private static final int LONGEST_HEADERS = 4 * 1_024;
    private static final byte[] BLANK_LINE = "\r\n\r\n".getBytes(UTF_8);

    private final byte[] body;
    private final int size;
    private final byte[] delimiter;

    private Multipart(byte[] body, int size, String boundary) {
        this.body = body;
        this.size = size;
        this.delimiter = ("\r\n--" + boundary).getBytes(UTF_8);
    }

    /** @throws BadBody if it is malformed or beyond the limits */
    static List<Upload.Item> split(byte[] body, int size, String boundary) {
        return new Multipart(body, size, boundary).parts();
    }

    private List<Upload.Item> parts() {
        List<Upload.Item> parts = new ArrayList<>();
        // The first boundary needs no line break before it.
        int at = matches(0, delimiter, 2) ? -2 : nextDelimiter(0);
        for (at += delimiter.length; !isLast(at); ) {
            if (parts.size() == MOST_PARTS) {
                throw new BadBody(413, "a form must have at most " + MOST_PARTS + " parts");
            }
            int end = nextDelimiter(at);
            parts.add(part(at, end));
            at = end + delimiter.length;
        }
        return parts;
    }

    private boolean isLast(int afterDelimiter) {
        return afterDelimiter + 2 <= size && body[afterDelimiter] == '-' && body[afterDelimiter + 1] == '-';
    }

    private int nextDelimiter(int from) {
        int found = indexOf(delimiter, from, size);
        if (found < 0) {
            throw new BadBody(400, "the form ends without its last boundary");
        }
        return found;
    }

    /** @param begin the rest of the boundary's line, which the headers follow */
    private Upload.Item part(int begin, int end) {
        // The blank line after the headers of an empty part may be that of the next delimiter.
        int blank = indexOf(BLANK_LINE, begin, Math.min(end + 2, begin + LONGEST_HEADERS));
        if (blank < 0) {
            throw new BadBody(
                    400,
                    "each part of a form must have headers of at most " + LONGEST_HEADERS
                            + " bytes, and then a blank line");
        }
        Map<String, String> headers = new HashMap<>();
        for (String line : new String(body, begin, blank - begin, UTF_8).split("\r\n", -1)) {
            String[] header = line.split(":", 2);
            if (header.length == 2) {
                headers.putIfAbsent(header[0].toLowerCase(Locale.ROOT), header[1].strip());
            } else if (!line.isBlank()) {
                throw new BadBody(
                        400,
                        BadInput.describe(
                                "a header of a part", "must be a name, a colon and a value in one line", line));
            }
        }
        HeaderValue disposition = HeaderValue.parse(headers.getOrDefault("content-disposition", ""));
        if (!disposition.value().equals("form-data")
                || disposition.parameter("name").isEmpty()) {
            throw new BadBody(400, "each part of a form must have Content-Disposition: form-data, with a name");
        }
        return new Upload.Item(
                disposition.parameter("name"),
                Arrays.copyOfRange(body, Math.min(blank + BLANK_LINE.length, end), end),
                headers.getOrDefault("content-type", ""),
                disposition.fileName());
    }

    private int indexOf(byte[] wanted, int from, int to) {
        for (int at = from; at + wanted.length <= to; at++) {
            if (body[at] == '\r' && matches(at, wanted, 0)) {
                return at;
            }
        }
        return -1;
    }

    private boolean matches(int at, byte[] wanted, int skipped) {
        int end = at + wanted.length - skipped;
        return end <= size && Arrays.equals(body, at, end, wanted, skipped, wanted.length);
    }
}

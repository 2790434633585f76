package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Splits a body of the type {@code multipart/form-data} (RFC 7578) that is in memory, in linear time. For one body.
 *
 * <p>Netty's decoder is not used. It silently drops the last part of a form that is cut off, turns commas and colons in a file's name into
 * spaces, and loses the media type of a field, which tells JSON from text. And the management endpoint reads forms without Netty.
 */
final class Multipart {

    static final int MOST_PARTS = 256;

    private static final int LONGEST_HEADERS = 4 * 1_024;

    private final byte[] body;
    private final int size;
    private final byte[] boundary;

    private Multipart(byte[] body, int size, String boundary) {
        this.body = body;
        this.size = size;
        this.boundary = ("--" + boundary).getBytes(ISO_8859_1);
    }

    /** @throws BadBody if it is malformed or beyond the limits */
    static List<FormPart> split(byte[] body, int size, String boundary) {
        return new Multipart(body, size, boundary).parts();
    }

    private List<FormPart> parts() {
        List<FormPart> parts = new ArrayList<>();
        int at = isBoundary(0) ? 0 : nextBoundary(0, false);
        if (at < 0) {
            throw new BadBody(400, "the form has no line with the boundary that Content-Type names");
        }
        // Scripts often end lines with LF alone. The first line decides, since a file may end with CR.
        boolean hasCr = is(nextLine(at + boundary.length) - 2, '\r');
        while (!isLast(at)) {
            if (parts.size() == MOST_PARTS) {
                throw new BadBody(413, "a form must have at most " + MOST_PARTS + " parts");
            }
            int begin = nextLine(at + boundary.length);
            at = nextBoundary(begin - 1, hasCr);
            if (at < 0) {
                throw new BadBody(400, "the form ends without its last boundary");
            }
            parts.add(part(begin, at - (hasCr ? 2 : 1)));
        }
        return parts;
    }

    /** Where the next line with a boundary begins; -1 if there is none. */
    private int nextBoundary(int from, boolean hasCr) {
        for (int at = from; at < size; at++) {
            if (body[at] == '\n' && (!hasCr || is(at - 1, '\r')) && isBoundary(at + 1)) {
                return at + 1;
            }
        }
        return -1;
    }

    /** A line that only begins like the boundary is content. */
    private boolean isBoundary(int at) {
        int end = at + boundary.length;
        return end <= size
                && Arrays.equals(body, at, end, boundary, 0, boundary.length)
                && nextLine(isLast(at) ? end + 2 : end) >= 0;
    }

    private boolean isLast(int boundaryAt) {
        return is(boundaryAt + boundary.length, '-') && is(boundaryAt + boundary.length + 1, '-');
    }

    /** Where the next line begins, or the body ends; -1 if the rest of this line is not blank. */
    private int nextLine(int from) {
        int at = from;
        while (is(at, ' ') || is(at, '\t') || is(at, '\r')) {
            at++;
        }
        return at == size ? size : is(at, '\n') ? at + 1 : -1;
    }

    private boolean is(int at, char wanted) {
        return at >= 0 && at < size && body[at] == wanted;
    }

    /** The blank line after the headers of an empty part may be the line break at its {@code end}. */
    private FormPart part(int begin, int end) {
        for (int at = begin; at <= Math.min(end, begin + LONGEST_HEADERS); at++) {
            int last = is(at, '\r') ? at + 1 : at;
            if (is(at - 1, '\n') && is(last, '\n')) {
                return new FormPart(
                        new String(body, begin, at - begin, ISO_8859_1),
                        Arrays.copyOfRange(body, Math.min(last + 1, end), end));
            }
        }
        throw new BadBody(
                400,
                "each part of a form must have headers of at most " + LONGEST_HEADERS
                        + " bytes, and then a blank line");
    }
}

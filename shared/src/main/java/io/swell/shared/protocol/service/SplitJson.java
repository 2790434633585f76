package io.swell.shared.protocol.service;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A JSON value whose binary parts are kept beside the text, so that they travel between nodes without Base64.
 *
 * @param text has a {@link #GAP} for each of the binaries
 * @param kind other than {@code NONE} if the whole value is a file, which is then the only binary
 */
public record SplitJson(String text, List<byte[]> binaries, BinaryKind kind, String mediaType, String fileName) {

    /** JSON has this character only as an escape sequence. */
    public static final char GAP = '\0';

    public static SplitJson of(String json) {
        return new SplitJson(json, List.of(), BinaryKind.NONE, "", "");
    }

    /** The content of a file. */
    public byte[] bytes() {
        return binaries.getFirst();
    }

    /** The whole value, with Base64 in the gaps. */
    public String json() {
        if (binaries.isEmpty()) {
            return text;
        }
        List<String> pieces = new ArrayList<>();
        int from = 0;
        for (byte[] binary : binaries) {
            int gap = text.indexOf(GAP, from);
            pieces.add(text.substring(from, gap));
            pieces.add(Base64.getEncoder().encodeToString(binary));
            from = gap + 1;
        }
        pieces.add(text.substring(from));
        return String.join("\"", pieces);
    }
}

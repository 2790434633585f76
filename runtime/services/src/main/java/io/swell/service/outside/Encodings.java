package io.swell.service.outside;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/** The charsets and transfer encodings in which clients write names, text and files. */
final class Encodings {

    /** What browsers mean by Latin-1: it has letters in place of control characters. */
    private static final Charset WESTERN = Charset.forName("windows-1252");

    private Encodings() {}

    /**
     * The text of a header or URL: in the declared charset if it is valid there, and otherwise in Latin-1.
     *
     * @param raw with a character for each byte
     */
    static String text(String raw, Charset declared) {
        byte[] bytes = raw.getBytes(ISO_8859_1);
        Charset charset = actual(bytes, declared);
        return new String(
                bytes, !charset.equals(ISO_8859_1) && isValid(ByteBuffer.wrap(bytes), charset) ? charset : WESTERN);
    }

    /** Some clients declare Latin-1 or ASCII for every form. Text that really is Latin-1 is hardly ever valid UTF-8. */
    static Charset actual(byte[] bytes, Charset ofForm) {
        boolean isDoubtful = ofForm.equals(ISO_8859_1) || ofForm.equals(US_ASCII);
        return isDoubtful && isValid(ByteBuffer.wrap(bytes), UTF_8) ? UTF_8 : ofForm;
    }

    /** Decodes piece by piece, so that a large file is recognized by its first bytes and is not copied. */
    static boolean isValid(ByteBuffer bytes, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder();
        CharBuffer piece = CharBuffer.allocate(Math.min(bytes.remaining() + 2, 4_096));
        CoderResult result;
        do {
            result = decoder.decode(bytes, piece.clear(), true);
        } while (result.isOverflow());
        return !result.isError();
    }

    /**
     * Skips only white space. Java's decoder for MIME skips all foreign bytes, and would garble a file that is not encoded.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    static byte[] base64(byte[] encoded) {
        byte[] letters = new byte[encoded.length];
        int size = 0;
        for (byte each : encoded) {
            if (!Character.isWhitespace(each)) {
                letters[size++] = each;
            }
        }
        return Base64.getDecoder().decode(Arrays.copyOf(letters, size));
    }

    /** @throws IllegalArgumentException if it is not valid by RFC 2045 */
    static byte[] quotedPrintable(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        ByteBuffer out = ByteBuffer.allocate(encoded.length);
        while (in.hasRemaining()) {
            byte next = in.get();
            if (next != '=') {
                out.put(next);
            } else if (in.remaining() >= 2 && HexFormat.isHexDigit(encoded[in.position()])) {
                out.put((byte) (HexFormat.fromHexDigit(in.get()) * 16 + HexFormat.fromHexDigit(in.get())));
            } else {
                skipLineBreak(in);
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private static void skipLineBreak(ByteBuffer in) {
        for (byte next = 0; next != '\n' && in.hasRemaining(); ) {
            next = in.get();
            if (!Character.isWhitespace(next)) {
                throw new IllegalArgumentException("two hexadecimal digits or a line break must follow each =");
            }
        }
    }
}

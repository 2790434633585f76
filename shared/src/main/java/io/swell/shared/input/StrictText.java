package io.swell.shared.input;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;

/** Decodes bytes in a known charset. Unlike {@code new String}, it replaces no bytes that do not fit. */
public final class StrictText {

    private StrictText() {}

    /** The text without its byte-order mark; empty if the bytes are not of the charset. */
    public static Optional<String> of(ByteBuffer bytes, Charset charset) {
        try {
            String text = charset.newDecoder().decode(bytes).toString();
            return Optional.of(text.startsWith("\uFEFF") ? text.substring(1) : text);
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }
}

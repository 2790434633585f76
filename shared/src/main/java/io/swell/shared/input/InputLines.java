package io.swell.shared.input;

import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import org.jspecify.annotations.Nullable;

/** Reads numbered lines of limited length. */
public final class InputLines implements Closeable {

    private final String source;
    private final Reader reader;
    private final int longest;
    private final StringBuilder line = new StringBuilder();
    private long number;
    /** A line feed after it belongs to the same line end. It is not waited for, since the input may be interactive. */
    private boolean endedWithCr;

    /**
     * @param source name for messages
     * @param longest a longer line, in characters, is refused
     */
    public InputLines(String source, Reader reader, int longest) {
        this.source = source;
        this.reader = reader;
        this.longest = longest;
    }

    /**
     * The next line without its end, or null after the last.
     *
     * @throws BadInput if it is too long or cannot be decoded
     */
    public @Nullable String next() throws IOException {
        number++;
        line.setLength(0);
        try {
            return readLine();
        } catch (CharacterCodingException _) {
            throw BadInput.of(source, "must be text in UTF-8", "other bytes");
        }
    }

    /** A problem with the current line. */
    public BadInput refuse(String key, String rule, @Nullable Object value) {
        return BadInput.at(source, number, key, rule, String.valueOf(value));
    }

    private @Nullable String readLine() throws IOException {
        int c = reader.read();
        if (endedWithCr && c == '\n') {
            c = reader.read();
        }
        endedWithCr = false;
        if (c < 0) {
            return null;
        }
        for (; c >= 0 && c != '\n' && c != '\r'; c = reader.read()) {
            if (line.length() == longest) {
                throw refuse("line", "must have at most " + longest + " characters", line);
            }
            line.append((char) c);
        }
        endedWithCr = c == '\r';
        return line.toString();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}

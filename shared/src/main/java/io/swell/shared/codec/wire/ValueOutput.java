package io.swell.shared.codec.wire;

import java.io.IOException;

/** Lays out the parts of one value as bytes. */
public interface ValueOutput {

    /** The bytes would exceed their limit. */
    final class Full extends IOException {
        private static final long serialVersionUID = 1L;

        Full(int limit) {
            super("more than " + limit + " bytes");
        }
    }

    void writeNull() throws IOException;

    void writeBoolean(boolean value) throws IOException;

    void writeWhole(long value) throws IOException;

    void writeFloat(float value) throws IOException;

    void writeDouble(double value) throws IOException;

    void writeText(String text) throws IOException;

    /** It is read as the text of its name. */
    void writeConstant(Kind constant) throws IOException;

    void writeBytes(byte[] bytes) throws IOException;

    void writeLongs(long[] numbers) throws IOException;

    /** Lists and fields need a kind around them. */
    void beginKind(Kind kind) throws IOException;

    void endKind(Kind kind) throws IOException;

    void beginList() throws IOException;

    void endList() throws IOException;

    void beginFields() throws IOException;

    /** Directly after {@link #beginFields}. Returns the number for references to this object. */
    int writeNumberOfObject() throws IOException;

    /** In the order of the kind's fields. */
    void beginField(String name) throws IOException;

    void omitField() throws IOException;

    void endFields() throws IOException;

    /** In place of the fields of an object that was written before. */
    void writeReference(int number) throws IOException;

    byte[] finish() throws IOException;

    /** Whether UTF-8 can hold it. It cannot hold half of a surrogate pair, which {@code substring} leaves of an emoji. */
    static boolean isUnicode(String text) {
        int i = 0;
        while (i < text.length()) {
            char unit = text.charAt(i++);
            if (Character.isSurrogate(unit)
                    && (i == text.length() || !Character.isSurrogatePair(unit, text.charAt(i++)))) {
                return false;
            }
        }
        return true;
    }
}

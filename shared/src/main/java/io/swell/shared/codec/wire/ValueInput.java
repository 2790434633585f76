package io.swell.shared.codec.wire;

import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link ValueOutput} wrote, token by token. Damaged bytes cause an {@link IOException}. */
public interface ValueInput extends Closeable {

    /** In place of the number of an object. */
    int NONE = -1;

    /** Levels of values within values. Jackson reads no more. */
    int DEEPEST = 1_000;

    Token next() throws IOException;

    Token token();

    /** That of the current token. CBOR has only the names of classes that are not implied. */
    @Nullable
    Kind kind();

    /** After the value of a {@link Token#WRAPPED}. */
    void endKind() throws IOException;

    long whole() throws IOException;

    double fraction() throws IOException;

    byte[] bytes() throws IOException;

    /** Null if the value is something else. */
    @Nullable
    String text() throws IOException;

    /** Null if the value is something else. */
    long @Nullable [] longs() throws IOException;

    /** The number of the earlier object that the current value refers to, or {@link #NONE}. */
    int reference() throws IOException;

    /** At {@link Token#FIELDS}: the number by which later values may refer to this object, or {@link #NONE}. */
    int numberOfObject() throws IOException;

    /** The name of the next field, if no kind lists it; null at the end of the fields. */
    @Nullable
    String nextName() throws IOException;

    /** Goes to the last token of the current value. */
    void skip() throws IOException;

    /** At a reference: another input, which stands at that object. */
    ValueInput at(int number) throws IOException;
}

package io.swell.shared.codec.wire;

/** What a {@link ValueInput} stands at. */
public enum Token {
    NULL,
    TRUE,
    FALSE,
    WHOLE,
    FRACTION,
    TEXT,
    BYTES,
    LONGS,
    /** A {@link Kind}, whose value begins with the next token. */
    WRAPPED,
    FIELDS,
    LIST,
    /** Of a list. */
    END,
    /** In place of a field that the sender has left out. */
    ABSENT
}

package io.swell.shared.codec.wire;

/** The first byte of each token of a value. The first four begin ranges, which hold a small number as well. */
final class Head {

    /** Plus a whole number. */
    static final int SMALL = 0x00;

    /** Plus the length of a text in UTF-8. */
    static final int SHORT_TEXT = 0x40;

    /** Plus the index of a kind. */
    static final int EARLY_KIND = 0x80;

    /** Plus the length of a signed number, from 1 to 8 bytes. */
    static final int WHOLE = 0xE0;

    static final int NULL = 0xF0;
    static final int FALSE = 0xF1;
    static final int TRUE = 0xF2;
    static final int END = 0xF3;
    static final int ABSENT = 0xF4;
    static final int FLOAT = 0xF5;
    static final int DOUBLE = 0xF6;

    // These are followed by a length, an index or an offset.
    static final int TEXT = 0xF7;
    static final int UTF16 = 0xF8;
    static final int BYTES = 0xF9;
    static final int LONGS = 0xFA;
    static final int KIND = 0xFB;
    static final int REFERENCE = 0xFC;

    private Head() {}
}

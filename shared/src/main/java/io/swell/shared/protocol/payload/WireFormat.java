package io.swell.shared.protocol.payload;

/** The format of the message in which a payload travels. */
public enum WireFormat {
    /** Any message, written by Jackson. */
    CBOR,
    /** Calls and their results without Jackson, which is faster. */
    PACKED;

    /** Ends the name of every replica, and so tells replicas from other actors. */
    public static final String MARK = "++";
}

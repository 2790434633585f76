package io.swell.shared.protocol.payload;

/** The format of the message in which a payload travels. */
public enum WireFormat {
    /** Any message, written by Jackson. */
    CBOR,
    /** Calls and their results without Jackson, which is faster. */
    PACKED;

    /** Ends the name of every replica, and so tells replicas from other actors. */
    public static final String MARK = "++";

    /** The whole end of that name. Nodes of 0.11 send {@link #PACKED} calls only to replicas that have it. */
    public static final String PACKED_MARK = "+" + MARK;

    /** The same sign in a payload, without which nodes of 0.11 refuse it. */
    static final int READS_PACKED = 3;
}

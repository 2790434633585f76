package io.swell.shared.protocol.payload;

/**
 * Tells other processes which format of users' values this one reads. A replica shows it in the name of its actor, which reaches every
 * handle through a controller of any version. A caller shows it in each request. Without these signs, a forgotten node of version 0.5 would
 * send an older format, which could be read as wrong values.
 */
public final class WireFormat {

    /** Ends the name of a replica. */
    public static final String MARK = "++";

    /** The same in a payload. */
    static final int READS = 2;

    static final String TOO_OLD =
            "runs Swell 0.4 or older, whose format of values this version does not have; upgrade all nodes to 0.5 first";

    private WireFormat() {}
}

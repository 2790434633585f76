package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;

/**
 * The format of calls that another process reads. A replica shows it in the name of its actor, which reaches every handle through a
 * controller of any version. A caller shows it in each request. So nothing is remembered about an address, at which another version may
 * start.
 */
public enum WireFormat {
    /** All versions read it. */
    CBOR,
    /** Calls and their results without Jackson. Versions up to 0.8 cannot read it. */
    PACKED;

    /** Ends the name of every replica. Without it, a node of 0.5 would send an older format, which could be read as wrong values. */
    public static final String MARK = "++";

    /** Ends the name of a replica that reads {@link #PACKED}. */
    public static final String PACKED_MARK = "+" + MARK;

    /** The same signs in a payload. */
    static final int READS_CBOR = 2;

    static final int READS_PACKED = 3;

    static final String TOO_OLD =
            "runs Swell 0.4 or older, whose format of values this version does not have; upgrade all nodes to 0.5 first";

    public static WireFormat ofReplica(ActorRef<?> replica) {
        return replica.path().name().endsWith(PACKED_MARK) ? PACKED : CBOR;
    }

    /** Of the process that has encoded this request. */
    public static WireFormat ofCaller(Payload request) {
        return request.toWire().reads() >= READS_PACKED ? PACKED : CBOR;
    }
}

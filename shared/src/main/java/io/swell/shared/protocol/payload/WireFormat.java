package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;

/**
 * The version of the serialization format for users' values that another process can read. A replica shows it in the name of its
 * actor, which reaches every handle through a controller of any version. A caller shows it in each request.
 */
public enum WireFormat {
    /** CBOR with the names of the fields in each object. Version 0.4 reads no other. */
    FIELDS,
    /** Names each class and its fields once. */
    COMPACT;

    /** Ends the name of a replica that reads {@link #COMPACT}. Without the last sign, version 0.4 would send a format that loses data. */
    public static final String MARK = "++";

    /** The same in a request. */
    static final int READS = 2;

    public static WireFormat of(ActorRef<?> replica) {
        return replica.path().name().endsWith(MARK) ? COMPACT : FIELDS;
    }
}

package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;

/**
 * The version of the serialization format for users' values that another process can read. A replica shows it in the name of its
 * actor, which reaches every handle through a controller of any version. A caller shows it in each request.
 */
public enum WireFormat {
    /** That of {@link io.swell.shared.codec.ValueCodecs}. */
    FIELDS;

    /** Ends the name of a replica. Without it, version 0.4 would send a format that loses data. */
    public static final String MARK = "+";

    public static WireFormat of(ActorRef<?> replica) {
        return FIELDS;
    }
}

package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;

/**
 * The version of the serialization format for users' values that another process can read. A replica shows it in the name of its
 * actor, which reaches every handle through a controller of any version. A caller shows it in each request.
 */
public enum WireFormat {
    /** That of {@link io.swell.shared.codec.ValueCodecs}. */
    FIELDS,
    /** Jackson's, with the application's annotations. Processes up to version 0.3 read no other. */
    JACKSON;

    /** Ends the name of a replica that reads {@link #FIELDS}. */
    public static final String MARK = "+";

    public static WireFormat of(ActorRef<?> replica) {
        return replica.path().name().endsWith(MARK) ? FIELDS : JACKSON;
    }
}

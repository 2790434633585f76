package io.swell.shared.protocol.payload;

import akka.actor.typed.ActorRef;
import java.io.NotSerializableException;

/**
 * Tells other processes which format of users' values this one reads. A replica shows it in the name of its actor, which reaches every
 * handle through a controller of any version. A caller shows it in each request. Without these signs, a node of version 0.5 would send the
 * format of 0.4, which this version cannot read.
 */
public final class WireFormat {

    /** Ends the name of a replica. */
    public static final String MARK = "++";

    /** The same in a payload. */
    static final int READS = 2;

    static final String TOO_OLD =
            "runs Swell 0.4 or older, whose format of values this version does not have; upgrade all nodes to 0.5 first";

    private static final String MARK_OF_0_4 = "+";

    private WireFormat() {}

    /** Refuses a replica of version 0.4, which would report the request as damaged, or not answer it. */
    public static void requireReadBy(ActorRef<?> replica) throws NotSerializableException {
        String name = replica.path().name();
        if (!name.endsWith(MARK) && name.endsWith(MARK_OF_0_4)) {
            throw new NotSerializableException(
                    "the node " + replica.path().address().hostPort() + " " + TOO_OLD);
        }
    }
}

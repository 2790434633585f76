package io.swell.replica.host;

import akka.actor.ActorPath;
import akka.actor.AllDeadLetters;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand.RequestRefused;
import io.swell.shared.protocol.PackedCalls;
import io.swell.shared.protocol.ReplicaCommand.Execute;
import io.swell.shared.protocol.payload.WireFormat;
import io.swell.shared.transport.DeadLetterFilter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Refuses requests that reach a replica of this process after its end, so that their handles send them to other
 * replicas. Without an answer they would fail.
 */
public final class LateRequests {

    private static final String SEPARATOR = ":";

    private LateRequests() {}

    /** For the replicas of this host, whose names are {@link #nameOf} */
    public static Behavior<AllDeadLetters> create(ActorPath host) {
        return Behaviors.setup(context -> {
            DeadLetterFilter.subscribe(
                    context.getSelf(),
                    message -> message instanceof Execute || message instanceof PackedCalls.Arrived,
                    context.getSystem());
            return Behaviors.receiveMessage(letter -> {
                ActorPath replica = letter.recipient().path();
                List<?> messages = letter.message() instanceof PackedCalls.Arrived several
                        ? several.messages()
                        : List.of(letter.message());
                for (Object message : messages) {
                    if (message instanceof Execute execute && replica.parent().equals(host)) {
                        execute.replyTo()
                                .tell(new RequestRefused(
                                        execute.requestId(), replicaNamed(replica.name()), true, false));
                    }
                }
                return Behaviors.same();
            });
        });
    }

    /** The actor name of a replica; unique if the number is. */
    public static String nameOf(ReplicaId replica, long number) {
        return replica.deployment()
                + SEPARATOR
                + URLEncoder.encode(replica.suffix(), StandardCharsets.UTF_8)
                + SEPARATOR
                + number
                + WireFormat.MARK;
    }

    private static ReplicaId replicaNamed(String name) {
        String[] parts = name.split(SEPARATOR, -1);
        return new ReplicaId(new DeploymentId(parts[0]), URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
}

package io.swell.handle.directory;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.DirectoryCommand;
import java.util.Map;

/** Requests the number of running replicas of each deployment that this process has handles for. */
public record CountReplicas(ActorRef<Counted> replyTo) implements DirectoryCommand.Local {

    /** The answer. */
    public record Counted(Map<DeploymentId, Integer> running) {}
}

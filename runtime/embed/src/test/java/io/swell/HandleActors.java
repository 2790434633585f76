package io.swell;

import akka.actor.typed.ActorRef;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.protocol.HandleCommand;

/** The actors behind handles, for tests that must see every answer. A handle's future would hide a second one. */
public final class HandleActors {

    private HandleActors() {}

    public static ActorRef<HandleCommand> spawn(Swell swell, String deployment) {
        return swell.spawnHandle(new DeploymentId(deployment));
    }
}

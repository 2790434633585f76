package io.swell.controller.saved;

import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import io.swell.shared.protocol.ControllerCommand;

/**
 * Tells a starting controller that a node no longer counts for the {@link Quorum}. A read or write that waits for that node would run
 * into its timeout, so it is made again.
 */
enum MajorityChanged implements ControllerCommand.Local {
    INSTANCE;

    /** Holds at once, unlike a subscription by message, so that no change after the first read is missed. */
    static void subscribe(ActorContext<ControllerCommand> context) {
        context.getSystem()
                .classicSystem()
                .getEventStream()
                .subscribe(Adapter.toClassic(context.getSelf()), MajorityChanged.class);
    }
}

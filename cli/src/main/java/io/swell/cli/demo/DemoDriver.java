package io.swell.cli.demo;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import io.swell.node.demo.DemoMessage;

/** Generates the demo's load in one of its processes. */
final class DemoDriver {

    static final ServiceKey<Command> KEY = ServiceKey.create(Command.class, "swell-demo-driver");

    /** Messages to a driver. */
    sealed interface Command extends DemoMessage {}

    /** Starts the load. */
    record Begin() implements Command {}

    record GetProgress(ActorRef<Progress> replyTo) implements Command {}

    /**
     * The progress of a driver.
     *
     * @param done whether all of the load has been sent; requests may still be open
     */
    record Progress(OutcomeCounts counts, int handles, boolean done) implements DemoMessage {}

    private DemoDriver() {}

    static Behavior<Command> create(OpenLoopLoad load) {
        return Behaviors.setup(context -> {
            context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
            return Behaviors.receive(Command.class)
                    .onMessage(Begin.class, begin -> {
                        load.begin();
                        return Behaviors.same();
                    })
                    .onMessage(GetProgress.class, ask -> {
                        ask.replyTo().tell(new Progress(load.counts(), load.handles(), load.isSent()));
                        return Behaviors.same();
                    })
                    .build();
        });
    }
}

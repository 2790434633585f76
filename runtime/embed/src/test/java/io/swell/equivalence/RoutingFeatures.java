package io.swell.equivalence;

import static io.swell.equivalence.Feature.classic;
import static io.swell.equivalence.Feature.props;
import static io.swell.equivalence.Feature.reacting;
import static io.swell.equivalence.Feature.reply;
import static io.swell.equivalence.Trace.PATIENCE;

import akka.actor.ActorRef;
import akka.actor.DeadLetter;
import akka.actor.Kill;
import akka.actor.PoisonPill;
import akka.pattern.Patterns;
import akka.routing.Broadcast;
import akka.routing.GetRoutees;
import akka.routing.Routees;

/** The messages that Akka's chapter on classic routing handles specially. */
final class RoutingFeatures {

    private RoutingFeatures() {}

    static Feature broadcastsToAllActors() {
        return reacting((actor, message, trace) -> reply(actor, message))
                .withActors(2)
                .when(caller -> caller.tell(new Broadcast("news")))
                .shows("caller: news", "caller: news");
    }

    static Feature keepsABroadcastInOrder() {
        return classic(ClassicActors::echo)
                .when(caller -> {
                    caller.send("a");
                    caller.tell(new Broadcast("b"));
                    caller.send("c");
                })
                .shows("caller: echo a", "caller: echo b", "caller: echo c");
    }

    static Feature stopsGracefullyAfterItsMessages() {
        return classic(ClassicFailures::mortal)
                .when(caller -> {
                    caller.send("a", "b");
                    caller.note(Patterns.gracefulStop(caller.router, PATIENCE, new Broadcast(PoisonPill.getInstance()))
                            .toCompletableFuture()
                            .get());
                })
                .shows("actor: preStart", "caller: 1", "caller: 2", "actor: postStop", "script: true")
                .butWithSwell(Difference.POISON_PILL, "actor: preStart", "caller: 1", "caller: 2", "script: true");
    }

    static Feature killsItsActors() {
        return classic(ClassicFailures::mortal)
                .when(caller -> command(caller, new Broadcast(Kill.getInstance())))
                .shows("actor: preStart", "actor: postStop")
                .butWithSwell(Difference.COMMANDS, "actor: preStart", "commander: dead letter");
    }

    static Feature listsItsRoutees() {
        return classic(ClassicActors::echo)
                .when(caller -> {
                    caller.ask("is there an actor?");
                    command(caller, GetRoutees.getInstance());
                })
                .shows("commander: routees: 1");
    }

    /** Traces its answer, or that it has become a dead letter. */
    static void command(Caller caller, Object command) {
        ActorRef commander = caller.spawn(
                props(caller.trace, (actor, message, trace) -> {
                    if (message instanceof Routees routees) {
                        trace.note(
                                "commander", "routees: " + routees.getRoutees().size());
                    } else if (!(message instanceof DeadLetter letter)) {
                        trace.note("commander", message);
                    } else if (letter.sender().equals(actor.getSelf())) {
                        trace.note("commander", "dead letter");
                    }
                }),
                "commander");
        caller.system.getEventStream().subscribe(commander, DeadLetter.class);
        caller.router.tell(command, commander);
    }
}

package io.swell.replica.host;

import akka.actor.typed.ActorRef;
import io.swell.shared.protocol.ControllerCommand;
import io.swell.shared.protocol.Term;
import java.util.Optional;

/** Tracks which controller a replica host obeys and reports to. */
final class ControllerLink {

    private Term highest = Term.NONE;
    private long refused;
    private Optional<ActorRef<ControllerCommand>> controller = Optional.empty();

    /** Whether an order of this term is valid. A higher term than before replaces the controller. */
    boolean accepts(Term term) {
        if (term.isBefore(highest)) {
            refused++;
            return false;
        }
        if (highest.isBefore(term)) {
            highest = term;
            controller = Optional.empty();
        }
        return true;
    }

    Term highest() {
        return highest;
    }

    long refused() {
        return refused;
    }

    Optional<ActorRef<ControllerCommand>> controller() {
        return controller;
    }

    void introduce(ActorRef<ControllerCommand> introduced) {
        controller = Optional.of(introduced);
    }
}

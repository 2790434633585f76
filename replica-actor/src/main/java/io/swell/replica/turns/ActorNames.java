package io.swell.replica.turns;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.swell.shared.id.DeploymentId;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the actors that one deployment has on this node, since programs name files and journals after an actor. A new actor takes the
 * lowest free number, and so finds what an ended one has stored. Akka never repeats the name of a pool's routee, so a pool releases none. Thread-safe.
 */
final class ActorNames implements Extension {

    static final String TYPED = "handler";
    static final String CLASSIC = "actor";

    private static final ExtensionId<ActorNames> ID = new ExtensionId<>() {
        @Override
        public ActorNames createExtension(ActorSystem<?> system) {
            return new ActorNames();
        }
    };

    private final Map<DeploymentId, BitSet> taken = new HashMap<>();

    private ActorNames() {}

    static ActorNames of(ActorSystem<?> system) {
        return system.registerExtension(ID);
    }

    /** The first has no number, since data that version 0.10 has stored may be under the bare name. */
    static String nameOf(String kind, int number) {
        return number == 1 ? kind : kind + "-" + number;
    }

    /** Returns a number from 1. */
    synchronized int take(DeploymentId deployment) {
        BitSet numbers = taken.computeIfAbsent(deployment, _ -> new BitSet());
        int number = numbers.nextClearBit(1);
        numbers.set(number);
        return number;
    }

    /** To be called once, when the actor and its children have ended. */
    synchronized void release(DeploymentId deployment, int number) {
        taken.computeIfPresent(deployment, (same, numbers) -> {
            numbers.clear(number);
            return numbers.isEmpty() ? null : numbers;
        });
    }
}

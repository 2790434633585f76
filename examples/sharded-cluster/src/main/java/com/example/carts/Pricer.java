package com.example.carts;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.ServiceKey;

/** Has no state, so any pricer can take any message. */
final class Pricer {

    record GetPrice(String item, ActorRef<Price> replyTo) implements Message {}

    record Price(String item, long cents) implements Message {}

    static final ServiceKey<GetPrice> KEY = ServiceKey.create(GetPrice.class, "pricers");

    /** How long a price takes to compute. */
    private static final long MILLIS = 200;

    /** For five busy pods on a machine with fewer CPUs. A pricer that sleeps gets a pod only with {@code share-when-quiet = false}. */
    private static final boolean SLEEPS = Boolean.getBoolean("carts.pricers-sleep");

    static Behavior<GetPrice> create() {
        return Behaviors.receiveMessage(get -> {
            work();
            get.replyTo().tell(new Price(get.item(), 100L * get.item().length()));
            return Behaviors.same();
        });
    }

    private static void work() throws InterruptedException {
        if (SLEEPS) {
            Thread.sleep(MILLIS);
            return;
        }
        for (long end = System.nanoTime() + MILLIS * 1_000_000; System.nanoTime() - end < 0; ) {
            Thread.onSpinWait();
        }
    }
}

package com.example.store;

import akka.actor.AbstractActor;
import javax.inject.Inject;

/** Looks up a price. One actor does five a second. */
final class Pricer extends AbstractActor {

    record Ask(String item) {}

    record Price(String item, long cents) {}

    private final Catalog catalog;

    @Inject
    Pricer(Catalog catalog) {
        this.catalog = catalog;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Ask.class, ask -> getSender().tell(new Price(ask.item(), catalog.cents(ask.item())), getSelf()))
                .build();
    }
}

package com.example.store;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import javax.inject.Inject;
import javax.inject.Named;

/** Writes an invoice, and gives the auditors a copy. */
final class Printer extends AbstractActor {

    private final ActorRef auditors;

    @Inject
    Printer(@Named("auditors") ActorRef auditors) {
        this.auditors = auditors;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Pricer.Price.class, price -> {
                    String invoice = price.item() + ": " + price.cents() + " cents\n";
                    auditors.tell(invoice, getSelf());
                    getSender().tell(invoice, getSelf());
                })
                .build();
    }
}

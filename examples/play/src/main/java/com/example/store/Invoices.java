package com.example.store;

import akka.actor.ActorRef;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import javax.inject.Inject;
import javax.inject.Named;

/** Asks a pricer, and then a printer. */
final class Invoices {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ActorRef pricers;
    private final ActorRef printers;

    @Inject
    Invoices(@Named("pricers") ActorRef pricers, @Named("printers") ActorRef printers) {
        this.pricers = pricers;
        this.printers = printers;
    }

    CompletionStage<String> of(String item) {
        return Patterns.ask(pricers, new Pricer.Ask(item), TIMEOUT)
                .thenCompose(price -> Patterns.ask(printers, price, TIMEOUT))
                .thenApply(String.class::cast);
    }
}

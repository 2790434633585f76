package com.example.store;

import akka.actor.AbstractLoggingActor;

/** Logs each invoice. Its pool is an ordinary one. */
final class Auditor extends AbstractLoggingActor {

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(String.class, invoice -> log().info("audited {}", invoice.strip()))
                .build();
    }
}

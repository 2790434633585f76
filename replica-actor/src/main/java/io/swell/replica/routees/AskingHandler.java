package io.swell.replica.routees;

/** A handler that passes its requests to an actor. */
public interface AskingHandler {

    HostedActor<?> actor();
}

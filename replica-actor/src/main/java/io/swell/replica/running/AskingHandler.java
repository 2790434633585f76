package io.swell.replica.running;

/** A handler that passes its requests to an actor. */
public interface AskingHandler {

    HostedActor<?> actor();
}

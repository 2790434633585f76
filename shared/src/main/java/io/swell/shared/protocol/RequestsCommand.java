package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.annotation.InternalApi;
import io.swell.shared.id.DeploymentId;

/** Queries to a process about the requests that it made. */
@InternalApi
public sealed interface RequestsCommand {

    /** Which requests of the last minutes stand out. */
    record GetRequests(DeploymentId deployment, ActorRef<NotableRequests> replyTo)
            implements RequestsCommand, WireMessage {}

    /** Never leaves the JVM. */
    non-sealed interface Local extends RequestsCommand {}
}

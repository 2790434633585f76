package io.swell.shared.protocol;

import akka.actor.typed.ActorRef;
import io.swell.shared.annotation.InternalApi;

/** Asks a node what it has started of Cluster Sharding. */
@InternalApi
public record GetEntityTypes(ActorRef<EntityTypes> replyTo) implements WireMessage {}

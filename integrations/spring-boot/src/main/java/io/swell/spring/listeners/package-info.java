/**
 * Scales the application's message listeners, and lets its other work finish before a pool removes the node. Internal.
 *
 * <p>A {@code ListenerReplica} runs the container of one replica, and each broker has its own {@code BrokerAdapter}. Spring's registry gets a
 * container that consumes nothing, and passes stops and pauses on to the {@code ReplicaContainers}.
 */
@NullMarked
package io.swell.spring.listeners;

import org.jspecify.annotations.NullMarked;

/**
 * Starts, drains and stops the replicas of a process, and reports them to the controller. Read
 * {@link io.swell.replica.host.ReplicaHostActor} first. Internal.
 *
 * <p>{@code HostGauges} measures heap, CPU use and warm-up, but only for the {@code ActiveDeployments}; the next request or thread adds an idle one
 * again. A start command says how long the deployment's calls usually take, and the replica is reported as warming until its {@code WarmUp} is over.
 * The routes carry that mark, and an update keeps the replica that it replaces until then.
 */
@NullMarked
package io.swell.replica.host;

import org.jspecify.annotations.NullMarked;

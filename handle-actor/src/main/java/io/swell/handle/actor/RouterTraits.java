package io.swell.handle.actor;

import akka.actor.typed.receptionist.ServiceKey;
import io.swell.shared.id.DeploymentId;
import io.swell.shared.trace.CallOrigin;
import org.jspecify.annotations.Nullable;

/**
 * What the routers that share one {@link HandleActor} have in common.
 *
 * @param owner the replica that they are part of; null for none
 */
public record RouterTraits(
        DeploymentId deployment,
        long timeoutNanos,
        @Nullable ServiceKey<?> key,
        @Nullable CallOrigin owner) {}

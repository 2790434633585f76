package io.swell.shared.transport;

import io.swell.shared.id.DeploymentId;

/**
 * Takes the place of a large reply among the small ones. {@link ReplySerializer} reads it as the reply, which has been sent ahead and
 * waits in the {@link ParkedReplies}.
 *
 * @param id random
 */
public record ReplyTicket(DeploymentId deployment, long id) {}

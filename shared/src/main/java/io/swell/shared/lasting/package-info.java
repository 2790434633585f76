/**
 * What a node keeps when it replaces its actor system. Read {@link io.swell.shared.lasting.LastingNode} first. Internal.
 *
 * <p>When a node learns that it was removed, {@code Rejoining} pauses the {@code LastingNode}, so that each {@code SentCall} waits. {@code Leaving}
 * stops the replicas, and the actor system ends. The next system gets the same {@code LastingNode}, and with it {@code Swell}, the servers, meters
 * and formats. Anything else that a system starts, such as a thread, must end with it.
 */
@NullMarked
package io.swell.shared.lasting;

import org.jspecify.annotations.NullMarked;

/**
 * Admits the requests that reach a replica, and sends their answers. Read {@code ServedCalls} first, which gives each request a slot. {@code
 * Answers} sends the result with the waits in its {@code CallWaits}. Internal.
 *
 * <p>For an actor, {@code MessageDoor} holds back a run that has overtaken a large one. If a turn or a reply is {@code Overdue}, {@code
 * ActorWatch} gives back what has not begun, and {@code PaceNews} tells the handles.
 */
@NullMarked
package io.swell.replica.serving;

import org.jspecify.annotations.NullMarked;

/**
 * Internal. One replica: creates its handler, passes requests to it, and sends the answers. Read {@link io.swell.replica.running.ReplicaActor} first,
 * then {@code ServedCalls}, which gives each request a slot. {@code Answers} sends the result with the waits in its {@code CallWaits}.
 *
 * <p>For an actor, {@code MessageDoor} holds back a run that has overtaken a large one, and {@code ActorInbox} keeps the admitted runs. The
 * {@code TurnQueue}, which surrounds the actor's own mailbox, has Akka run each message as a <i>turn</i>. {@code ActorLife} observes the turns of a
 * typed actor, and {@code ClassicTurns} those of a classic one. A reply goes straight to the caller through a {@code WatchedReplyTo}; that of a call
 * goes to a {@code ReplyRef}, and travels with the receipt. {@code StashWatch}, {@code ChildMarkers} and {@code InnerQueue} show {@code ReplicaState}
 * the work that goes on in a stash, a child or another queue. If a turn or a reply is {@code Overdue}, {@code ActorWatch} gives back what has not
 * begun, and {@code PaceNews} tells the handles.
 */
@NullMarked
package io.swell.replica.running;

import org.jspecify.annotations.NullMarked;

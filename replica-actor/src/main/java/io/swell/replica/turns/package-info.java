/**
 * Gives an actor its messages, one <i>turn</i> each. Read {@code ActorInbox} first, which keeps the admitted runs. The {@code TurnQueue},
 * which surrounds the actor's own mailbox, has Akka run each turn. {@code ActorLife} observes the turns of a typed actor, and {@code
 * ClassicTurns} those of a classic one. Internal.
 */
@NullMarked
package io.swell.replica.turns;

import org.jspecify.annotations.NullMarked;

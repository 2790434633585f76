/** What a router and the replica of an actor tell each other beyond a call: runs of messages, and the pace of the actor. Internal. */
@NullMarked
package io.swell.shared.protocol.runs;

import org.jspecify.annotations.NullMarked;

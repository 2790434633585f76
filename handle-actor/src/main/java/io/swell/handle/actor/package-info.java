/**
 * Connects a handle with Akka: its mailbox, its timers, and the messages to and from replicas. Read {@code HandleActor} first. Its decisions
 * are in {@code routing}. Internal.
 */
@NullMarked
package io.swell.handle.actor;

import org.jspecify.annotations.NullMarked;

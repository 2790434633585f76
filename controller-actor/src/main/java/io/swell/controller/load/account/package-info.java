/**
 * Keeps account of what fills a deployment, and of why its calls are slow. Read {@link io.swell.controller.load.account.LoadAccount} first.
 * Configuration and hosts choose its one {@code Capacity}: {@code FixedSlots}, {@code AutoSlots}, {@code ActorWindows} or {@code ServerNodes}. Its
 * {@code Slowdown} steers slots and policy. Internal.
 */
@NullMarked
package io.swell.controller.load.account;

import org.jspecify.annotations.NullMarked;

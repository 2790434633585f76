/** Measures how many calls a replica can take. Pure; start with {@link io.swell.controller.load.slots.Capacity}. Internal. */
@NullMarked
package io.swell.controller.load.slots;

import org.jspecify.annotations.NullMarked;

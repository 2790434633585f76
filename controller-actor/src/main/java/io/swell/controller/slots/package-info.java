/** Internal. Measures how many calls a replica can take. Pure; start with {@link io.swell.controller.slots.Capacity}. */
@NullMarked
package io.swell.controller.slots;

import org.jspecify.annotations.NullMarked;

/** Internal. Answers for operators, and routes for handles. Start with {@link io.swell.controller.status.StatusBoard}. */
@NullMarked
package io.swell.controller.status;

import org.jspecify.annotations.NullMarked;

/** Explains the controller's state to operators, in answers and metrics. Read {@code StatusBoard} first, then {@code diagnosis}. Internal. */
@NullMarked
package io.swell.controller.status;

import org.jspecify.annotations.NullMarked;

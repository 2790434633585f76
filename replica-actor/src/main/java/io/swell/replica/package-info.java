/** The interfaces for the code that replicas run. Read {@link io.swell.replica.RequestHandler} first. */
@NullMarked
package io.swell.replica;

import org.jspecify.annotations.NullMarked;

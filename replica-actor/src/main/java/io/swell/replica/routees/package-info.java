/**
 * Makes a user's actor the handler of a replica or of a local pool. Read {@code RouteeHandler} first. Internal.
 */
@NullMarked
package io.swell.replica.routees;

import org.jspecify.annotations.NullMarked;

/**
 * Finds the factory of a deployment's handler, in code or by its class name, and the types that the handler declares. Internal.
 */
@NullMarked
package io.swell.replica.factory;

import org.jspecify.annotations.NullMarked;

/** Internal. Passes demand down, and waits up, between deployments that call each other. Pure; start with {@code Chains}. */
@NullMarked
package io.swell.controller.load.chain;

import org.jspecify.annotations.NullMarked;

/**
 * Passes demand down, and waits up, between deployments that call each other. A call's {@code CallOrigin} names its caller, and the
 * {@code EdgeMeter} of its JVM counts it. Read {@link io.swell.controller.load.chain.Chains} first. Internal.
 */
@NullMarked
package io.swell.controller.load.chain;

import org.jspecify.annotations.NullMarked;

/** Lets the probes {@code /alive} and {@code /ready} follow the application's own health, also while Swell is switched off. Internal. */
@NullMarked
package io.swell.spring.health;

import org.jspecify.annotations.NullMarked;

/** Puts clients in the place of deployment beans, and manages the instances of their replicas. Internal. */
@NullMarked
package io.swell.spring.beans;

import org.jspecify.annotations.NullMarked;

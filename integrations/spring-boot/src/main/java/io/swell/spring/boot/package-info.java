/** Starts a node with an application context, and connects it to the beans. Internal. */
@NullMarked
package io.swell.spring.boot;

import org.jspecify.annotations.NullMarked;

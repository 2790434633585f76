/** Internal. Starts a node with an application context, and connects it to the beans. */
@NullMarked
package io.swell.spring.boot;

import org.jspecify.annotations.NullMarked;

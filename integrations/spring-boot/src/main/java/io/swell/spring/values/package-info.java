/** Lets Spring's types and exceptions travel between nodes. Internal. */
@NullMarked
package io.swell.spring.values;

import org.jspecify.annotations.NullMarked;

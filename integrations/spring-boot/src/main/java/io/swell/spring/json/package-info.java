/** Lets calls in JSON use the validator and the Jackson settings of the application. Internal. */
@NullMarked
package io.swell.spring.json;

import org.jspecify.annotations.NullMarked;

/** Internal. Lets calls in JSON use the validator and the Jackson settings of the application. */
@NullMarked
package io.swell.spring.json;

import org.jspecify.annotations.NullMarked;

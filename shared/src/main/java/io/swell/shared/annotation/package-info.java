/** Internal. The annotation that separates internal types from the API. */
@NullMarked
package io.swell.shared.annotation;

import org.jspecify.annotations.NullMarked;

/** The annotation that separates internal types from the API. Internal. */
@NullMarked
package io.swell.shared.annotation;

import org.jspecify.annotations.NullMarked;

/** Turns properties into configuration by Spring's rules, for the starter and the commands alike. This package is internal. */
@NullMarked
package io.swell.shared.config.properties;

import org.jspecify.annotations.NullMarked;

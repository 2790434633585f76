/**
 * Reads HOCON strictly, and collects all problems with key, rule, value and origin. Not for programs that use Swell. Read
 * {@link io.swell.shared.config.hocon.ConfigSection} first. A file may have 100 levels of nesting, and 67,108,864 characters after substitutions. Internal.
 */
@NullMarked
package io.swell.shared.config.hocon;

import org.jspecify.annotations.NullMarked;

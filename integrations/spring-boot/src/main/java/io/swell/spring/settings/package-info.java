/** Turns Spring's properties into a node's configuration, and describes the keys to editors. Internal. */
@NullMarked
package io.swell.spring.settings;

import org.jspecify.annotations.NullMarked;

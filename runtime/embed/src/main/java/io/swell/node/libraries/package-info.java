/** Refuses a build of Swell that does not fit the libraries on the class path. Internal. */
@NullMarked
package io.swell.node.libraries;

import org.jspecify.annotations.NullMarked;

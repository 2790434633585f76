/** Starts the HTTP port, if its module is on the class path. Internal. */
@NullMarked
package io.swell.node.services;

import org.jspecify.annotations.NullMarked;

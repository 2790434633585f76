/** Checks the settings of Akka's remoting. Internal. */
@NullMarked
package io.swell.node.remoting;

import org.jspecify.annotations.NullMarked;

/** Internal. Checks the settings of Akka's remoting. */
@NullMarked
package io.swell.node.remoting;

import org.jspecify.annotations.NullMarked;

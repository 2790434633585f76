/** Internal. The main class of the command line, under the name that start scripts use. */
@NullMarked
package io.swell.node.cli;

import org.jspecify.annotations.NullMarked;

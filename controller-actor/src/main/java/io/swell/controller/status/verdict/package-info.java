/** Internal. Compares the nodes that a server ran on with those that Swell would have run. */
@NullMarked
package io.swell.controller.status.verdict;

import org.jspecify.annotations.NullMarked;

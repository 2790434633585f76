/** Internal. How a node learns that it can forget a deployment. */
@NullMarked
package io.swell.shared.removal;

import org.jspecify.annotations.NullMarked;

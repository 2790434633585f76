/** Access to the endpoint: tokens, the token file, and the rights of their holders. Internal. */
@NullMarked
package io.swell.node.management.access;

import org.jspecify.annotations.NullMarked;

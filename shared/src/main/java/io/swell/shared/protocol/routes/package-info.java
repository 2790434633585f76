/** Internal. The compact form in which routes are sent. */
@NullMarked
package io.swell.shared.protocol.routes;

import org.jspecify.annotations.NullMarked;

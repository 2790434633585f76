/** The compact form in which routes are sent. Internal. */
@NullMarked
package io.swell.shared.protocol.routes;

import org.jspecify.annotations.NullMarked;

/**
 * How a request can be followed through all the calls it causes. Begin with {@link io.swell.shared.trace.CallContext}, which goes
 * along with it. Internal.
 */
@NullMarked
package io.swell.shared.trace;

import org.jspecify.annotations.NullMarked;

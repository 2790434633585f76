/**
 * Internal. The one way of calls from outside the cluster, which the HTTP port, the operators' endpoint and {@code JsonClient} share.
 * {@link io.swell.service.outside.BodyFormat} turns a body into a call, and {@link io.swell.service.outside.OutsideCalls} makes it.
 */
@NullMarked
package io.swell.service.outside;

import org.jspecify.annotations.NullMarked;

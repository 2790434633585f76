/**
 * The one way of calls from outside the cluster, which the HTTP port, the operators' endpoint and {@code JsonClient} share.
 * {@link io.swell.service.outside.BodyFormat} turns a body into a call, and {@link io.swell.service.outside.OutsideCalls} makes it. Internal.
 *
 * <p>This node does not convert the body to Java objects, so it needs none of the service's classes. It only adds the method's routing key and
 * idempotence. A Java client skips this package: its {@code ServiceClient} passes a {@code MethodCall} to a handle.
 */
@NullMarked
package io.swell.service.outside;

import org.jspecify.annotations.NullMarked;

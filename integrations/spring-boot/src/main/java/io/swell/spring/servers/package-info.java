/**
 * Adapts the application's web and gRPC servers to {@link io.swell.server.ServerLoad}. Read
 * {@link io.swell.spring.servers.ApplicationServers} first. Internal.
 */
@NullMarked
package io.swell.spring.servers;

import org.jspecify.annotations.NullMarked;

/**
 * Configuration as records that are always valid, and a reader for HOCON that reports all problems at once. No Akka.
 * Read {@link io.swell.shared.config.DeploymentConfig} first.
 *
 * <p>Public types with {@code @InternalApi} are internal; the others are API.
 */
@NullMarked
package io.swell.shared.config;

import org.jspecify.annotations.NullMarked;

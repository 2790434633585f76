/**
 * Configuration as records that are always valid, and a reader for HOCON that reports all problems at once. No Akka.
 * Read {@link io.swell.shared.config.DeploymentConfig} first.
 *
 * <p>Only the types that docs/reference/api.md lists are API; the others are internal.
 */
@NullMarked
package io.swell.shared.config;

import org.jspecify.annotations.NullMarked;

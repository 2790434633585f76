/**
 * The API with which programs call a deployment. Read {@link io.swell.handle.DeploymentHandle} first. The packages below it queue the
 * requests, choose their replicas, and answer each exactly once.
 */
@NullMarked
package io.swell.handle;

import org.jspecify.annotations.NullMarked;

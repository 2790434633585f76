/** The OpenAPI document of the deployments that are served over HTTP. Internal. */
@NullMarked
package io.swell.http.openapi;

import org.jspecify.annotations.NullMarked;

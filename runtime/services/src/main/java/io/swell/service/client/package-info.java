/** Clients of services, which turn calls of methods into calls of a handle. Internal. */
@NullMarked
package io.swell.service.client;

import org.jspecify.annotations.NullMarked;

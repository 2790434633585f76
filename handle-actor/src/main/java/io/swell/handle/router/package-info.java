/**
 * Takes the messages that actors tell to a router or a local pool, and passes them to a handle. Read {@code SpawnedRouter} first. Internal.
 */
@NullMarked
package io.swell.handle.router;

import org.jspecify.annotations.NullMarked;

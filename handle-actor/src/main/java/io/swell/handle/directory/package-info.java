/**
 * Keeps the addresses of replicas, once per process: combines the controller's routing updates, death watch and
 * reachability into one table per deployment, for all handles. Read {@link
 * io.swell.handle.directory.ReplicaDirectoryActor} first. Internal.
 */
@NullMarked
package io.swell.handle.directory;

import org.jspecify.annotations.NullMarked;

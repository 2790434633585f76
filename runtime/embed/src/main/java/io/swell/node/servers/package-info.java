/**
 * Internal. Counts the requests of a web or gRPC server in this JVM, and drains it. Read {@link io.swell.node.servers.CountedServer}
 * first.
 */
@NullMarked
package io.swell.node.servers;

import org.jspecify.annotations.NullMarked;

/** What an adapter needs to let Swell scale a web or gRPC server. Read {@link io.swell.server.ServerLoad} first. */
@NullMarked
package io.swell.server;

import org.jspecify.annotations.NullMarked;

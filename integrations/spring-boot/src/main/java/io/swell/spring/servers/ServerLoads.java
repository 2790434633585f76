package io.swell.spring.servers;

import io.swell.server.ServerLoad;
import java.util.Optional;

/** The node's side of the application's servers. */
public interface ServerLoads {

    /** Without a deployment, the server is only drained. */
    ServerLoad loadOf(Optional<String> deployment);
}

package io.swell.handle.directory;

import io.swell.shared.id.ReplicaId;
import io.swell.shared.protocol.HandleCommand;

/** Messages of the directory to the handles of its process. */
public sealed interface DirectoryNotice extends HandleCommand.Local {

    /** The table to use from now on. */
    record RoutesChanged(Routes routes) implements DirectoryNotice {}

    /** No answer of this replica will arrive any more. */
    record ReplicaEnded(ReplicaId replica) implements DirectoryNotice {}

    /** The node of some replicas has become unreachable. Their answers may still arrive. */
    record ReplicasUnreachable() implements DirectoryNotice {}
}

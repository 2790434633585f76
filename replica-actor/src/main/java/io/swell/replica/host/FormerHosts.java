package io.swell.replica.host;

import akka.actor.typed.ActorSystem;
import io.swell.shared.id.ProcessId;
import io.swell.shared.lasting.LastingNode;
import java.util.Optional;

/** Remembers under which id a node last started a replica. After rejoining, it tells the controller that this host did not crash. */
final class FormerHosts {

    private volatile Optional<ProcessId> latest = Optional.empty();

    static FormerHosts of(ActorSystem<?> system) {
        return LastingNode.get(system).keep(FormerHosts.class, FormerHosts::new);
    }

    void startsReplica(ProcessId host) {
        latest = Optional.of(host);
    }

    /** Empty once this host has started a replica, since a controller has had its report then. */
    Optional<ProcessId> before(ProcessId host) {
        return latest.filter(former -> !former.equals(host));
    }
}

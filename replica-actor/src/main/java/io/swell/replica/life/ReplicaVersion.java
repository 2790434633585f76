package io.swell.replica.life;

import io.swell.replica.context.ReplicaLog;
import io.swell.replica.context.ReplicaNews;
import io.swell.replica.serving.GuardedHandler;
import io.swell.shared.id.ReplicaId;

/** The version of its deployment that a replica runs. A handler that can be reconfigured takes new ones, until it refuses one. */
final class ReplicaVersion {

    private final ReplicaId replica;
    private final GuardedHandler handler;
    private final ReplicaLog log;
    private String name;
    private boolean hasRefused;

    ReplicaVersion(ReplicaId replica, String name, GuardedHandler handler, ReplicaLog log) {
        this.replica = replica;
        this.name = name;
        this.handler = handler;
        this.log = log;
    }

    String name() {
        return name;
    }

    /** Gives the handler the new configuration, unless it has it, and returns the answer for the host. */
    ReplicaNews.Configured change(ReplicaActor.Reconfigure order) {
        if (!hasRefused && !order.version().equals(name)) {
            Throwable failure = handler.reconfigure(order.handlerConfig()).failure();
            if (failure == null) {
                name = order.version();
                log.reconfigured(name);
            } else {
                hasRefused = true;
                log.reconfigureFailed(failure);
            }
        }
        return news();
    }

    ReplicaNews.Configured news() {
        return new ReplicaNews.Configured(replica, name, !hasRefused);
    }
}

package io.swell.node.servers;

import io.swell.replica.RequestContext;
import io.swell.replica.RequestHandler;
import io.swell.replica.running.RequestGauge;
import io.swell.replica.running.Work;
import io.swell.shared.protocol.ReplicaCommand;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The replica of a server, which only reserves its node. The node serves with or without it, until it is sealed.
 *
 * @param present gets its gauge while it runs, by which the host sees when the node is warm
 */
record ServerReplica(AtomicReference<@Nullable RequestGauge> present)
        implements RequestHandler<Object, Object>, Work.Source {

    @Override
    public CompletionStage<Object> handle(Object request, RequestContext context) {
        throw new IllegalStateException("a replica passes no request to a handler that has its own work");
    }

    @Override
    public Work work(Work.Site site) {
        return new Work() {
            @Override
            public void begin() {
                present.set(site.gauge());
            }

            @Override
            public boolean receive(ReplicaCommand message) {
                return false;
            }

            @Override
            public void drain() {
                present.compareAndSet(site.gauge(), null);
            }

            @Override
            public boolean isIdle() {
                return true;
            }

            @Override
            public void drainTimedOut() {}

            @Override
            public void abort(String why) {
                drain();
            }
        };
    }
}

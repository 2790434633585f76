package io.swell.bench.services;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import io.swell.bench.services.ServiceNode.Search;
import io.swell.replica.KeyedCache;
import io.swell.replica.ReplicaContext;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A {@link Search} for benchmarks, which only waits and counts its calls. */
public final class CountingSearch implements Search {

    /** Tokens of all replicas in this JVM. */
    static final AtomicLong PUBLISHED = new AtomicLong();

    /** One and a half times a replica's share of 1,000 keys among ten. */
    private static final int TENANTS_PER_REPLICA = 150;

    private final String name;
    private final ActorSystem<?> system;
    private final KeyedCache<String, AtomicBoolean> wasUsed;

    public CountingSearch(ReplicaContext replica) {
        name = replica.replica().toString();
        system = replica.system();
        wasUsed = KeyedCache.of(replica, TENANTS_PER_REPLICA, tenant -> new AtomicBoolean());
    }

    @Override
    public Found find(String tenant, int millis) throws InterruptedException {
        try (var lease = wasUsed.get(tenant)) {
            Found found = new Found(name, lease.value().getAndSet(true));
            Thread.sleep(millis);
            return found;
        }
    }

    @Override
    public Flow.Publisher<Token> summarize(Query query) {
        return Source.range(0, query.fails() ? query.tokens() : query.tokens() - 1)
                .map(number -> {
                    if (number == query.tokens()) {
                        throw new IllegalStateException("the query asked for this error");
                    }
                    PUBLISHED.incrementAndGet();
                    return new Token(number, "x".repeat(query.characters()));
                })
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), system);
    }
}

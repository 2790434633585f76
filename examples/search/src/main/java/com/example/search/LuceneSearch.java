package com.example.search;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.AsPublisher;
import akka.stream.javadsl.JavaFlowSupport;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import io.swell.replica.KeyedCache;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.apache.lucene.search.ScoreDoc;

/** Each folder below {@code root} is a tenant. A replica indexes one when it is first asked for it. */
public final class LuceneSearch implements Search, Reconfigurable, AutoCloseable {

    private static final int TENANTS_PER_REPLICA = 20;
    private static final int HITS_PER_SEARCH = 100;

    private final ActorSystem<?> system;
    private final Path root;
    private final KeyedCache<String, TenantIndex> indexes;
    private volatile int pageSize;

    public LuceneSearch(ReplicaContext replica) {
        system = replica.system();
        root = Path.of(replica.config().getString("root"));
        indexes = KeyedCache.of(replica, TENANTS_PER_REPLICA, tenant -> TenantIndex.of(root.resolve(tenant)));
        reconfigure(replica.config());
    }

    @Override
    public Page<Hit> find(String tenant, String query) throws UnknownTenant {
        requireKnown(tenant);
        try (var index = indexes.get(tenant)) {
            return index.value().find(query, pageSize);
        }
    }

    @Override
    public Flow.Publisher<Hit> findAll(String tenant, String query) throws UnknownTenant {
        requireKnown(tenant);
        return Source.unfoldResource(() -> new Cursor(indexes.get(tenant), query), Cursor::next, Cursor::close)
                .mapConcat(hits -> hits)
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), system);
    }

    private void requireKnown(String tenant) throws UnknownTenant {
        if (!tenants().contains(tenant)) {
            throw new UnknownTenant(tenant);
        }
    }

    @Override
    public List<String> tenants() {
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Another page size keeps the indexes. Another root needs new replicas. */
    @Override
    public void reconfigure(Config config) {
        if (!root.equals(Path.of(config.getString("root")))) {
            throw new IllegalArgumentException("another root needs other indexes");
        }
        pageSize = config.getInt("page-size");
    }

    @Override
    public void close() {
        indexes.close();
    }

    /** A stream's place in the results. Its lease keeps the index open, even if the cache drops it meanwhile. */
    private static final class Cursor {
        private final KeyedCache.Lease<TenantIndex> index;
        private final String query;
        private ScoreDoc last;

        Cursor(KeyedCache.Lease<TenantIndex> index, String query) {
            this.index = index;
            this.query = query;
        }

        Optional<List<Hit>> next() {
            List<ScoreDoc> matches = index.value().after(last, query, HITS_PER_SEARCH);
            if (matches.isEmpty()) {
                return Optional.empty();
            }
            last = matches.get(matches.size() - 1);
            return Optional.of(matches.stream().map(index.value()::hit).toList());
        }

        void close() {
            index.close();
        }
    }
}

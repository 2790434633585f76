package com.example.search;

import io.swell.replica.KeyedCache;
import com.typesafe.config.Config;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Each folder below {@code root} is a tenant. A replica indexes one when it is first asked for it. */
public final class LuceneSearch implements Search, Reconfigurable, AutoCloseable {

    private static final int TENANTS_PER_REPLICA = 20;

    private final Path root;
    private final KeyedCache<String, TenantIndex> indexes;
    private volatile int pageSize;

    public LuceneSearch(ReplicaContext replica) {
        root = Path.of(replica.config().getString("root"));
        indexes = KeyedCache.of(replica, TENANTS_PER_REPLICA, tenant -> TenantIndex.of(root.resolve(tenant)));
        reconfigure(replica.config());
    }

    @Override
    public Page<Hit> find(String tenant, String query) throws UnknownTenant {
        if (!tenants().contains(tenant)) {
            throw new UnknownTenant(tenant);
        }
        try (var index = indexes.get(tenant)) {
            return index.value().find(query, pageSize);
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
}

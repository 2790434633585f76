package com.example.search;

import com.typesafe.config.Config;
import io.swell.replica.Reconfigurable;
import io.swell.replica.ReplicaContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.lucene.util.IOUtils;

/** Each folder below {@code root} is a tenant. A replica indexes one when it is first asked for it. */
public final class LuceneSearch implements Search, Reconfigurable, AutoCloseable {

    private final Path root;
    private final Map<String, TenantIndex> indexes = new ConcurrentHashMap<>();
    private volatile int pageSize;

    public LuceneSearch(ReplicaContext replica) {
        root = Path.of(replica.config().getString("root"));
        reconfigure(replica.config());
    }

    @Override
    public Page<Hit> find(String tenant, String query) throws UnknownTenant {
        if (!indexes.containsKey(tenant) && !tenants().contains(tenant)) {
            throw new UnknownTenant(tenant);
        }
        return indexes.computeIfAbsent(tenant, name -> TenantIndex.of(root.resolve(name)))
                .find(query, pageSize);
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
    public void close() throws IOException {
        IOUtils.close(indexes.values());
    }
}

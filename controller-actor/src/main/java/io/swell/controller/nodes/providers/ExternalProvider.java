package io.swell.controller.nodes.providers;

import io.swell.provider.NodeListing;
import io.swell.provider.NodeProvider;
import io.swell.shared.config.NodePoolConfig;
import java.util.List;

/** The provider {@code external}, for a pool that KEDA or a script sizes: Swell packs its nodes, and only says how many it needs. */
public final class ExternalProvider implements NodeProvider {

    private final String pool;

    public ExternalProvider(NodePoolConfig pool) {
        this.pool = pool.name();
    }

    @Override
    public NodeListing list() {
        return new NodeListing(0, List.of(), "", "an external autoscaler");
    }

    @Override
    public void growTo(int count) {
        throw new IllegalStateException("Swell does not size the pool " + pool);
    }

    @Override
    public void remove(String id) {
        throw new IllegalStateException("Swell does not size the pool " + pool);
    }
}

package io.swell.controller.nodes.machines;

import io.swell.provider.NodeListing;
import java.util.Map;
import java.util.Optional;

/**
 * A provider's answer to a {@link NodeCommand.Call}.
 *
 * @param listing from after its other calls; empty if it failed
 * @param failures the cause for each method of the provider that failed
 */
public record ProviderAnswer(String pool, Optional<NodeListing> listing, Map<Method, String> failures) {

    /** The methods of a provider. */
    public enum Method {
        GROW,
        CANCEL,
        REMOVE,
        PROTECT,
        LIST
    }

    /** Without a failure. */
    public ProviderAnswer(String pool, NodeListing listing) {
        this(pool, Optional.of(listing), Map.of());
    }
}

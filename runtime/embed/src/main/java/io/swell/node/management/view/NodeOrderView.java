package io.swell.node.management.view;

import java.util.Objects;

/**
 * An order for nodes that the controller has accepted.
 *
 * @param order {@code roll}, {@code drain}, {@code cancel-roll} or {@code cancel-drain}
 * @param name of the pool or the node
 */
public record NodeOrderView(String order, String name) {

    public NodeOrderView {
        Objects.requireNonNull(order); // absent if other software answers at that port
    }
}

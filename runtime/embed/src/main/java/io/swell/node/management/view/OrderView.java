package io.swell.node.management.view;

import java.util.Objects;

/**
 * The result of a manual order.
 *
 * @param target new target; less than ordered if a budget has no room
 */
public record OrderView(String deployment, int target) {

    public OrderView {
        Objects.requireNonNull(deployment); // absent if other software answers at that port
    }
}

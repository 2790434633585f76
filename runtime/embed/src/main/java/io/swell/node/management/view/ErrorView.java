package io.swell.node.management.view;

import java.util.Objects;

/**
 * Why something was refused.
 *
 * @param error key, rule and value, or a sentence
 */
public record ErrorView(String error) {

    public ErrorView {
        Objects.requireNonNull(error); // absent if other software answers at that port
    }
}

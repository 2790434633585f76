package io.swell.node.management.view;

import java.util.List;
import java.util.Objects;

/** Mistakes that only the running node can see, each with its fix. */
public record FindingsView(List<String> findings) {

    public FindingsView {
        Objects.requireNonNull(findings); // absent if other software answers at that port
    }
}

package io.swell.node.management.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.List;
import java.util.Objects;

/**
 * Mistakes that only the running node can see, each with its fix.
 *
 * @param notes what needs no action; absent for none
 */
public record FindingsView(
        List<String> findings,
        @JsonInclude(Include.NON_EMPTY) List<String> notes) {

    public FindingsView {
        Objects.requireNonNull(findings); // absent if other software answers at that port
        notes = Objects.requireNonNullElse(notes, List.of());
    }
}

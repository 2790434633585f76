package io.swell.bench.quality;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * A peer or a fixed size with which Swell is compared in a cell.
 *
 * @param name of the peer; {@code fixed} for a fixed size
 * @param setting set-point of a tuned peer, or replicas of a fixed size; empty for default settings
 */
public record Rival(String name, String setting, Score score) {

    /** The cheapest rival that meets the goal; the first one if several cost the same. */
    static Optional<Rival> cheapestWithin(Collection<Rival> rivals) {
        return rivals.stream()
                .filter(rival -> rival.score.isWithin())
                .min(Comparator.comparingDouble(rival -> rival.score.cost()));
    }

    /** Name and setting, as in {@code knative 0.7}. */
    String text() {
        return setting.isEmpty() ? name : name + " " + setting;
    }
}

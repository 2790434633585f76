package io.swell.node.management.view;

import java.util.Objects;

/**
 * The interval of load reports, which overrides {@code metrics-pusher.interval}.
 *
 * @param before the previous interval, as in {@code 1s}
 * @param interval the new one, also in a dry run
 */
public record IntervalView(String before, String interval) {

    public IntervalView {
        Objects.requireNonNull(before); // absent if other software answers at that port
    }
}

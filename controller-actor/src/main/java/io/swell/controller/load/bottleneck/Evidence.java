package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.ThroughputWindow;
import java.util.List;
import java.util.Optional;

/**
 * Looks for signs of a bottleneck in the normal traffic, without changing the number of replicas.
 *
 * <p>More requests at once that take longer are also what heavier requests look like. The difference is the cause: at a
 * bottleneck, requests take longer <em>because</em> more run at once. So an earlier time is compared with the present only
 * if something other than slow requests raised their number since, and only if that was a moment ago:
 *
 * <ul>
 *   <li>requests were waiting then, and Swell added slots; or
 *   <li>more requests arrive now than then, or than are answered, and the answers never fell in between, as they do
 *       when requests get heavier.
 * </ul>
 *
 * @param recent the windows of the present, which is their sum
 * @param earlier the windows before those; both newest first
 */
record Evidence(ThroughputWindow present, List<ThroughputWindow> recent, List<ThroughputWindow> earlier) {

    /** For how many answers a slowdown must last. A pause or a warm-up is mostly shorter. */
    private static final int PRESENT_ANSWERS = 150;

    /** How far before the present a comparison reaches, in lengths of the present. */
    static final double REACH = 2.5;

    static final int LEAST_ANSWERS = 10;

    static Optional<Finding> in(Windows windows) {
        List<ThroughputWindow> recent = windows.newest(UsualTime.RECENT_SECONDS, PRESENT_ANSWERS);
        ThroughputWindow present = ThroughputWindow.sum(recent);
        Evidence all = new Evidence(present, recent, windows.lasting(recent.size(), REACH * present.seconds()));
        return all.afterAddedSlots().or(all::afterMoreLoad).filter(all::lasts);
    }

    /** Only the latest time with fewer requests at once counts: an earlier one may have had other requests. */
    private Optional<Finding> afterAddedSlots() {
        ThroughputWindow fewer = ThroughputWindow.EMPTY;
        for (int age = 0; age < earlier.size(); age++) {
            ThroughputWindow window = earlier.get(age);
            // Saturation may end before the next report, so the window with the added slots can lack it.
            boolean hasAddedSlots = fewer.seconds() == 0
                    && age + 1 < earlier.size()
                    && earlier.get(age + 1).isSaturated();
            if (window.atOnce() * Finding.LEAST_RISE > present.atOnce() || (hasAddedSlots && !window.isSaturated())) {
                continue;
            }
            fewer = fewer.plus(window);
            if (fewer.isSaturated() && isCertain(fewer, 1)) {
                return Optional.of(new Finding(fewer, present));
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> afterMoreLoad() {
        ThroughputWindow fewer = ThroughputWindow.EMPTY;
        for (int age = 0; age < earlier.size(); age++) {
            ThroughputWindow window = earlier.get(age);
            if (window.atOnce() * Finding.CLEAR_SLOWDOWN > present.atOnce() || window.workedSeconds() == 0) {
                continue;
            }
            fewer = fewer.plus(window);
            if (isCertain(fewer, Finding.CLEAR_SLOWDOWN) && hasMoreLoad(fewer) && isFlat(fewer, age)) {
                return Optional.of(new Finding(fewer, present));
            }
        }
        return Optional.empty();
    }

    private boolean isCertain(ThroughputWindow fewer, double leastSlowdown) {
        return fewer.answers() >= LEAST_ANSWERS && new Finding(fewer, present).isCertain(leastSlowdown);
    }

    private boolean hasMoreLoad(ThroughputWindow fewer) {
        double margin = Math.exp(3 * fewer.noise(present));
        boolean moreArrive = present.arrivals() / present.seconds() > 1.2 * margin * fewer.arrivals() / fewer.seconds();
        double unanswered = (double) (present.arrivals() - present.answers());
        return moreArrive || unanswered > Math.max(0.05 * (double) present.answers(), present.chance());
    }

    /** A bottleneck evens out the answers, whereas those to a burst of heavy requests rise and fall with it. */
    private boolean isFlat(ThroughputWindow fewer, int age) {
        return earlier.stream().limit(age).noneMatch(window -> window.fellBelow(0.85, fewer))
                && recent.stream().noneMatch(window -> window.fellBelow(0.85, fewer) || window.differsFrom(present));
    }

    /** Whether requests were slow all through the present, and not for a moment of it. */
    private boolean lasts(Finding finding) {
        return recent.stream().allMatch(window -> new Finding(finding.fewer(), window).isLikely());
    }
}

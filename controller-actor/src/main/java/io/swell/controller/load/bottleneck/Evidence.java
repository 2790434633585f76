package io.swell.controller.load.bottleneck;

import io.swell.controller.load.slots.UsualTime;
import io.swell.controller.load.throughput.Window;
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
 */
final class Evidence {

    /** For how many answers a slowdown must last. A pause or a warm-up is mostly shorter. */
    private static final int PRESENT_ANSWERS = 150;

    /** How far before the present a comparison reaches, in lengths of the present. */
    private static final double REACH = 2.5;

    private static final int LEAST_ANSWERS = 10;

    private Evidence() {}

    static Optional<Finding> in(Windows windows) {
        int count = windows.countFor(UsualTime.RECENT_SECONDS, PRESENT_ANSWERS);
        if (count == 0) {
            return Optional.empty();
        }
        Window present = windows.newest(count);
        return afterAddedSlots(windows, count, present)
                .or(() -> afterMoreLoad(windows, count, present))
                .filter(finding -> lasts(finding, windows, count));
    }

    /** Whether replicas were added while the deployment was at its limit already, and the calls that they let in brought no throughput. */
    static boolean replicasFailedToHelp(Windows windows, Finding finding) {
        Window present = finding.more();
        Window before = Window.EMPTY;
        double back = 0;
        for (int age = 0; age < windows.size() && back < (1 + REACH) * present.seconds(); age++) {
            Window window = windows.get(age);
            back += window.seconds();
            boolean wasAtLimit = window.isSaturated()
                    || window.work() > Finding.LEAST_RISE * finding.fewer().work();
            if (windows.isBeforeGrowth(age) && wasAtLimit && window.atOnce() * Finding.LEAST_RISE <= present.atOnce()) {
                before = before.plus(window);
            }
        }
        return before.answers() >= LEAST_ANSWERS && new Finding(before, present).isLikely();
    }

    /** Only the latest time with fewer requests at once counts: an earlier one may have had other requests. */
    private static Optional<Finding> afterAddedSlots(Windows windows, int count, Window present) {
        Window fewer = Window.EMPTY;
        double back = 0;
        for (int age = count; age < windows.size() && back < REACH * present.seconds(); age++) {
            Window window = windows.get(age);
            back += window.seconds();
            if (window.atOnce() * Finding.LEAST_RISE > present.atOnce()) {
                continue;
            }
            if (!window.isSaturated()) {
                // Saturation may end before the next report, so the window with the added slots can lack it.
                if (fewer.seconds() == 0
                        && age + 1 < windows.size()
                        && windows.get(age + 1).isSaturated()) {
                    continue;
                }
                break;
            }
            fewer = fewer.plus(window);
            Finding finding = new Finding(fewer, present);
            if (fewer.answers() >= LEAST_ANSWERS && finding.isCertain(1)) {
                return Optional.of(finding);
            }
        }
        return Optional.empty();
    }

    private static Optional<Finding> afterMoreLoad(Windows windows, int count, Window present) {
        Window fewer = Window.EMPTY;
        double back = 0;
        for (int age = count; age < windows.size() && back < REACH * present.seconds(); age++) {
            Window window = windows.get(age);
            back += window.seconds();
            if (window.atOnce() * Finding.CLEAR_SLOWDOWN > present.atOnce() || window.workedSeconds() == 0) {
                continue;
            }
            fewer = fewer.plus(window);
            Finding finding = new Finding(fewer, present);
            if (fewer.answers() >= LEAST_ANSWERS
                    && finding.isCertain(Finding.CLEAR_SLOWDOWN)
                    && hasMoreLoad(fewer, present)
                    && neverFell(windows, age, fewer)
                    && isFlat(windows, count, present)) {
                return Optional.of(finding);
            }
        }
        return Optional.empty();
    }

    private static boolean hasMoreLoad(Window fewer, Window present) {
        double margin = Math.exp(3 * fewer.noise(present));
        boolean moreArrive = present.arrivals() / present.seconds() > 1.2 * margin * fewer.arrivals() / fewer.seconds();
        double unanswered = (double) (present.arrivals() - present.answers());
        return moreArrive || unanswered > Math.max(0.05 * (double) present.answers(), present.chance());
    }

    private static boolean neverFell(Windows windows, int count, Window earlier) {
        for (int age = 0; age < count; age++) {
            if (windows.get(age).fellBelow(0.85, earlier)) {
                return false;
            }
        }
        return true;
    }

    /** A bottleneck evens out the answers, whereas those to a burst of heavy requests rise and fall with it. */
    private static boolean isFlat(Windows windows, int count, Window present) {
        for (int age = 0; age < count; age++) {
            Window window = windows.get(age);
            if (window.fellBelow(0.8, present) || present.fellBelow(0.8, window)) {
                return false;
            }
        }
        return true;
    }

    /** Whether requests were slow all through the present, and not for a moment of it. */
    private static boolean lasts(Finding finding, Windows windows, int count) {
        for (int age = 0; age < count; age++) {
            if (!new Finding(finding.fewer(), windows.get(age)).isLikely()) {
                return false;
            }
        }
        return true;
    }
}

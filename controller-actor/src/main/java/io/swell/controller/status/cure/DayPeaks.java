package io.swell.controller.status.cure;

import io.swell.shared.load.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** For each cause and key, the last day's highest load. */
final class DayPeaks {

    private static final long DAY_MILLIS = 86_400_000;

    /** A later load replaces a peak from this share of it on. It tells more about today's nodes, and the reserve covers the rest. */
    private static final double AS_HIGH = 0.9;

    /** @param highest load of the peaks that it has replaced */
    private record Entry(Peak peak, double highest) {}

    /** Oldest first. Of those that are alike, each is lower than the one before, and takes over when that expires. */
    private final List<Entry> entries = new ArrayList<>();

    /** Returns the highest of its kind. */
    Peak add(Peak peak) {
        Predicate<Entry> isReplaced = entry -> entry.peak().isLike(peak) && peak.load() >= AS_HIGH * entry.highest();
        double highest =
                entries.stream().filter(isReplaced).mapToDouble(Entry::highest).reduce(peak.load(), Math::max);
        entries.removeIf(isReplaced);
        entries.add(new Entry(peak, highest));
        return firstLike(peak);
    }

    private Peak firstLike(Peak peak) {
        return entries.stream()
                .map(Entry::peak)
                .filter(peak::isLike)
                .findFirst()
                .orElseThrow();
    }

    void expire(Predicate<Peak> isOutdated, long nowMillis) {
        entries.removeIf(entry -> nowMillis - entry.peak().atMillis() > DAY_MILLIS || isOutdated.test(entry.peak()));
    }

    /** Of each kind. */
    List<Peak> highest() {
        return entries.stream()
                .map(Entry::peak)
                .filter(peak -> peak.equals(firstLike(peak)))
                .toList();
    }

    /** Whether it would enlarge a pool whose database has seemed full. */
    boolean isWithheld(Peak peak) {
        return entries.stream()
                .map(Entry::peak)
                .anyMatch(other -> other.remedy().part() == Part.DATABASE
                        && peak.remedy().settings().containsKey(other.key()));
    }
}

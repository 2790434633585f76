package io.swell.shared.input;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the key that a user most likely meant. */
public final class NearestKey {

    /** Keys that have another name in Ray Serve or Kubernetes. */
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("autoscaling-config", "autoscaling"),
            Map.entry("downscale-smoothing-factor", "downscaling-factor"),
            Map.entry("max-concurrent-queries", "max-ongoing-requests"),
            Map.entry("num-cpus", "cpu"),
            Map.entry("num-gpus", "gpu"),
            Map.entry("num-replicas", "replicas"),
            Map.entry("ray-actor-options", "resources"),
            Map.entry("smoothing-factor", "upscaling-factor"),
            Map.entry("target-num-ongoing-requests", "target-ongoing-requests"),
            Map.entry("target-num-ongoing-requests-per-replica", "target-ongoing-requests"),
            Map.entry("upscale-smoothing-factor", "upscaling-factor"),
            Map.entry("user-config", "handler-config"));

    private NearestKey() {}

    /** The known key for another spelling, such as {@code min_replicas}, or for its name in Ray Serve. */
    public static Optional<String> same(String unknown, Collection<String> known) {
        String hyphenated = unknown.replaceAll("(?<=[a-z0-9])(?=[A-Z])|_", "-").toLowerCase(Locale.ROOT);
        String withoutUnit = hyphenated.replaceFirst("-(?:s|ms|seconds)$", "");
        return Stream.of(hyphenated, withoutUnit)
                .map(name -> ELSEWHERE.getOrDefault(name, name))
                .filter(known::contains)
                .findFirst();
    }

    /** Whether it is one of them, in some spelling or with one or two wrong letters. */
    public static boolean isNear(String key, Collection<String> known) {
        return same(key, known).isPresent() || near(key, known).isPresent();
    }

    /** The known name that differs in one or two letters; empty if none is so near. */
    public static Optional<String> near(String unknown, Collection<String> known) {
        return to(
                unknown,
                known.stream().filter(key -> isWithin(2, unknown, 0, key, 0)).toList());
    }

    /** Whether the rests have at most this {@link #distance}. It gives up early, since there may be thousands of names. */
    private static boolean isWithin(int edits, String one, int from, String other, int otherFrom) {
        int i = from;
        int j = otherFrom;
        while (i < one.length() && j < other.length() && one.charAt(i) == other.charAt(j)) {
            i++;
            j++;
        }
        if (i == one.length() || j == other.length()) {
            return one.length() - i + other.length() - j <= edits;
        }
        return edits > 0
                && (isWithin(edits - 1, one, i + 1, other, j + 1)
                        || isWithin(edits - 1, one, i + 1, other, j)
                        || isWithin(edits - 1, one, i, other, j + 1));
    }

    /**
     * The known key that begins with this text, or else the one with the fewest letters to change, or the first of
     * several; empty if no key is known.
     */
    public static Optional<String> to(String unknown, Collection<String> known) {
        String lower = unknown.toLowerCase(Locale.ROOT);
        return known.stream()
                .min(Comparator.comparing(
                                (String key) -> !key.toLowerCase(Locale.ROOT).startsWith(lower))
                        .thenComparingInt(key -> distance(lower, key.toLowerCase(Locale.ROOT)))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Levenshtein's distance: letters to insert, delete or replace. */
    static int distance(String from, String to) {
        int[] previous = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int[] current = new int[to.length() + 1];
            current[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = previous[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                current[j] = Math.min(replaced, 1 + Math.min(previous[j], current[j - 1]));
            }
            previous = current;
        }
        return previous[to.length()];
    }
}

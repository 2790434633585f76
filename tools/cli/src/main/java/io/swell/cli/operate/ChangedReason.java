package io.swell.cli.operate;

import java.util.ArrayList;
import java.util.List;

/**
 * Shortens a list of decisions for {@code swell explain}. A reason is a headline and clauses between semicolons, most of which are
 * the same from one decision to the next; only the others are worth reading.
 */
final class ChangedReason {

    private static final String GAP = "…";

    private ChangedReason() {}

    /** The reason with {@code …} for each run of clauses that the previous reason has too. The headline always stays. */
    static String of(String previous, String reason) {
        List<String> known = clauses(previous);
        List<String> kept = new ArrayList<>();
        for (String clause : clauses(reason)) {
            if (!known.contains(clause)) {
                kept.add(clause);
            } else if (kept.isEmpty() || !kept.getLast().equals(GAP)) {
                kept.add(GAP);
            }
        }
        return headline(reason) + balanced(String.join("; ", kept));
    }

    /** Whether the previous reason has all clauses of this reason, so that only the headline could be new. */
    static boolean repeats(String previous, String reason) {
        return clauses(previous).containsAll(clauses(reason));
    }

    /** A policy's clauses stand in one pair of parentheses, of which either may have been left out. */
    private static String balanced(String text) {
        int open = text.replace(")", "").length() - text.replace("(", "").length();
        if (open > 0) {
            return text + ")";
        }
        return open < 0 && text.endsWith(")") ? text.substring(0, text.length() - 1) : text;
    }

    /** With its colon, as in {@code "scaled 1 → 3: "}; empty if there is none. */
    private static String headline(String reason) {
        int colon = reason.indexOf(": ");
        return colon < 0 ? "" : reason.substring(0, colon + 2);
    }

    private static List<String> clauses(String reason) {
        return List.of(reason.substring(headline(reason).length()).split("; ", -1));
    }
}

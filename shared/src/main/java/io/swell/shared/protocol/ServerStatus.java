package io.swell.shared.protocol;

import java.util.List;
import java.util.Optional;

/**
 * The nodes of a deployment with {@code server = true}.
 *
 * @param nodes that serve now
 * @param wanted nodes that Swell runs or would run for the present load
 * @param advises whether something other than Swell sets the number of nodes
 * @param verdict empty if Swell has not advised in the last 30 days
 */
public record ServerStatus(int nodes, int wanted, boolean advises, Optional<Verdict> verdict) {

    /**
     * The nodes that ran while Swell advised, beside those that it would have run.
     *
     * @param sentence the result in words
     * @param notes what the result assumes, and which times are guessed or missing
     * @param timeline empty in a list of deployments
     */
    public record Verdict(String sentence, List<String> notes, VerdictTotals totals, List<VerdictStep> timeline) {}

    /**
     * The sums of a verdict.
     *
     * @param seconds that were measured; Swell's controller would have run for as long
     * @param gapSeconds between those, which count on neither side
     * @param guessedSeconds the part of {@code seconds} in which Swell's number is a guess
     * @param swellNodeSeconds without the controller
     * @param swellLate an estimate of the requests that would have been late with Swell's nodes
     * @param hpaNodeSeconds under an HPA that follows Swell's number, which needs no controller
     * @param hpaLate an estimate of the requests that would have been late under that HPA
     */
    public record VerdictTotals(
            double seconds,
            double gapSeconds,
            double guessedSeconds,
            double ranNodeSeconds,
            double swellNodeSeconds,
            long requests,
            long late,
            long swellLate,
            double hpaNodeSeconds,
            long hpaLate) {}

    /**
     * The means of one step of a verdict. A step in which nothing was measured is left out.
     *
     * @param at its beginning, in milliseconds since 1970
     * @param ran nodes
     * @param swell nodes, without the controller
     * @param late share of the requests
     * @param swellLate an estimate of that share with Swell's nodes
     * @param guessed share of the time
     */
    public record VerdictStep(
            long at, int seconds, double ran, double swell, double late, double swellLate, double guessed) {}
}

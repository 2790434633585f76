package io.swell.controller.status.verdict;

import io.swell.controller.status.cure.Remedy;
import java.util.List;

/**
 * What a verdict's words depend on, beside its counts.
 *
 * @param hasGoal whether the server has {@code slo.wait}, without which no request is late
 * @param allowedShare of late requests
 * @param advises false once Swell has taken control
 */
public record VerdictContext(boolean hasGoal, double allowedShare, boolean advises, List<Remedy> remedies) {}

package io.swell.shared.protocol;

import java.time.Duration;

/**
 * The controller's answer to a change of the interval between load reports.
 *
 * @param before the interval until then
 * @param objection why it stays; empty if it does not
 */
public record IntervalAnswer(Duration before, String objection) implements WireMessage {}

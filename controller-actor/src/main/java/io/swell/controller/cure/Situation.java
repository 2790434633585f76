package io.swell.controller.cure;

import io.swell.shared.config.AutoscalingConfig;
import io.swell.shared.load.Part;

/**
 * A deployment at one instant.
 *
 * @param cause of its waits, by its account
 * @param nodes that run it
 * @param fewestNodes that would run it without any load. For a service or worker, those that run it now
 * @param isLate whether more requests were late than the goal allows, or there is no goal
 * @param unit {@code request} or {@code job}
 */
record Situation(Part cause, int nodes, int fewestNodes, boolean isLate, String unit, AutoscalingConfig config) {}

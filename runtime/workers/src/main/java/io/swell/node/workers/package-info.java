/**
 * Registers workers, reads backlogs and resizes scale targets. Read {@code BacklogActor} first. Internal.
 *
 * <p>It tells the controller which steps of a job fail, and there {@code JobFlow} decides whether the worker is stalled. In the JVM that reads the
 * backlog, {@code JobWaits} derives waits from the counts. The controller passes it the other JVMs' {@code JobTally}, with their prefetched jobs and
 * what timestamps show, and {@code WaitEvidence} chooses between the two measures. With {@code slo.wait}, {@code JobGoalPolicy} turns the ages into
 * replicas.
 */
@NullMarked
package io.swell.node.workers;

import org.jspecify.annotations.NullMarked;

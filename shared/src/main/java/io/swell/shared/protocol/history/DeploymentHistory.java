package io.swell.shared.protocol.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * The history of one deployment in equal steps. All values are amounts, so that steps can be added up: requests are
 * counted, and levels such as running replicas are multiplied by seconds. The mean level of a step is its amount
 * divided by {@link Measure#WATCHED}.
 *
 * @param startMillis start of the first step, in milliseconds since 1970
 * @param stepMillis length of a step
 * @param amounts one for each {@link Measure} up to {@code DRAINING} of the first step, then those of the next one
 * @param added the same for the later measures; empty if they are not known
 */
public record DeploymentHistory(
        DeploymentId deployment,
        long startMillis,
        int stepMillis,
        float[] amounts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) float[] added) {

    private static final int FIRST_ADDED = Measure.SLOTS.place();
    private static final int ADDED = Measure.COUNT - FIRST_ADDED;

    /** The values of a step. */
    public enum Measure {
        /** Seconds during which a controller was running; 0 if nothing is known. */
        WATCHED(0),
        /** Requests that arrived, including refused ones. */
        ARRIVALS(1),
        /** Requests that were accepted and failed. */
        FAILURES(2),
        /** Requests refused because the queue was full or the deployment could not run. */
        REJECTIONS(3),
        /** Requests that waited longer than {@code slo.wait}. */
        LATE(4),
        /** Requests waiting or running, in request-seconds. */
        ONGOING(5),
        /** Requests waiting, in request-seconds. */
        QUEUED(6),
        /** The target in replica-seconds, as are the next three. */
        TARGET(7),
        RUNNING(8),
        STARTING(9),
        DRAINING(10),

        /** Slots of each replica, times seconds. */
        SLOTS(11),

        /** CPU time of all replicas, in seconds. */
        CPU(12),

        /** Requests waiting for a CPU, in request-seconds. */
        CPU_WAIT(13);

        private final int place;

        /** All, in order. */
        public static final List<Measure> ALL = List.of(values());

        /** Number of measures. */
        public static final int COUNT = ALL.size();

        Measure(int place) {
            this.place = place;
        }

        /** Its index in the amounts of a step, the same in every version. */
        public int place() {
            return place;
        }
    }

    public DeploymentHistory {
        if (stepMillis < 1 || amounts.length % FIRST_ADDED != 0) {
            throw new IllegalArgumentException("a history must have whole steps of at least 1 ms, was: "
                    + amounts.length + " amounts, " + stepMillis + " ms");
        }
    }

    /** From steps that each have all measures, in order. */
    public static DeploymentHistory of(DeploymentId deployment, long startMillis, int stepMillis, float[] all) {
        int steps = all.length / Measure.COUNT;
        float[] first = new float[steps * FIRST_ADDED];
        float[] later = new float[steps * ADDED];
        for (int step = 0; step < steps; step++) {
            System.arraycopy(all, step * Measure.COUNT, first, step * FIRST_ADDED, FIRST_ADDED);
            System.arraycopy(all, step * Measure.COUNT + FIRST_ADDED, later, step * ADDED, ADDED);
        }
        return new DeploymentHistory(deployment, startMillis, stepMillis, first, later);
    }

    public int steps() {
        return amounts.length / FIRST_ADDED;
    }

    /** Amount of a step, counted from 0. */
    public float amount(int step, Measure measure) {
        if (measure.place() < FIRST_ADDED) {
            return amounts[step * FIRST_ADDED + measure.place()];
        }
        return added.length == 0 ? 0 : added[step * ADDED + measure.place() - FIRST_ADDED];
    }

    /** Sum over all steps. */
    public double total(Measure measure) {
        double sum = 0;
        for (int step = 0; step < steps(); step++) {
            sum += amount(step, measure);
        }
        return sum;
    }
}

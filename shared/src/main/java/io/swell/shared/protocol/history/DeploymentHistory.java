package io.swell.shared.protocol.history;

import io.swell.shared.id.DeploymentId;
import java.util.List;

/**
 * The history of one deployment in equal steps. All values are amounts, so that steps can be added up: requests are
 * counted, and levels such as running replicas are multiplied by seconds. The mean level of a step is its amount
 * divided by {@link Measure#WATCHED}.
 *
 * @param startMillis start of the first step, in milliseconds since 1970
 * @param stepMillis length of a step
 * @param amounts one for each {@link Measure} of the first step, then those of the next one
 */
public record DeploymentHistory(DeploymentId deployment, long startMillis, int stepMillis, float[] amounts) {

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
        /** The target in replica-seconds, as are the values below. */
        TARGET(7),
        RUNNING(8),
        STARTING(9),
        DRAINING(10);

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
        if (stepMillis < 1 || amounts.length % Measure.COUNT != 0) {
            throw new IllegalArgumentException("a history must have whole steps of at least 1 ms, was: "
                    + amounts.length + " amounts, " + stepMillis + " ms");
        }
    }

    public int steps() {
        return amounts.length / Measure.COUNT;
    }

    /** Amount of a step, counted from 0. */
    public float amount(int step, Measure measure) {
        return amounts[step * Measure.COUNT + measure.place()];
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
